package dev.quorate.core.detect.load;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.metrics.Histogram;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A disk that stalls or is slow throughout. The limits lie far above the 10 ms that etcd recommends: a busy disk that
/// merely misses those is no incident.
public final class SlowDiskDetector implements Detector {
    static final Code SLOW = new Code("disk-slow", Layer.LOAD, Severity.WARNING);

    public static final LogPattern SLOW_SYNC_LINE = LogPattern.of("slow fdatasync", "sync duration of");
    private static final Duration STALL_LATENCY = Duration.ofSeconds(1);
    private static final Duration SLOW_LATENCY = Duration.ofMillis(128);
    private static final Duration NOTICEABLE_LATENCY = Duration.ofMillis(32);
    private static final Duration LOG_WINDOW = Duration.ofMinutes(1);
    private static final int MIN_STALL_LINES = 3;
    private static final int MIN_SYNCS = 5;
    private static final int OUTLIER_FACTOR = 16;

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .filter(SlowDiskDetector::hasSlowDisk)
                .map(SlowDiskDetector::toFinding)
                .toList();
    }

    static boolean hasSlowDisk(ObservedMember member) {
        return member.isRunning() && !findEvidence(member).isEmpty();
    }

    private static Finding toFinding(ObservedMember member) {
        var seen = member.seen();
        var slow = ObservedMember.all(seen).stream()
                .filter(SlowDiskDetector::hasSlowDisk)
                .count();
        var most = 2 * slow >= seen.endpoints().size();
        var ease = new Cure.ByHand("Until then, a longer election timeout makes elections rarer. On every member, "
                + member.settings()
                        .setEverywhere(AdvisedSetting.ELECTION_TIMEOUT, 5000)
                        .toClause() + ".");
        return SLOW.on(member.host(), "The disk of " + member.host() + " is slow: etcd waits for fsync.")
                .as(rateSeverity(member))
                .shownBy(findEvidence(member))
                .meaning((most || member.isLeader() ? "Writes are slow or time out." : "Clients of this member wait.")
                        + new ElectionHistory(seen).describeElections()
                        + (slow > 1 ? " Several members have slow disks, so they may share their storage." : "")
                        + " It may seem down while it waits. A replacement, a recovery or a defragmentation would only"
                        + " add load.")
                .curedBy(ElectionHistory.adviseLeaderMove(member))
                .curedBy(new Cure.ByHand(
                        "On " + member.host() + ", find what else uses the disk, and check the volume's IOPS limit. If"
                                + " nothing does, etcd needs a faster disk.",
                        "cat /proc/pressure/io",
                        "iostat -dx 2 3"))
                .curedBy(most ? List.of(ease) : List.of());
    }

    /// Stalls that have ended and have cost no leader, as during a defragmentation, are only a note.
    private static Severity rateSeverity(ObservedMember member) {
        if (member.isServing()
                && member.searchLog(SLOW_SYNC_LINE, LOG_WINDOW).isEmpty()
                && findEvidence(member, List.of()).isEmpty()
                && new ElectionHistory(member.seen()).isLeaderStable()) {
            return Severity.NOTE;
        }
        return member.health() instanceof ClusterHealth.Clear ? Severity.WARNING : Severity.CRITICAL;
    }

    private static List<Clue> findEvidence(ObservedMember member) {
        return findEvidence(member, member.searchLog(SLOW_SYNC_LINE));
    }

    private static List<Clue> findEvidence(ObservedMember member, List<LogLine> lines) {
        var evidence = new ArrayList<Clue>();
        describeStalls(member, lines)
                .or(() -> describeSlowSyncs(member, Metric.WAL_FSYNC, "fsyncs of its write-ahead log"))
                .or(() -> describeSlowSyncs(member, Metric.BACKEND_COMMIT, "commits of its database"))
                .ifPresent(text -> {
                    evidence.addAll(ObservedMember.lastAsEvidence(lines));
                    evidence.add(member.sampleEvidence(text));
                });
        return evidence;
    }

    /// The counters go back to the start, so stalls in them count only if something shows that they go on.
    private static Optional<String> describeStalls(ObservedMember member, List<LogLine> lines) {
        if (lines.size() >= MIN_STALL_LINES) {
            return Optional.of(lines.size() + " fsyncs took over 1 s in the last "
                    + ObservedMember.RECENT_LOG_WINDOW.toMinutes() + " minutes.");
        }
        var stalledNow = member.recentLatencies(Metric.WAL_FSYNC)
                .filter(times -> times.slowerThan(STALL_LATENCY) > 0)
                .isPresent();
        return member.latenciesSinceStart(Metric.WAL_FSYNC)
                .filter(all -> all.slowerThan(STALL_LATENCY) >= MIN_STALL_LINES
                        && (stalledNow || (!member.isServing() && 100 * all.slowerThan(STALL_LATENCY) >= all.count())))
                .map(all -> Amounts.groupThousands(all.slowerThan(STALL_LATENCY)) + " of "
                        + Amounts.groupThousands(all.count()) + " fsyncs since its start took over 1 s"
                        + (stalledNow ? ", the last one just now." : "."));
    }

    private static Optional<String> describeSlowSyncs(ObservedMember member, Metric metric, String what) {
        var recent = recentLatencies(member, metric);
        var times = recent.or(() -> member.latenciesSinceStart(metric).filter(all -> all.count() >= 4 * MIN_SYNCS));
        if (times.isEmpty()) {
            return Optional.empty();
        }
        var usual = times.get().mostExceed();
        var text = "Most " + what + " took over " + Amounts.duration(usual)
                + (recent.isPresent() ? " in the last " + member.describeSampleSpan() : " since its start") + ".";
        // A commit writes much more than a sync of the log does.
        if (usual.compareTo(metric == Metric.WAL_FSYNC ? SLOW_LATENCY : SLOW_LATENCY.multipliedBy(4)) >= 0) {
            return Optional.of(text);
        }
        var others = member.others().stream()
                .filter(other -> recentLatencies(other, metric).isPresent())
                .toList();
        var standsOut = recent.isPresent()
                && metric == Metric.WAL_FSYNC
                && usual.compareTo(NOTICEABLE_LATENCY) >= 0
                && !others.isEmpty()
                && others.stream()
                        .flatMap(other -> recentLatencies(other, metric).stream())
                        .map(other -> other.mostExceed().multipliedBy(OUTLIER_FACTOR))
                        .allMatch(limit -> limit.compareTo(usual) <= 0);
        return standsOut
                ? Optional.of(text + " They are many times faster on " + ObservedMember.listHosts(others) + ".")
                : Optional.empty();
    }

    private static Optional<Histogram> recentLatencies(ObservedMember member, Metric metric) {
        return member.recentLatencies(metric).filter(times -> times.count() >= MIN_SYNCS);
    }
}
