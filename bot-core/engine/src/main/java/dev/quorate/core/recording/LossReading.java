package dev.quorate.core.recording;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.LostHistory;
import dev.quorate.core.observe.HistoryChecker;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// All that one check has read from etcd. [LossTransition] decides what it means.
///
/// - `result`: the comparison of the cluster with its mark
/// - `servesLostData`: every serving member has the last writes of the state's lost history
/// - `nearer`: the open loss, placed anew, if the cluster has more of the lost history than it had
/// - `holders`: the members that have the lost history
record LossReading(
        ClusterState seen,
        Instant at,
        HistoryChecker.Outcome result,
        boolean servesLostData,
        Optional<LostHistory> nearer,
        Set<MemberId> holders) {

    /// The loss that this check has found, if the cluster has left the history of its mark.
    Optional<LostHistory> newLoss() {
        return result instanceof HistoryChecker.Broke(var lost, _) ? Optional.of(lost) : Optional.empty();
    }

    /// Reads one observed cluster.
    ///
    /// - `isUndisturbed`: the same processes have served in the same term since the last check
    record Reader(HistoryChecker checker, ClusterState seen, Optional<HistoryMark> mark, boolean isUndisturbed) {

        /// `hadBreak` is whether any break is stored, also one that has ended.
        LossReading read(LossState state, boolean hadBreak) throws InterruptedException {
            var result = compareWithMark(hadBreak);
            return switch (state) {
                case LossState.Intact _ -> withoutOpenLoss(result, false);
                case LossState.Recovered(var ended) -> withoutOpenLoss(result, checker.isServing(ended.mark(), seen));
                case LossState.Emptied(var open) -> searchLostData(open, result, true);
                case LossState.Diverged(var open) ->
                    searchLostData(open, result, result instanceof HistoryChecker.Broke);
            };
        }

        private LossReading withoutOpenLoss(HistoryChecker.Outcome result, boolean servesLostData) {
            return new LossReading(seen, checker.clock().now(), result, servesLostData, Optional.empty(), Set.of());
        }

        /// The lost data is searched only if it can have returned, which bounds the cost of a poll. That takes other
        /// data, or at least a restart: a newer disk of the same history is no break.
        private LossReading searchLostData(LostHistory open, HistoryChecker.Outcome result, boolean mayBeOtherData)
                throws InterruptedException {
            if (result instanceof HistoryChecker.Undecided) {
                return withoutOpenLoss(result, false);
            }
            var servesLostData = (mayBeOtherData || !isUndisturbed) && checker.isServing(open.mark(), seen);
            var nearer =
                    mayBeOtherData && !servesLostData ? checker.placeAgain(open, seen) : Optional.<LostHistory>empty();
            var holders =
                    checker.findHolders(open, mark.map(HistoryMark::servedBy).orElse(Set.of()), seen);
            return new LossReading(seen, checker.clock().now(), result, servesLostData, nearer, holders);
        }

        /// A member that the cluster has forgotten shows a loss from before the first mark. It counts only once,
        /// because its data stays on its disk after people have dealt with that loss.
        private HistoryChecker.Outcome compareWithMark(boolean hadBreak) throws InterruptedException {
            var dropped = mark.flatMap(this::findDrop);
            if (dropped.isPresent()) {
                return checker.noteBreak(dropped.get(), HistoryBreak.Sign.LOWER_REVISION, seen);
            }
            var result = mark.isEmpty() ? checker.begin(seen) : checker.check(mark.get(), seen, isUndisturbed);
            if (result instanceof HistoryChecker.Continues
                    && !hadBreak
                    && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
                var forgotten = HistoryMark.ofForgottenMember(seen, health);
                if (forgotten.isPresent()) {
                    return checker.noteBreak(forgotten.get(), HistoryBreak.Sign.UNSTARTED_MEMBER, seen);
                }
            }
            return result;
        }

        /// Returns the mark, moved on to the last poll or to the end of the change log, if the revision is lower now.
        /// Both were read before this observation, so the drop is certain. Writes may hide it a moment later.
        private Optional<HistoryMark> findDrop(HistoryMark known) {
            var logged = seen.schedule().changeLog().spans().stream()
                    .filter(span -> span.last().at().isBefore(seen.at())
                            && span.last().revision() > known.sighting().revision())
                    .map(span -> new Sighting(
                            span.cluster(),
                            span.last().revision(),
                            0,
                            span.last().at()));
            return Stream.concat(seen.before().stream(), logged)
                    .filter(last -> ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                            && last.cluster().equals(health.id())
                            && last.cluster().equals(known.sighting().cluster())
                            && !last.at().isBefore(known.sighting().at())
                            && last.revision() > health.revision())
                    .findFirst()
                    .map(last -> new HistoryMark(
                            last, known.term(), known.servedBy(), known.evidence(), Optional.empty(), known.v2()));
        }
    }
}
