package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.ContainerRun;
import dev.quorate.core.cluster.EtcdCommand;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostExam.Role;
import dev.quorate.core.cluster.HostLookups;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.TlsFiles;
import dev.quorate.core.cluster.UnitUrls;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.StartNeeds;
import dev.quorate.core.redaction.Redactor;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the costly diagnostics of a host in one run of examine.sh, for the unit and files that an observation found.
record Exam(HostView.Reached host, Redactor redaction) {
    private static final Logger LOG = LoggerFactory.getLogger(Exam.class);
    private static final String PLAIN_PATH = "/[\\w./@:+-]{1,300}";
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})(?:,|/|$)");

    /// A run that the host cuts short still gives what was read until then.
    Optional<HostExam> take(SshConnection link, Deadline deadline) {
        return link.run(command(), deadline) instanceof Answer.Exited exited ? read(exited.out()) : Optional.empty();
    }

    Optional<HostExam> read(String out) {
        var report = Report.read(out);
        try {
            return report.has("clock")
                    ? Optional.of(new ExamReading(report, redaction).exam(certificates()))
                    : Optional.empty();
        } catch (RuntimeException e) {
            LOG.warn("what {} answers to the diagnostic script makes no sense", host.address(), e);
            return Optional.empty();
        }
    }

    Command command() {
        var unit = host.unit();
        var peerUrls = setting("ETCD_LISTEN_PEER_URLS").orElse(":2380");
        var arguments = new ArrayList<>(List.of(
                unit.map(UnitFacts::name).filter(ScriptArguments::isUnit).orElse(""),
                host.facts()
                        .data()
                        .map(HostView.DataDirectory::path)
                        .filter(ScriptArguments::isPath)
                        .orElse(""),
                Long.toString(unit.map(UnitFacts::mainPid).orElse(0L)),
                listPorts(Stream.of(
                        setting("ETCD_LISTEN_CLIENT_URLS").orElse(":2379"),
                        peerUrls,
                        setting("ETCD_LISTEN_METRICS_URLS").orElse(""),
                        setting("ETCD_ADVERTISE_CLIENT_URLS").orElse(""))),
                container(),
                listPorts(Stream.of(peerUrls)),
                setup(),
                user(),
                needs(),
                advertisedNames()));
        arguments.addAll(new TreeSet<>(certificates().values()));
        return Command.of(Script.EXAMINE, arguments.toArray(String[]::new))
                .withLogIn(unit.flatMap(UnitFacts::walDirectory)
                        .filter(ScriptArguments::isPath)
                        .orElse(""));
    }

    private static String listPorts(Stream<String> urls) {
        return urls.flatMap(list -> PORT.matcher(list).results().map(port -> port.group(1)))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// The files that a start of etcd reads.
    private String setup() {
        return host.unit().stream()
                .flatMap(unit -> Stream.of(
                        EtcdCommand.of(unit).filter(_ -> unit.container().isEmpty()).map(EtcdCommand::program).stream(),
                        unit.isPod() ? Stream.of(Container.MANIFEST) : Stream.of(unit.fragmentPath(), unit.script()),
                        unit.dropIns().stream().map(HostView.DropIn::path),
                        unit.environmentFiles().stream(),
                        unit.configFile().map(HostView.ConfigFile::path).stream(),
                        certificates().values().stream(),
                        new TlsFiles(unit).findPath("key-file").stream(),
                        new TlsFiles(unit).findPath("peer-key-file").stream()))
                .flatMap(paths -> paths)
                .filter(path -> path.matches(PLAIN_PATH))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private String user() {
        return host.unit()
                .map(unit -> unit.user().isEmpty() ? "root" : unit.user())
                .filter(ScriptArguments::isUser)
                .orElse("");
    }

    /// What an etcd that is not up must open, each as USE:PATH. In a container, paths and users are not the host's.
    private String needs() {
        return host.unit().stream()
                .filter(unit -> !user().isEmpty()
                        && !unit.activeState().equals("active")
                        && unit.container().isEmpty())
                .flatMap(unit -> EtcdCommand.of(unit).stream()
                        .flatMap(command -> Stream.of(
                                needs(HostLookups.Use.RUN, Stream.of(command.program())),
                                needs(HostLookups.Use.READ, new StartNeeds(host.address(), unit).tlsFiles()),
                                needs(HostLookups.Use.READ, unit.configFile().map(HostView.ConfigFile::path).stream()),
                                needs(
                                        HostLookups.Use.WRITE,
                                        host.facts().data().stream()
                                                .flatMap(data -> Stream.of("", "/member/wal", "/member/snap/db")
                                                        .map(data.path()::concat))))))
                .flatMap(words -> words)
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> needs(HostLookups.Use use, Stream<String> paths) {
        return paths.filter(path -> path.matches(PLAIN_PATH) && !path.startsWith("/run/credentials/"))
                .map(path -> use + ":" + path);
    }

    private String advertisedNames() {
        return host.unit().stream()
                .flatMap(unit -> UnitUrls.of(unit, "ETCD_ADVERTISE_CLIENT_URLS").stream())
                .map(Url::address)
                .filter(name -> !name.isIpAddress() && !name.isLocal())
                .map(Address::value)
                .distinct()
                .limit(2)
                .collect(Collectors.joining(" "));
    }

    private Optional<String> setting(String variable) {
        return host.unit().flatMap(unit -> unit.setting(variable));
    }

    /// Returns the engine and the name of a container whose output bypasses the unit's journal. Without a unit, the
    /// script has to find the name.
    private String container() {
        if (host.facts().owner() instanceof HostView.Foreign(var manager)) {
            return Stream.of("docker", "podman")
                    .filter(manager.toLowerCase(Locale.ROOT)::contains)
                    .findFirst()
                    .orElse("");
        }
        return host.unit()
                .flatMap(unit -> ContainerRun.of(unit.expanded(unit.arguments())))
                .filter(ContainerRun::detaches)
                .flatMap(run -> run.values("--name")
                        .filter(ScriptArguments::isSuffix)
                        .findFirst()
                        .map(name -> run.engine() + " " + name))
                .orElse("");
    }

    private Map<Role, String> certificates() {
        var paths = new EnumMap<Role, String>(Role.class);
        host.unit().ifPresent(unit -> {
            for (var role : Role.values()) {
                path(role, new TlsFiles(unit)).filter(ScriptArguments::isPath).ifPresent(path -> paths.put(role, path));
            }
        });
        return paths;
    }

    private static Optional<String> path(Role role, TlsFiles files) {
        return switch (role) {
            case SERVER -> files.findPath("cert-file");
            case PEER -> files.findPath("peer-cert-file");
            case CLIENT_CA -> files.findPath("trusted-ca-file");
            case PEER_CA -> files.findPath("peer-trusted-ca-file");
            case API_SERVER_CLIENT -> files.kubeadmFolder().map(folder -> folder + "/apiserver-etcd-client.crt");
            case HEALTHCHECK_CLIENT -> files.kubeadmFolder().map(folder -> folder + "/etcd/healthcheck-client.crt");
        };
    }
}
