package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
    private static final int MAX_NAMES = 9;

    public static final Code UNRESOLVED = new Code("peer-name-unresolved", Layer.HOST, Severity.WARNING);

    /// The name of a host that is gone may be gone too. That explains nothing about a member that has started.
    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var since = host.hostTime().minus(LOG_WINDOW);
        var isRunning = host.hasUnit(HostView.UnitFacts::running);
        var log = isRunning ? host.logLines() : host.lastStart().lines();
        var running = listRunningNames(host.seen());
        var lines = log.stream()
                .filter(line -> line.source() == LogLine.Source.ETCD
                        && (!isRunning || line.at().isAfter(since)))
                .filter(line -> STARTUP_DNS_LINE.matches(line) || (isRunning && mentionsRunningHost(line, running)))
                .toList();
        var at = host.address();
        var start = new HostCures(host).startMember("Then start etcd, if it does not come back by itself.");
        return new StartLog(lines).find(LOOKUP_ERROR_LINE).flatMap(line -> {
            var names = listFailedNames(lines, host);
            var spelled = names.stream()
                    .map(name -> KubernetesAccessDetector.spellOut(name, host.seen()))
                    .toList();
            var what = Amounts.plural(names.size(), "the name ", "the names ") + Amounts.list(spelled) + ".";
            var words = "On " + at + ", repair DNS or put "
                    + Amounts.plural(
                            names.size(),
                            "that name into /etc/hosts, until this prints its address.",
                            "those names into /etc/hosts, until this prints all their addresses.");
            var finding = UNRESOLVED
                    .on(at, "etcd on " + at + " cannot resolve " + what)
                    .shownBy(line.toEvidence())
                    .meaning(HostCures.DATA_IS_FINE)
                    .curedBy(new Cure.ByHand(words, "getent hosts -- " + String.join(" ", names)))
                    .curedBy(isRunning || !host.hasWal() ? List.of() : List.of(start));
            return new LoggedFaultCheck(host)
                    .confirmFinding(line.line(), finding, "etcd on " + at + " could not resolve " + what);
        });
    }

    public static boolean isFailedLookup(LogLine line) {
        return LOOKUP_ERROR_LINE.matches(line);
    }

    /// A start stops at the first name that fails, so the host's own lookups add the other members.
    private static List<String> listFailedNames(List<LogLine> lines, ObservedHost host) {
        var logged = lines.stream().flatMap(LOOKUP_ERROR_LINE::findAll).map(found -> found.group(1));
        var running = listRunningNames(host.seen());
        var lookedUp = host.lookups().unresolved().stream().filter(running::contains);
        return Stream.concat(logged, lookedUp)
                .distinct()
                .sorted()
                .limit(MAX_NAMES)
                .toList();
    }

    private static boolean mentionsRunningHost(LogLine line, Set<String> running) {
        return LOOKUP_ERROR_LINE.findAll(line).anyMatch(found -> running.contains(found.group(1)));
    }

    /// Returns the names under which the members that run are called. The bot may know them by other ones.
    private static Set<String> listRunningNames(ClusterState seen) {
        var names = new HashSet<String>();
        for (var host : seen.hosts()) {
            host.unit().filter(HostView.UnitFacts::running).ifPresent(unit -> {
                names.add(host.address().value());
                UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS").forEach(url -> names.add(url.host()));
                TrustedMemberList.of(seen).members().stream()
                        .filter(member -> member.isAt(host.address()))
                        .forEach(member -> member.peerUrls().forEach(url -> names.add(url.host())));
            });
        }
        return names;
    }
}
