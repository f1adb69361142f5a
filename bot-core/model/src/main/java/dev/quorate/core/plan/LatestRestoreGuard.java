package dev.quorate.core.plan;

import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.remedy.Remedy;
import java.util.Optional;

/// Keeps `restore cluster from latest` from guessing on which side of a loss the right data is.
public final class LatestRestoreGuard {

    private LatestRestoreGuard() {}

    /// Asks in case of doubt, and also if the file that was prepared for `latest` is not from the better side.
    public static Optional<Refusal> findRefusal(
            ClusterState seen, Optional<RestoreChoice> latest, Optional<Snapshot> prepared) {
        var choice = latest.filter(one -> one.afterLoss().isPresent()).orElse(null);
        if (choice == null
                || (!choice.isInDoubt()
                        && prepared.stream()
                                .allMatch(
                                        file -> file.revision() == choice.best().revision()))) {
            return Optional.empty();
        }
        var earlier = "The earlier data has what was lost, and lacks all later writes.";
        var remedy = choice.findBeyondDeletion(seen)
                .map(later -> Remedy.ofCommand(
                                "The later data has the writes up to revision " + later.revision()
                                        + ". If the deletion was a mistake, "
                                        + choice.best().restoreKeys() + " brings the keys back afterwards.",
                                later.command())
                        .orCommand(earlier, choice.best().command()))
                .orElseGet(() -> Remedy.ofCommand(earlier, choice.best().command())
                        .orCommand(
                                "If the loss was intended, restore the newest data.",
                                choice.afterLoss().orElseThrow().command()));
        return Optional.of(new Refusal(
                RefusalCode.AMBIGUOUS,
                "I did not plan to restore " + seen.name() + ", because `latest` could mean two things.",
                choice.describeLoss() + " Which do you want?",
                remedy));
    }
}
