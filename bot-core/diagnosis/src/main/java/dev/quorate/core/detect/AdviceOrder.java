package dev.quorate.core.detect;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.host.StoppedUnitCause;
import dev.quorate.core.detect.host.UnreachableHostDetector;
import dev.quorate.core.detect.loss.DataLossDetector;
import dev.quorate.core.detect.loss.SplitClusterDetector;
import dev.quorate.core.detect.members.MemberListDetector;
import dev.quorate.core.detect.pod.AddedPodsDetector;
import dev.quorate.core.detect.pod.DownPodDetector;
import dev.quorate.core.detect.pod.EmptyStartCause;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Subject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// The order of advice. Findings are sorted by their [Priority], and [#findFirstToCure] picks the one to act on.
public final class AdviceOrder {
    private static final List<Code> DATA_AT_STAKE = List.of(
            AddedPodsDetector.CODE,
            EmptyStartCause.VOTES_EMPTY,
            DataLossDetector.DATA_AHEAD,
            DataLossDetector.REVISION_WENT_BACK,
            QuorumLoss.MAJORITY_LOST,
            QuorumLoss.MAJORITY_UNREACHABLE,
            QuorumLoss.ALL_PEER_URLS_WRONG,
            SplitClusterDetector.SPLIT,
            MemberListDetector.ENDPOINTS_DISAGREE);

    private AdviceOrder() {}

    /// From first to last.
    private enum Priority {
        /// A fault of the bot makes all else doubtful, and no plan can run beside one that has halted.
        /// [HaltedRunCures] chooses between `retry` and `abort`.
        BOT_OR_OPEN_RUN,
        /// Any other repair could lose data now. [QuorumLoss] first asks for hosts that are away, then advises a
        /// recovery, and a restore last.
        DATA_AT_STAKE,
        /// A cause on a host or in the cluster. Curing it may bring the quorum back without loss.
        KNOWN_CAUSE,
        /// The quorum is missing, and the known causes may not be enough to bring it back.
        LOST_QUORUM,
        /// A host may never come back, so what a plan can cure does not wait for it.
        HOST_AWAY_OR_UNKNOWN_CAUSE,
        /// The quorum returns with the members.
        WAITING_FOR_MEMBERS,
        SNAPSHOTS,
        NOTE,
        /// It says nothing about the cluster.
        OWN_SLOWNESS
    }

    private static Priority priorityOf(Finding finding) {
        if (SlowBotDetector.isSlownessNote(finding)) {
            return Priority.OWN_SLOWNESS;
        }
        if (!finding.matters()) {
            return Priority.NOTE;
        }
        if (Findings.isAboutSnapshots(finding)) {
            return Priority.SNAPSHOTS;
        }
        if (finding.layer() == Layer.BOT) {
            return Priority.BOT_OR_OPEN_RUN;
        }
        if (DATA_AT_STAKE.contains(finding.code())) {
            return Priority.DATA_AT_STAKE;
        }
        if (finding.code().equals(QuorumLoss.NO_QUORUM) || finding.code().equals(QuorumLoss.QUORUM_UNKNOWN)) {
            return finding.cures().isEmpty() ? Priority.WAITING_FOR_MEMBERS : Priority.LOST_QUORUM;
        }
        return finding.layer() == Layer.UNKNOWN || finding.code().equals(UnreachableHostDetector.CODE)
                ? Priority.HOST_AWAY_OR_UNKNOWN_CAUSE
                : Priority.KNOWN_CAUSE;
    }

    /// Returns the finding whose cures are the next step. Of those that matter and have a cure, it is the first
    ///
    /// 1. that is about the bot, an open run, or data at stake;
    /// 2. or whose own cure works now, because what refuses one cure is often another finding;
    /// 3. or else the first of all. Slow and unexplained members only get their turn here.
    ///
    /// Snapshots wait until nothing else matters.
    public static Optional<Finding> findFirstToCure(
            List<Finding> sorted, Predicate<Finding> hasCure, Predicate<Finding> worksNow) {
        var needsRepair = sorted.stream().anyMatch(finding -> ranksAbove(finding, Priority.SNAPSHOTS));
        var curable = sorted.stream()
                .filter(finding -> ranksAbove(finding, needsRepair ? Priority.SNAPSHOTS : Priority.NOTE))
                .filter(hasCure)
                .toList();
        var deferred = List.of(Layer.UNKNOWN, Layer.LOAD);
        return curable.stream()
                .filter(finding -> ranksAbove(finding, Priority.KNOWN_CAUSE)
                        || (worksNow.test(finding) && !deferred.contains(finding.layer())))
                .findFirst()
                .or(() -> curable.stream().findFirst());
    }

    /// For somebody who asks about one host: the findings of other hosts wait, unless they put data at stake.
    public static List<Finding> preferHost(Address host, List<Finding> sorted) {
        Function<Finding, Priority> priority =
                finding -> ranksAbove(finding, Priority.SNAPSHOTS) ? Priority.KNOWN_CAUSE : priorityOf(finding);
        Predicate<Finding> waits = finding -> finding.subject() instanceof Subject.Host
                && !finding.isOn(host)
                && !ranksAbove(finding, Priority.KNOWN_CAUSE);
        return sorted.stream()
                .sorted(Comparator.comparing(priority).thenComparing(waits::test))
                .toList();
    }

    /// An empty pod is held before any other is started. A stuck rollout is in the way of every repair of a pod. A
    /// member that was stopped on purpose is the last of its kind to be started.
    static Comparator<Finding> comparator() {
        return Comparator.comparing(AdviceOrder::priorityOf)
                .thenComparing(Finding::severity)
                .thenComparing(finding -> !DownPodDetector.isEmptyPodToHold(finding))
                .thenComparing(finding -> !DownPodDetector.isRolloutStuck(finding))
                .thenComparing(finding -> finding.code().equals(StoppedUnitCause.START_LOCKED));
    }

    private static boolean ranksAbove(Finding finding, Priority other) {
        return priorityOf(finding).compareTo(other) < 0;
    }
}
