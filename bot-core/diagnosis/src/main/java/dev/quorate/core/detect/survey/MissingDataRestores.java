package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.detect.survey.Candidate.History;
import java.util.Optional;

/// The restores that have what a serving cluster may be missing. They follow the order of the [Survey].
public record MissingDataRestores(Survey survey) {

    /// Returns the restore of the data that was lost in a break of the history, if the snapshots show that too.
    public Optional<RestoreReach> findBeforeBreak() {
        var seen = survey.seen();
        var catalog = SnapshotCatalog.of(seen);
        var choice = Survey.chooseRestore(seen);
        var newest = catalog.all().stream().filter(one -> !one.isReplayed()).findFirst();
        var held = newest.filter(one -> !catalog.wasReplacedByRestore(one)).flatMap(catalog::findBeforeLoss);
        if (choice.isEmpty() || (held.isEmpty() && choice.get().afterLoss().isEmpty())) {
            return Optional.empty();
        }
        var best = choice.get().best().snapshot().provenance();
        var isMissing = seen.lineage().continuity().openBreak().isPresent()
                ? !survey.listRestoresOfLostData().isEmpty()
                : best.held().isPresent() && best.keysLost().isEmpty();
        return isMissing ? survey.findRestore() : Optional.empty();
    }

    /// Returns the last restore that has the keys which were deleted. If the cluster's keys cannot be counted, the
    /// snapshots alone tell.
    public Optional<RestoreReach> findBeforeDeletion() {
        var seen = survey.seen();
        return KeyLoss.history(seen).isPresent()
                ? KeyLoss.in(seen).flatMap(RestoreReach::before)
                : Survey.chooseRestore(seen)
                        .filter(known -> known.afterLoss().isPresent())
                        .map(RestoreChoice::best);
    }

    /// Returns the restore that the cluster must be shown to have, before its loss can end. After a restore by hand,
    /// that may be one with no higher revision than the cluster has.
    public Optional<RestoreReach> findToCompare() {
        var unplaced = survey.all().stream()
                .filter(one -> one.history() == History.OURS)
                .flatMap(one -> one.reach().stream());
        return survey.listRestoresOfLostData().stream().findFirst().or(unplaced::findFirst);
    }
}
