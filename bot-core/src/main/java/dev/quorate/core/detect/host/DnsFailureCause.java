package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogLine;
import dev.quorate.core.cluster.LogPattern;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A member cannot resolve a name in the peer URLs.
public final class DnsFailureCause implements HostCause {
    static final LogPattern LOOKUP_ERROR_LINE = LogPattern.of(
            "lookup ([\\w.-]{1,253})(?: on \\S+)?: (?:no such host|server misbehaving|(?:dial|read) udp |i/o"
                    + " timeout|Temporary failure)");
    /// What etcd says while a name holds up its start.
    private static final LogPattern STARTUP_DNS_LINE =
            LogPattern.of("failed to resolve").orFrom("etcd v3.3.27 pkg/netutil/netutil.go", "failed resolving host");
    /// etcd tries again every few seconds.
    private static final Duration LOG_WINDOW = Duration.ofMinutes(1);
    private static final Code UNRESOLVED = new Code(
            "peer-name-unresolved",
            Layer.HOST,
            Severity.WARNING,
            "A member logs `no such host` or `failed to resolve`, and does not join.",
            "Its host cannot resolve the name in a peer URL.",
            "Repair DNS there, or put the name into /etc/hosts.");

    @Override
    public List<Code> codes() {
        return List.of(UNRESOLVED);
    }

    /// The name of a host that is gone may be gone too. That explains nothing about a member that has started.
    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var since = host.hostTime().minus(LOG_WINDOW);
        var isRunning = host.hasUnit(HostView.UnitFacts::running);
        var log = isRunning ? host.logLines() : host.lastStart().lines();
        var lines = log.stream()
                .filter(line -> line.source() == LogLine.Source.ETCD
                        && (!isRunning || line.at().isAfter(since)))
                .filter(line -> STARTUP_DNS_LINE.matches(line) || (isRunning && mentionsRunningHost(line, host.seen())))
                .toList();
        var at = host.address();
        var start = new HostCures(host).startMember("Then start etcd, if it does not come back by itself.");
        var words = "On " + at + ", repair DNS or put that name into /etc/hosts, until this prints its address.";
        return new StartLog(lines).find(LOOKUP_ERROR_LINE).flatMap(line -> {
            var name = line.group(1);
            var spelled = KubernetesAccessDetector.spellOut(name, host.seen());
            var finding = UNRESOLVED
                    .on(at, "etcd on " + at + " cannot resolve the name " + spelled + ".")
                    .shownBy(line.toEvidence())
                    .meaning(HostCures.DATA_IS_FINE)
                    .curedBy(new Cure.ByHand(words, "getent hosts -- " + name))
                    .curedBy(isRunning || !host.hasWal() ? List.of() : List.of(start));
            return new LoggedFaultCheck(host)
                    .confirmFinding(
                            line.line(), finding, "etcd on " + at + " could not resolve the name " + spelled + ".");
        });
    }

    private static boolean mentionsRunningHost(LogLine line, ClusterState seen) {
        var living = seen.hosts().stream()
                .filter(host -> host.unit().filter(HostView.UnitFacts::running).isPresent())
                .map(host -> host.address().value())
                .toList();
        return living.stream().anyMatch(name -> LOOKUP_ERROR_LINE.captures(line, name));
    }
}
