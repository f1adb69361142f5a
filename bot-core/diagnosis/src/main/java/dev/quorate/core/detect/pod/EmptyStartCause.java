package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.detect.data.DataLossCures;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Remedy;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// etcd has started on an empty volume while no peer was up to object, and so has taken its old id. It answers no
/// client, and would give its vote to a member that lacks writes.
///
/// Its log shows that for as long as it lasts: each request for a vote names the term of its last entry, and only a
/// member that has never had a leader is still at term 1.
public final class EmptyStartCause {
    public static final Code VOTES_EMPTY = new Code("pod-started-empty", Layer.DATA, Severity.CRITICAL);

    private static final LogPattern CAMPAIGN_LINE =
            LogPattern.of("\\[logterm: (\\d+), index: \\d+\\] sent Msg(?:Pre)?Vote request");

    private EmptyStartCause() {}

    static Optional<Finding> detect(ObservedPod pod) {
        if (!isSilent(pod) || findFirstTerm(pod).isEmpty() || !hasClusterServed(pod)) {
            return Optional.empty();
        }
        var code = canVote(pod) ? VOTES_EMPTY : WipedDataCause.DATA_WIPED;
        return findFirstTerm(pod)
                .map(line -> pod.toFinding(code, "etcd has started in " + pod.name() + " with an empty volume.")
                        .shownBy(line.toEvidence()))
                .map(new DataLossCures(pod.host())::addCures);
    }

    /// Returns why no member may start now. `seen` must hold the logs of the pods that do not answer.
    public static Optional<StartVerdict> findObjectionToStart(StartRequest start, ClusterState seen) {
        var pending = start.pending();
        var pods = ObservedPod.all(seen)
                .filter(pod -> !pending.stopped().contains(pod.host().address())
                        && !pending.started().contains(pod.host().address()))
                .toList();
        var empty = pods.stream()
                .filter(pod -> (canVote(pod) && detect(pod).isPresent()) || mayStartEmpty(pod))
                .<StartVerdict>map(pod -> new StartVerdict.Unsafe(
                        StartVerdict.Reason.DATA,
                        "The volume of " + pod.name()
                                + " is empty, and its etcd could help to elect a leader that lacks writes.",
                        Remedy.diagnose(pod.host().address())));
        if (start.kind() == StartRequest.Kind.UNDO_RECOVERY) {
            // The rollback has read each volume before it released its pod.
            return empty.findFirst();
        }
        var unknown = pods.stream()
                .filter(EmptyStartCause::mayVoteWithUnknownData)
                .<StartVerdict>map(pod -> new StartVerdict.Unknown(
                        "etcd runs in " + pod.name() + ", and its log does not show that it still has its data.",
                        Remedy.diagnose(pod.host().address())));
        return Stream.concat(empty, unknown).findFirst();
    }

    /// Whether it waits for a quorum, and its log tells nothing about its data, as at the level `warn`. One that
    /// ran while there was a quorum has only fallen silent.
    static boolean mayVoteWithUnknownData(ObservedPod pod) {
        var hasRunWithQuorum = pod.seen()
                .before()
                .flatMap(earlier -> findLatestStart(pod).filter(earlier.at()::isAfter))
                .isPresent();
        return canVote(pod) && isSilent(pod) && findCampaign(pod).isEmpty() && !hasRunWithQuorum;
    }

    /// It has crashed so far only because a peer was up.
    private static boolean mayStartEmpty(ObservedPod pod) {
        return pod.seen().answered().isEmpty()
                && !pod.isHeld()
                && DownPodDetector.findCause(pod)
                        .filter(cause -> cause.code().equals(WipedDataCause.DATA_WIPED))
                        .isPresent();
    }

    private static boolean isSilent(ObservedPod pod) {
        return !AbsentHostCures.isAnswering(pod.host().address(), pod.seen());
    }

    private static boolean canVote(ObservedPod pod) {
        return pod.facts().isRunning()
                && !pod.isHeld()
                && !pod.isNodeLost()
                && pod.host().quorum().isEmpty();
    }

    private static Optional<StartLog.Match> findFirstTerm(ObservedPod pod) {
        return findCampaign(pod).filter(line -> line.group(1).equals("1"));
    }

    /// Only the latest run counts, because the one before may be from the day on which the cluster was founded. The
    /// mark of its start has scrolled out of the log within seconds, so this goes by the time.
    private static Optional<StartLog.Match> findCampaign(ObservedPod pod) {
        var log = StartLog.sinceReady(pod.host().view(), pod.seen());
        return findLatestStart(pod)
                .flatMap(start -> log.find(CAMPAIGN_LINE)
                        .filter(match -> !match.line().at().isBefore(start)));
    }

    private static Optional<Instant> findLatestStart(ObservedPod pod) {
        return pod.facts().status().map(PodFacts.Status::state).orElse(null) instanceof PodFacts.Running(var since)
                ? Optional.of(since)
                : pod.lastExit().map(PodFacts.Exited::started);
    }

    /// In a cluster that is only being founded, every log is at term 1.
    private static boolean hasClusterServed(ObservedPod pod) {
        var others = ObservedPod.all(pod.seen())
                .filter(other -> !other.name().equals(pod.name()))
                .toList();
        var mayBeFounding =
                others.stream().anyMatch(other -> findFirstTerm(other).isPresent());
        return pod.seen().before().isPresent()
                || (!mayBeFounding && others.stream().anyMatch(other -> hasPast(other, pod)));
    }

    private static boolean hasPast(ObservedPod other, ObservedPod empty) {
        var revision = empty.facts().status().map(PodFacts.Status::revision).orElse("");
        return !isSilent(other)
                || other.isNodeLost()
                || other.hasStatus(status -> !status.revision().equals(revision))
                || other.host().logLines().stream().anyMatch(StartLog.READY_LINE::matches);
    }
}
