package dev.quorate.core.plan;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.settings.ExecStartArguments;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the next start of a unit reads from the disk, as probes. A masked unit shows no settings, and so has none.
public record StartNeeds(Address host, HostView.UnitFacts unit) {
    private static final Pattern SECRET_FLAG = Pattern.compile("--?[\\w-]*(?:token|password|secret)|--?discovery");
    /// The settings whose value is a number, a switch, a choice or a URL. Other variables cannot be malformed, and may
    /// be secret.
    private static final Pattern TYPED_SETTING_NAME = Pattern.compile(
            ".*-(urls|interval|timeout|count|bytes|limit|state|check|tls|auth|ticks|ops|ttl|level|mode|format|gates)"
                    + "|(experimental-)?(max|enable|force|pre)-.*|tls-m..-version|logger|v2-deprecation");
    private static final String SECRET_PLACEHOLDER = "hidden";

    /// The TLS files of one port.
    private record PortTlsFiles(Optional<String> certificate, Optional<String> key, Optional<String> authority) {}

    /// The program and the TLS files are there.
    Stream<Probe> fileProbes() {
        var user = unit.user().isEmpty() || unit.container().isPresent() ? "root" : unit.user();
        var program = SystemdUnit.of(unit).stream()
                .flatMap(own -> own.unit().arguments().stream())
                .limit(1)
                .filter(path -> path.startsWith("/"))
                .<Probe>map(path -> new Probe.Program(host, unit.name(), path));
        var certificates = tlsFiles().<Probe>map(path -> new Probe.Certificate(host, unit.name(), path, user));
        return Stream.concat(program, certificates);
    }

    public Stream<String> tlsFiles() {
        return tlsPorts()
                .flatMap(port -> Stream.of(port.certificate, port.key, port.authority))
                .flatMap(Optional::stream);
    }

    /// Also tries what the files hold. `mayRunImage` allows a container to be started for that, without a network.
    public List<Probe> all(boolean mayRunImage) {
        var probes = new LinkedHashSet<>(fileProbes().toList());
        var supervisor = unit.supervisor();
        if (supervisor instanceof SystemdUnit && !unit.environmentFiles().isEmpty()) {
            probes.add(new Probe.SettingsFiles(host, unit.name()));
        }
        if (!unit.user().matches("root|\\d*")) {
            probes.add(new Probe.User(host, unit.user()));
        }
        tlsPorts().forEach(port -> {
            port.certificate.ifPresent(path -> probes.add(new Probe.KeyPair(host, path, port.key.orElse(""))));
            port.authority.ifPresent(path -> probes.add(new Probe.KeyPair(host, path, "")));
        });
        unit.container().ifPresent(one -> probes.add(new Probe.Image(host, one.tool(), one.image())));
        if (supervisor instanceof StaticPod) {
            probes.add(new Probe.Kubelet(host, unit.name()));
        }
        EtcdCommand.of(unit).ifPresent(command -> {
            if (unit.container().isEmpty() && command.program().startsWith("/")) {
                probes.add(new Probe.Program(host, unit.name(), command.program()));
                probes.add(flagsProbe(command.program(), command));
            }
            supervisor
                    .unitContainer()
                    .filter(_ -> mayRunImage)
                    .ifPresent(one -> probes.add(
                            flagsProbe(one.engine() + " " + one.image() + " " + command.program(), command)));
        });
        return List.copyOf(probes);
    }

    /// A probe without a result counts for nothing.
    public static StartTrial judge(List<Probe> probes, Map<Probe, Probe.Result> results) {
        var lacks = new LinkedHashMap<String, StartTrial.Lack>();
        var untried = new LinkedHashSet<String>();
        for (var probe : probes) {
            var failure = "I could not check " + ProbeText.describeKind(probe) + " on " + probe.host() + ": ";
            switch (results.getOrDefault(probe, new Probe.Result.Met())) {
                case Probe.Result.Met _, Probe.Result.Reset _ -> {}
                case Probe.Result.Unmet(var why) ->
                    lacks.putIfAbsent(
                            why, new StartTrial.Lack(classifyProbe(probe), why, ProbeText.describeCure(probe)));
                case Probe.Result.Untried(var why) -> untried.add(failure + why + ".");
                case Probe.Result.Unreached(var why) -> untried.add(failure + why + ".");
            }
        }
        return new StartTrial(List.copyOf(lacks.values()), List.copyOf(untried));
    }

    private static StartTrial.Kind classifyProbe(Probe probe) {
        if (probe instanceof Probe.WithoutV2) {
            return StartTrial.Kind.VERSION;
        }
        return probe instanceof Probe.Flags ? StartTrial.Kind.SETTING : StartTrial.Kind.FILE;
    }

    private Probe flagsProbe(String program, EtcdCommand command) {
        var variables = command.variables().entrySet().stream()
                .filter(one -> TYPED_SETTING_NAME.matcher(one.getKey()).matches())
                .map(one -> "--" + one.getKey() + "=" + one.getValue())
                .toList();
        // A file of settings leaves no variables, and may be named by one.
        var file = unit.configFile().map(found -> List.of("--config-file=" + found.path()));
        return new Probe.Flags(host, program, withoutSecrets(command.words()), file.orElse(withoutSecrets(variables)));
    }

    /// sudo logs the words of each command. etcd takes any text for these flags, so nothing is missed.
    private static List<String> withoutSecrets(List<String> words) {
        var shown = new ArrayList<String>();
        for (var word : words) {
            var flag = word.split("=", 2)[0];
            if (!shown.isEmpty() && SECRET_FLAG.matcher(shown.getLast()).matches()) {
                shown.add(SECRET_PLACEHOLDER);
            } else if (word.contains("=") && SECRET_FLAG.matcher(flag).matches()) {
                shown.add(flag + "=" + SECRET_PLACEHOLDER);
            } else {
                shown.add(word.replaceAll("://[^/,]*@", "://"));
            }
        }
        return shown;
    }

    /// etcd does not open the files for its clients unless it serves them with TLS.
    private Stream<PortTlsFiles> tlsPorts() {
        var isPlain = new TlsFiles(unit).isPlainHttp("ETCD_LISTEN_CLIENT_URLS");
        return usesWrapperScript()
                ? Stream.empty()
                : Stream.concat(
                        isPlain ? Stream.empty() : Stream.of(readPortFiles("")), Stream.of(readPortFiles("peer-")));
    }

    private PortTlsFiles readPortFiles(String prefix) {
        var files = new TlsFiles(unit);
        return new PortTlsFiles(
                files.findPath(prefix + "cert-file"),
                files.findPath(prefix + "key-file"),
                files.findPath(prefix + "trusted-ca-file"));
    }

    /// A wrapper may start etcd in a container of its own, where the paths mean other files.
    private boolean usesWrapperScript() {
        return unit.container().isEmpty() && unit.shellText().isEmpty() && !ExecStartArguments.isEtcd(unit.script());
    }
}
