package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.file.ResourceText;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The shell scripts that give the bot its logins and revoke them. They take the bot's own way to each host, so
/// `from=` gets the address that this host really sees.
///
/// - `user`: an existing login to use, in place of a user of the bot's own
record AccessScripts(
        String publicKey,
        Optional<String> user,
        List<Url> endpoints,
        Optional<SshTunnel.ExitPoint> tunnel,
        List<SshRoute> hosts) {

    static final String GRANT = "grant-access.sh";
    static final String REVOKE = "revoke-access.sh";

    /// Not `quorate`, because the package's service has that name and must not get sudo.
    static final String HOST_USER = "quorate-bot";

    /// A jump host may also be a member's host, so this user without sudo has its own name.
    static final String JUMP_USER = "quorate-jump";

    private static final String HOSTS_HEADING = "# The hosts.\n";
    private static final Pattern JUMP_CALL = Pattern.compile("(?m)^on_host jump '?([^' ]+)'?");

    /// One login to set up. `destinations` are the addresses to which the bot may forward from there.
    private record Grant(String role, SshRoute route, Set<String> destinations) {}

    String renderGrant() {
        return render(GRANT, listGrants(), AccessScripts::formatGrant);
    }

    String renderRevoke() {
        return render(REVOKE, listGrants(), Grant::role);
    }

    /// Writes a grant script for one of the hosts and its jump hosts, because the script for all hosts would stop at
    /// a dead one. The earlier scripts next to `config` learn of the host too.
    SetupWizard.HostAccess writeForOneHost(SshRoute host, Path config) throws IOException {
        var jumps = host.jumps().stream().map(SshRoute::hostAndPort).toList();
        var grants = listGrants().stream()
                .filter(grant -> grant.role().equals("jump")
                        ? jumps.contains(grant.route().hostAndPort())
                        : grant.route().equals(host))
                .toList();
        for (var earlier : findScripts(config, "*grant-access*.sh")) {
            Files.writeString(earlier, widenForwarding(Files.readString(earlier), grants));
        }
        var suffix = "-" + host.login().host().value().replace(':', '-') + ".sh";
        var grant = writeScript(
                config.resolveSibling("grant-access" + suffix), render(GRANT, grants, AccessScripts::formatGrant));
        var revoke = findScripts(config, "*" + REVOKE).stream()
                .findFirst()
                .orElse(config.resolveSibling("revoke-access" + suffix));
        var text = Files.exists(revoke) ? Files.readString(revoke) : render(REVOKE, grants, Grant::role);
        var missing = grants.stream()
                .map(one -> formatCall(one, Grant::role) + "\n")
                .filter(call -> !text.contains(call))
                .collect(Collectors.joining());
        writeScript(revoke, text.replace(HOSTS_HEADING, HOSTS_HEADING + missing));
        return new SetupWizard.HostAccess(user.orElse(HOST_USER), grant, revoke, !jumps.isEmpty(), "");
    }

    /// A grant on a jump host replaces the destinations there, so an earlier script would lock the new host out.
    private String widenForwarding(String script, List<Grant> grants) {
        var etcdPorts = dialedAddresses(SshTunnel.ExitPoint.JUMP);
        return JUMP_CALL.matcher(script).replaceAll(call -> {
            var earlier = List.of(call.group(1).split(",", -1));
            return Matcher.quoteReplacement(grants.stream()
                    .filter(grant -> grant.role().equals("jump"))
                    .filter(grant -> earlier.stream()
                            .anyMatch(one -> grant.destinations().contains(one) && !etcdPorts.contains(one)))
                    .findFirst()
                    .map(grant -> "on_host " + formatGrant(grant))
                    .orElse(call.group()));
        });
    }

    /// Returns the scripts that are for this key and this login. Another cluster has its own.
    private List<Path> findScripts(Path config, String glob) throws IOException {
        var found = new ArrayList<Path>();
        try (var scripts = Files.newDirectoryStream(
                config.toAbsolutePath().resolveSibling(".").normalize(), glob)) {
            for (var script : scripts) {
                var text = Files.readString(script, StandardCharsets.ISO_8859_1);
                if (text.contains("key=" + ShellWords.quoteAlways(bareKey()) + "\nmember_user="
                                + ShellWords.quoteAlways(user.orElse(HOST_USER)))
                        && text.contains(HOSTS_HEADING)) {
                    found.add(config.resolveSibling(script.getFileName()));
                }
            }
        }
        return found;
    }

    private static Path writeScript(Path file, String text) throws IOException {
        ConfigurationWriter.makeReadable(Files.writeString(file, text));
        return file;
    }

    private String bareKey() {
        return publicKey.replaceFirst(" quorate$", "");
    }

    private static String formatGrant(Grant grant) {
        return grant.role() + " " + ShellWords.quote(String.join(",", grant.destinations()));
    }

    private static String formatCall(Grant grant, Function<Grant, String> arguments) {
        return "on_host " + arguments.apply(grant) + " " + formatSshArguments(grant.route());
    }

    private String render(String name, List<Grant> grants, Function<Grant, String> arguments) {
        var calls = grants.stream()
                .map(grant -> formatCall(grant, arguments))
                .collect(Collectors.joining("\n", HOSTS_HEADING, ""));
        return ResourceText.read(AccessScripts.class, name)
                .replace("@KEY@", bareKey())
                .replace("@MEMBER_USER@", user.orElse(HOST_USER))
                .replace("@JUMP_USER@", JUMP_USER)
                .replace("# @HOSTS@", calls);
    }

    private List<Grant> listGrants() {
        var fromHost = tunnel.filter(exitPoint -> exitPoint != SshTunnel.ExitPoint.JUMP)
                .map(this::dialedAddresses)
                .orElse(Set.of());
        var grants = new ArrayList<Grant>();
        // One for each jump host, however the members name it: sshd heeds only the first line of a key.
        var jumpHosts = new LinkedHashMap<String, Grant>();
        Function<SshRoute, Set<String>> destinationsOf = jump -> jumpHosts
                .computeIfAbsent(jump.hostAndPort(), _ -> new Grant("jump", jump, new TreeSet<>()))
                .destinations();
        for (var host : hosts) {
            grants.add(new Grant("member", host, fromHost));
            for (var hop : Stream.concat(host.jumps().stream(), Stream.of(host)).toList()) {
                hop.jump().map(destinationsOf).ifPresent(destinations -> destinations.add(hop.hostAndPort()));
            }
            host.jump()
                    .filter(_ -> tunnel.equals(Optional.of(SshTunnel.ExitPoint.JUMP)))
                    .map(destinationsOf)
                    .ifPresent(destinations -> destinations.addAll(dialedAddresses(SshTunnel.ExitPoint.JUMP)));
        }
        grants.addAll(jumpHosts.values());
        return grants;
    }

    private static String formatSshArguments(SshRoute route) {
        var login = route.login();
        var isDetour = route.unusable().contains(SshRoute.PROXY_COMMAND);
        var options = login.options().stream()
                .filter(option -> !option.matches("(?is)-o(User|Port)=.*"))
                .filter(option -> !(isDetour && OpenSsh.isProxy(option)));
        var name = login.name().contains(":") ? "[" + login.name() + "]" : login.name();
        var destination = "ssh://" + login.user().replace("@", "%40") + "@" + name + ":" + login.port();
        return Stream.of(Stream.of("-oProxyCommand=none").filter(_ -> isDetour), options, Stream.of(destination))
                .flatMap(words -> words)
                .map(ShellWords::quote)
                .collect(Collectors.joining(" "));
    }

    private Set<String> dialedAddresses(SshTunnel.ExitPoint exitPoint) {
        return endpoints.stream()
                .map(exitPoint::targetFor)
                .map(url -> SshRoute.hostAndPort(url.address(), url.port()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
