package dev.quorate.core.detect.load;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A member that is behind: it defragments, applies too slowly, or does not get the log fast enough.
public final class BacklogDetector implements Detector {
    public static final Code DEFRAGMENTING = new Code("defragmenting", Layer.LOAD, Severity.NOTE);
    static final Code APPLY_LAG = new Code("apply-lag", Layer.LOAD, Severity.WARNING);
    static final Code FOLLOWER_LAG = new Code("follower-lagging", Layer.LOAD, Severity.WARNING);

    private static final LogPattern DEFRAG_START_LINE = LogPattern.of("starting (?:to )?defragment", "^defragmenting$");
    private static final LogPattern DEFRAG_END_LINE = LogPattern.of(
                    "finished defragment", "^defragmented$", "starting an etcd server", "etcd Version: ")
            .orFrom("etcd v3.4.23 etcdserver/api/v3rpc/maintenance.go", "failed to defragment");
    private static final Duration LONGEST_DEFRAG = Duration.ofHours(1);

    /// Enough for the largest database on a slow disk.
    private static final Duration DEFRAG_STUCK_AFTER = Duration.ofMinutes(15);

    /// At this backlog etcd refuses requests.
    private static final int ETCD_BACKLOG_LIMIT = 5000;

    private static final int LARGE_BACKLOG = 1000;

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .map(member ->
                        detectDefrag(member).or(() -> detectApplyLag(member)).or(() -> detectFollowerLag(member)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Finding> detectDefrag(ObservedMember member) {
        var log = member.searchLog(DEFRAG_START_LINE.or(DEFRAG_END_LINE), LONGEST_DEFRAG);
        var open = !log.isEmpty() && DEFRAG_START_LINE.matches(log.getLast());
        var underWay = member.latestValue(Metric.DEFRAGMENTING)
                .map(flag -> flag > 0)
                .orElse(open && member.isRunning() && !member.isServing());
        var isStuck = open && log.getLast().at().plus(DEFRAG_STUCK_AFTER).isBefore(member.hostTime());
        if (!underWay) {
            return Optional.empty();
        }
        var host = member.host();
        var evidence =
                open ? Clue.logged(log.getLast()) : member.sampleEvidence(Metric.DEFRAGMENTING.word() + " is 1.");
        return Optional.of(DEFRAGMENTING
                .on(host, host + " is being defragmented" + (isStuck ? ", and this is taking unusually long." : "."))
                .as(isStuck ? Severity.WARNING : Severity.NOTE)
                .shownBy(evidence)
                .meaning("It does not answer clients until that is done, but it still counts toward the quorum.")
                .curedBy(new Cure.ByHand(
                        "Wait. On a fast disk, this takes a few seconds per GB. Do not restart it, and do not"
                                + " defragment another member meanwhile.")));
    }

    /// Whether the finding only describes the silence of a member that one of `all` shows to be defragmenting.
    public static boolean isCausedByDefrag(Finding finding, List<Finding> all) {
        return !finding.code().equals(DEFRAGMENTING)
                && switch (finding.layer()) {
                    case BOT, LOAD, PROCESS, UNKNOWN -> true;
                    case HOST, DATA, CLUSTER -> false;
                }
                && finding.subject() instanceof Subject.Host(var host)
                && all.stream().anyMatch(other -> other.code().equals(DEFRAGMENTING) && other.isOn(host));
    }

    private static long countUnapplied(Metrics sample) {
        return sample.of(Metric.APPLIED)
                .map(applied -> sample.of(Metric.COMMITTED).orElse(0L) - applied)
                .orElse(0L);
    }

    private static Optional<Finding> detectApplyLag(ObservedMember member) {
        var behind =
                member.vitals().latest().map(BacklogDetector::countUnapplied).orElse(0L);
        if (behind < ETCD_BACKLOG_LIMIT
                && !member.holdsInAllSamples(sample -> countUnapplied(sample) >= LARGE_BACKLOG)) {
            return Optional.empty();
        }
        return Optional.of(APPLY_LAG
                .on(member.host(), member.host() + " applies writes more slowly than they arrive.")
                .as(behind >= ETCD_BACKLOG_LIMIT ? Severity.CRITICAL : Severity.WARNING)
                .shownBy(member.sampleEvidence(
                        Amounts.groupThousands(behind) + " committed entries wait to be applied."))
                .meaning("Reads on this member are delayed. At a backlog of 5,000 entries, it answers \"too many"
                        + " requests\". No write is lost.")
                .curedBy(new Cure.ByHand(
                        "Slow down the client that writes most. On " + member.host() + ", see whether the disk or the"
                                + " CPU is under pressure. A restart would only add to the backlog.",
                        "grep some /proc/pressure/cpu /proc/pressure/io")));
    }

    /// Two members are never read at one moment. So the follower's later figure is held against the leader's earlier.
    private static Optional<Finding> detectFollowerLag(ObservedMember member) {
        var leader = member.others().stream()
                .filter(ObservedMember::isLeader)
                .findFirst()
                .orElse(null);
        var own = member.latestValue(Metric.COMMITTED);
        var followed = member.status().map(EndpointView.Status::leader);
        if (leader == null || !followed.equals(leader.id()) || own.isEmpty()) {
            return Optional.empty();
        }
        var behind = leader.status().map(EndpointView.Status::raftIndex).orElse(0L) - own.get();
        if (behind < LARGE_BACKLOG) {
            return Optional.empty();
        }
        var gains = member.increaseOf(Metric.COMMITTED) > leader.increaseOf(Metric.COMMITTED);
        var learner = member.status().filter(EndpointView.Status::learner).isPresent();
        var summary = member.host() + " lags behind the leader" + (gains ? ", and is catching up." : ".");
        return Optional.of(FOLLOWER_LAG
                .on(member.host(), summary)
                .as(learner ? Severity.NOTE : Severity.WARNING)
                .shownBy(member.sampleEvidence("It lacks at least " + Amounts.groupThousands(behind) + " entries that "
                        + leader.host() + " has."))
                .meaning("Reads on this member are delayed or stale. If another member fails now, writes wait"
                        + " until this one has caught up.")
                .curedBy(new Cure.ByHand(
                        "Wait, and do not restart any other member meanwhile. If the gap does not shrink, check"
                                + " its disk and its link to " + leader.host() + ".")));
    }
}
