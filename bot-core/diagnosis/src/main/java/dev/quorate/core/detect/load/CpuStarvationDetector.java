package dev.quorate.core.detect.load;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// etcd does not get the CPU when it needs it.
public final class CpuStarvationDetector implements Detector {
    static final Code STARVED = new Code("cpu-starved", Layer.LOAD, Severity.WARNING);

    private static final LogPattern LATE_HEARTBEAT_LINE = LogPattern.of("failed to send out heartbeat on time");
    private static final Duration LOG_WINDOW = Duration.ofMinutes(1);

    /// Each late beat counts once for each follower. A busy host misses a few, and nothing comes of it.
    private static final int MIN_LATE_LOGGED = 40;

    private static final int MIN_LATE_SAMPLED = 10;
    private static final int MIN_CPU_PERIODS = 50;

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .filter(CpuStarvationDetector::isStarved)
                .map(CpuStarvationDetector::toFinding)
                .toList();
    }

    /// etcd blames the disk for a late heartbeat whatever the cause, so the disk is asked first.
    static boolean isStarved(ObservedMember member) {
        return member.isRunning()
                && (findThrottling(member).isPresent()
                        || (describeLateHeartbeats(member).isPresent() && !SlowDiskDetector.hasSlowDisk(member)));
    }

    private static Finding toFinding(ObservedMember member) {
        var host = member.host();
        var throttling = findThrottling(member);
        var diskIsQuick = member.recentLatencies(Metric.WAL_FSYNC)
                .filter(times -> times.count() > 0 && times.slowerThan(Duration.ofMillis(128)) == 0)
                .isPresent();
        var summary = throttling.isPresent()
                ? "etcd on " + host + " is throttled by its CPU limit."
                : diskIsQuick
                        ? "etcd on " + host
                                + " gets too little CPU: its heartbeats are late, although its disk is fast."
                        : "etcd on " + host
                                + " sends its heartbeats late. Either it gets too little CPU, or its disk is slow.";
        var checkPressure = new Cure.ByHand(
                "On " + host + ", check whether the CPU or the disk is under pressure, and which processes use the CPU."
                        + " A high \"st\" in top means that the hypervisor is taking CPU time away.",
                "grep some /proc/pressure/cpu /proc/pressure/io",
                "top -b -n 1 | head -n 15");
        return STARVED.on(host, summary)
                .shownBy(throttling.map(limit -> Clue.read(member.seen().at(), describeLimit(limit))).stream()
                        .toList())
                .shownBy(member.logEvidence(LATE_HEARTBEAT_LINE))
                .shownBy(describeLateHeartbeats(member).map(member::sampleEvidence).stream()
                        .toList())
                .meaning("Its requests are slow, and it may seem down."
                        + new ElectionHistory(member.seen()).describeElections())
                .curedBy(ElectionHistory.adviseLeaderMove(member))
                .curedBy(throttling.isPresent() ? adviseLiftingLimit(member) : checkPressure);
    }

    private static String describeLimit(HostExam.Throttling limit) {

        return String.format(
                Locale.ROOT,
                "It has used up its limit of %.2f CPUs in %d%% of the scheduler's periods.",
                limit.cpus(),
                100 * limit.throttledPeriods() / limit.periods());
    }

    private static Cure adviseLiftingLimit(ObservedMember member) {
        var raise = new Cure.ByHand("Raise the CPU limit of etcd's container on " + member.host() + ".");
        return switch (member.unit().map(HostView.UnitFacts::supervisor).orElse(null)) {
            case SystemdUnit own
            when own.unitContainer().isEmpty() ->
                new Cure.ByHand(
                        "Remove the limit on " + member.host() + ". That needs no restart.",
                        "systemctl set-property " + ShellWords.quote(own.name()) + " CPUQuota=");
            case StaticPod _ ->
                new Cure.ByHand("Take resources.limits.cpu out of " + Container.MANIFEST + " on " + member.host()
                        + ". That restarts etcd, so do it while the other members are healthy.");
            case SystemdUnit _ -> raise;
            case null -> raise;
        };
    }

    private static Optional<HostExam.Throttling> findThrottling(ObservedMember member) {
        var suffers = !member.isServing() || describeLateHeartbeats(member).isPresent();
        return member.process()
                .flatMap(HostExam.EtcdProcess::throttling)
                .filter(limit -> limit.periods() >= MIN_CPU_PERIODS
                        && (suffers ? 4 : 2) * limit.throttledPeriods() >= limit.periods());
    }

    private static Optional<String> describeLateHeartbeats(ObservedMember member) {
        var gained = member.increaseOf(Metric.LATE_HEARTBEATS);
        if (gained >= MIN_LATE_SAMPLED) {
            return Optional.of(gained + " heartbeats were late in the last " + member.describeSampleSpan() + ".");
        }
        var logged = member.searchLog(LATE_HEARTBEAT_LINE, LOG_WINDOW).size();
        return logged >= (member.isServing() ? MIN_LATE_LOGGED : MIN_LATE_SAMPLED)
                ? Optional.of(logged + " heartbeats were late in the last minute.")
                : Optional.empty();
    }
}
