package dev.quorate.host;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.plan.StartNeeds;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.reading.HostDiagnosticsParser;
import dev.quorate.host.reading.HostLogParser;
import dev.quorate.host.reading.ScriptOutput;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the costly diagnostics of a host with examine.sh or warnings.sh, for the unit and files that an observation
/// found.
record DiagnosticsScript(HostView.Reached host, Redactor redaction) {
    private static final Logger LOG = LoggerFactory.getLogger(DiagnosticsScript.class);
    private static final int MAX_PEERS = 9;
    private static final String PLAIN_PATH = "/[\\w./@:+-]{1,300}";
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})(?:,|/|$)");

    /// A run that the host cuts short still gives what was read until then.
    HostExam readDiagnostics(Function<ScriptCommand, ScriptOutcome> runner) {
        return runner.apply(buildCommand()) instanceof ScriptOutcome.Exited exited
                ? parse(exited.out()).orElse(HostExam.UNREAD)
                : HostExam.UNREAD;
    }

    Optional<WarningLog> readWarnings(Function<ScriptCommand, ScriptOutcome> runner) {
        var command = ScriptCommand.of(HostScript.WARNINGS, findUnitName(), findContainer());
        return runner.apply(command) instanceof ScriptOutcome.Exited exited
                ? new HostLogParser(ScriptOutput.parse(exited.out()), redaction).parseWarnings()
                : Optional.empty();
    }

    private String findUnitName() {
        return host.unit().map(UnitFacts::name).filter(ScriptArguments::isUnit).orElse("");
    }

    Optional<HostExam> parse(String out) {
        var report = ScriptOutput.parse(out);
        try {
            return report.has("clock")
                    ? Optional.of(new HostDiagnosticsParser(report, redaction).parse(certificatePaths()))
                    : Optional.empty();
        } catch (RuntimeException e) {
            LOG.warn("cannot parse the output of the diagnostic script on {}", host.address(), e);
            return Optional.empty();
        }
    }

    ScriptCommand buildCommand() {
        var unit = host.unit();
        var peerUrls = findSetting("ETCD_LISTEN_PEER_URLS").orElse(":2380");
        var directory = host.facts().data().map(HostView.DataDirectory::path).filter(ScriptArguments::isPath);
        var walDirectory = unit.flatMap(UnitFacts::walDirectory).filter(ScriptArguments::isPath);
        var clientUrls = findSetting("ETCD_LISTEN_CLIENT_URLS").orElse(":2379");
        var metricsUrls = findSetting("ETCD_LISTEN_METRICS_URLS").orElse("");
        var advertisedUrls = findSetting("ETCD_ADVERTISE_CLIENT_URLS").orElse("");
        var arguments = new ArrayList<>(List.of(
                findUnitName(),
                directory.orElse(""),
                Long.toString(unit.map(UnitFacts::mainPid).orElse(0L)),
                listPorts(Stream.of(clientUrls, peerUrls, metricsUrls, advertisedUrls)),
                findContainer(),
                listPorts(Stream.of(peerUrls)),
                listStartupFiles(),
                findUser(),
                listRequiredPaths(),
                listAdvertisedNames(),
                listSettingsFiles(),
                listPeerNames()));
        arguments.addAll(new TreeSet<>(certificatePaths().values()));
        return ScriptCommand.of(HostScript.EXAMINE, arguments.toArray(String[]::new))
                .withWalDirectory(walDirectory.orElse(""));
    }

    private static String listPorts(Stream<String> urls) {
        return urls.flatMap(list -> PORT.matcher(list).results().map(port -> port.group(1)))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// The files that a start of etcd reads.
    private String listStartupFiles() {
        return host.unit().stream()
                .flatMap(unit -> Stream.of(
                        EtcdCommand.of(unit).filter(_ -> unit.container().isEmpty()).map(EtcdCommand::program).stream(),
                        switch (unit.supervisor()) {
                            case StaticPod _ -> Stream.of(Container.MANIFEST);
                            case SystemdUnit _ -> Stream.of(unit.fragmentPath(), unit.script());
                        },
                        unit.dropIns().stream().map(HostView.DropIn::path).filter(path -> !StartLock.isLockFile(path)),
                        unit.environmentFiles().stream(),
                        unit.configFile().map(HostView.ConfigFile::path).stream(),
                        certificatePaths().values().stream(),
                        new TlsFiles(unit).findPath("key-file").stream(),
                        new TlsFiles(unit).findPath("peer-key-file").stream()))
                .flatMap(paths -> paths)
                .filter(path -> path.matches(PLAIN_PATH))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// A script comes last, because what it sets overrides the unit.
    private String listSettingsFiles() {
        var hasScript = !host.facts().symptoms().scriptFlags().isEmpty();
        return host.unit().stream()
                .flatMap(unit -> Stream.concat(
                        HostSettings.listFiles(unit).stream(), hasScript ? Stream.of(unit.script()) : Stream.empty()))
                .filter(path -> path.matches(PLAIN_PATH))
                .collect(Collectors.joining(" "));
    }

    private String findUser() {
        return host.unit()
                .map(unit -> unit.user().isEmpty() ? "root" : unit.user())
                .filter(ScriptArguments::isUser)
                .orElse("");
    }

    /// What an etcd that is not up must open, each as USE:PATH. In a container, paths and users are not the host's.
    private String listRequiredPaths() {
        return host.unit().stream()
                .filter(unit -> !findUser().isEmpty()
                        && !unit.activeState().equals("active")
                        && unit.container().isEmpty())
                .flatMap(unit -> EtcdCommand.of(unit).stream().flatMap(command -> requiredPaths(unit, command)))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private Stream<String> requiredPaths(UnitFacts unit, EtcdCommand command) {
        var config = unit.configFile().map(HostView.ConfigFile::path).stream();
        var written = host.facts().data().stream()
                .flatMap(data -> Stream.of("", "/member/wal", "/member/snap/db").map(data.path()::concat));
        return Stream.of(
                        prefixWithUse(HostLookups.Use.RUN, Stream.of(command.program())),
                        prefixWithUse(HostLookups.Use.READ, new StartNeeds(host.address(), unit).tlsFiles()),
                        prefixWithUse(HostLookups.Use.READ, config),
                        prefixWithUse(HostLookups.Use.WRITE, written))
                .flatMap(words -> words);
    }

    private static Stream<String> prefixWithUse(HostLookups.Use use, Stream<String> paths) {
        return paths.filter(path -> path.matches(PLAIN_PATH) && !path.startsWith("/run/credentials/"))
                .map(path -> use + ":" + path);
    }

    private String listAdvertisedNames() {
        return listNames(
                host.unit().stream().flatMap(unit -> UnitUrls.of(unit, "ETCD_ADVERTISE_CLIENT_URLS").stream()), 2);
    }

    private String listPeerNames() {
        var seats = Stream.of(findSetting("ETCD_INITIAL_CLUSTER").orElse("").split(",", -1));
        return listNames(
                seats.flatMap(
                        seat -> Url.parse(seat.substring(seat.indexOf('=') + 1).strip()).stream()),
                MAX_PEERS);
    }

    private static String listNames(Stream<Url> urls, int most) {
        return urls.map(Url::address)
                .filter(name -> !name.isIpAddress() && !name.isLocal())
                .map(Address::value)
                .distinct()
                .limit(most)
                .collect(Collectors.joining(" "));
    }

    private Optional<String> findSetting(String variable) {
        return host.unit().flatMap(unit -> unit.setting(variable));
    }

    /// Returns the engine and the name of a container whose output bypasses the unit's journal. Without a unit, the
    /// script has to find the name.
    private String findContainer() {
        if (host.facts().owner() instanceof HostView.Foreign(var manager, _)) {
            return Stream.of("docker", "podman")
                    .filter(manager.toLowerCase(Locale.ROOT)::contains)
                    .findFirst()
                    .orElse("");
        }
        return host.unit()
                .flatMap(unit -> ContainerRun.of(unit.expanded(unit.arguments())))
                .filter(ContainerRun::detaches)
                .flatMap(run -> run.values("--name")
                        .filter(ScriptArguments::isNameSuffix)
                        .findFirst()
                        .map(name -> run.engine() + " " + name))
                .orElse("");
    }

    private Map<Role, String> certificatePaths() {
        var paths = new EnumMap<Role, String>(Role.class);
        host.unit().ifPresent(unit -> {
            for (var role : Role.values()) {
                findCertificatePath(role, new TlsFiles(unit))
                        .filter(ScriptArguments::isPath)
                        .ifPresent(path -> paths.put(role, path));
            }
        });
        return paths;
    }

    private static Optional<String> findCertificatePath(Role role, TlsFiles files) {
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
