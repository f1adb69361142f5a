package dev.quorate.core.shell;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.KeyPairPaths;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.HostShell;
import dev.quorate.core.settings.ShellWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where and how a [PastedScript] runs etcdctl: on a host, with the certificates of that host's etcd. If no host can,
/// it runs on the bot's machine with the bot's own.
record EtcdctlCalls(ClusterState seen, Credentials bot) {

    /// Where etcdctl works on a host, and so where it saves a snapshot.
    static final String DIRECTORY = "/root";

    private static final Pattern ENDPOINT = Pattern.compile("--endpoints=([^\\s)']+)");
    private static final String READ_VARIABLES = "while IFS= read -r line; do export \"$line\"; done; ";

    /// Returns the endpoints that these commands call.
    static List<Url> findEndpointsIn(Stream<String> commands) {
        return commands.flatMap(command -> ENDPOINT.matcher(command).results())
                .map(found -> found.group(1))
                .distinct()
                .sorted()
                .flatMap(url -> Url.parse(url).stream())
                .toList();
    }

    /// Prefers the endpoint's own host. A masked unit does not show its certificates.
    Optional<Address> findHostFor(Url endpoint) {
        return Stream.concat(
                        Stream.of(endpoint.address()), seen.hosts().stream().map(HostView::address))
                .filter(host -> findProgram(host).isPresent())
                .filter(host -> !usesTls(endpoint) || !listHostFiles(host).isEmpty())
                .findFirst();
    }

    /// Defines the function `call`. It takes the flag with the endpoint, and then all arguments as one quoted text.
    /// Its standard input has etcdctl's variables.
    List<String> defineCall(List<Url> endpoints) {
        var lines = new ArrayList<>(List.of("call() {", "  case $1 in"));
        for (var endpoint : endpoints) {
            var call = findHostFor(endpoint).map(host -> callOn(host, endpoint)).orElseGet(() -> callHere(endpoint));
            lines.add("    " + ShellWords.quote("--endpoints=" + endpoint) + ") " + call + "\"$2\" ;;");
        }
        lines.addAll(List.of("  esac", "}"));
        return lines;
    }

    private String callOn(Address host, Url endpoint) {
        var files = usesTls(endpoint) ? listHostFiles(host) : Map.<String, String>of();
        var program = findProgram(host).orElseThrow();
        var paths = Stream.concat(Stream.of(DIRECTORY), files.values().stream().distinct());
        var start = isInImage(program) ? "" : "cd " + DIRECTORY + " || exit; " + READ_VARIABLES;
        var tool = HostShell.tool(program, paths.toList(), true);
        return "ssh " + host + " " + ShellWords.quoteAlways(start + tool + toFlags(files));
    }

    private String callHere(Url endpoint) {
        var files = new LinkedHashMap<String, String>();
        if (usesTls(endpoint)) {
            bot.authority().ifPresent(ca -> files.put("cacert", ca.path()));
            bot.identity().ifPresent(own -> {
                files.put("cert", own.certificate().path());
                files.put("key", own.keyPath());
            });
        }
        return "timeout -k 5 \"$limit\" sh -c " + ShellWords.quoteAlways(READ_VARIABLES + "etcdctl" + toFlags(files));
    }

    /// An image that has etcdutl has etcdctl too. An old etcdctl knows no learners.
    private Optional<String> findProgram(Address host) {
        return seen.facts(host).stream()
                .flatMap(facts -> facts.tools().stream()
                        .filter(tool -> !facts.toolVersions().containsKey(tool)
                                || facts.toolVersions().get(tool).hasLearners()))
                .map(tool -> isInImage(tool) ? tool.replace("#etcdutl", "#etcdctl") : tool)
                .filter(tool -> tool.endsWith("etcdctl"))
                .findFirst();
    }

    /// Returns the files by etcdctl's flags.
    private Map<String, String> listHostFiles(Address host) {
        var files = new LinkedHashMap<String, String>();
        seen.unit(host)
                .map(TlsFiles::new)
                .ifPresent(tls -> tls.findCaFile(Use.CLIENT).ifPresent(ca -> {
                    files.put("cacert", ca);
                    chooseKeyPair(tls).ifPresent(pair -> {
                        files.put("cert", pair.certificate());
                        files.put("key", pair.key());
                    });
                }));
        return files;
    }

    /// A server's certificate need not be valid for a client. A peer's always is, but may come from another CA. A node
    /// of kubeadm need not have the files for clients, and there both CAs are the same.
    private static Optional<KeyPairPaths> chooseKeyPair(TlsFiles tls) {
        var uses = tls.findCaFile(Use.PEER).equals(tls.findCaFile(Use.CLIENT))
                ? Stream.of(Use.PEER_CLIENT, Use.PEER, Use.CLIENT, Use.SERVER)
                : Stream.of(Use.CLIENT, Use.SERVER);
        return uses.flatMap(use -> tls.listKeyPairs().stream().filter(pair -> pair.use() == use))
                .findFirst();
    }

    private static String toFlags(Map<String, String> files) {
        return files.entrySet().stream()
                .map(file -> " " + ShellWords.quote("--" + file.getKey() + "=" + file.getValue()))
                .collect(Collectors.joining());
    }

    private static boolean isInImage(String program) {
        return program.contains("#");
    }

    private static boolean usesTls(Url endpoint) {
        return endpoint.scheme().equals("https");
    }
}
