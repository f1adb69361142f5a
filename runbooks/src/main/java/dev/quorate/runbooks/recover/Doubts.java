package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.KeyLoss;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What somebody must know about a snapshot before it is restored, by a plan or by hand.
record Doubts(Snapshot snapshot, ClusterState seen) {
    List<String> remarks() {
        var doubts = new ArrayList<String>();
        snapshot.proof()
                .filter(proof -> proof.kind() == Proof.Kind.DAMAGED)
                .ifPresent(
                        proof -> doubts.add("WARNING: A drill found this snapshot damaged: " + proof.detail() + "."));
        if (snapshot.provenance().maker() == Provenance.Maker.OTHER_TOOL) {
            doubts.add("WARNING: Another tool made this snapshot. I cannot tell whether it is of " + seen.name()
                    + ". Its age is that of the file, so the data may be older.");
        }
        if (snapshot.provenance().maker() == Provenance.Maker.FETCH) {
            doubts.add("I fetched this snapshot from " + snapshot.copy().orElse("the second place") + ".");
        }
        // One with a higher revision has a warning of its own.
        seen.snapshots().stream()
                .filter(one -> one.at().isBefore(snapshot.at()) && one.revision() <= snapshot.revision())
                .flatMap(one -> one.provenance().held().stream()
                        .map(why -> "WARNING: This snapshot may lack data that `" + one.fileName() + "` has ("
                                + one.age(seen.at()) + " old). Between the two, " + why + "."))
                .findFirst()
                .ifPresent(doubts::add);
        if (new KeptCopies(seen).wasReplaced(snapshot)) {
            doubts.add("WARNING: This snapshot holds the data that an earlier restore has replaced. I saved it right"
                    + " before that restore.");
        }
        var loss = KeyLoss.in(seen);
        loss.filter(lost -> lost.isBefore(snapshot))
                .ifPresent(lost -> doubts.add("WARNING: This snapshot was saved after the keys were deleted, so it does"
                        + " not bring them back."
                        + lost.snapshot()
                                .map(earlier -> " " + BotCommand.restore(earlier)
                                        + (lost.isLikelyIn(earlier) ? " does." : " may."))
                                .orElse("")));
        doubts.addAll(new KeptCopies(rivals(loss)).warnings(Copy.of(snapshot, seen.lineage())));
        return doubts;
    }

    /// Leaves out what has a higher revision and is no better choice: the snapshots from after a deletion, those that a
    /// restore has replaced, and the last sighting of a cluster that still has all of it.
    private ClusterState rivals(Optional<KeyLoss> loss) {
        var snapshots = seen.snapshots().stream()
                .filter(one -> !new KeptCopies(seen).wasReplaced(one)
                        && loss.filter(lost -> lost.isBefore(one)).isEmpty())
                .toList();
        var before =
                seen.health() instanceof ClusterHealth.Clear health ? new Copies(seen, health).lost() : seen.before();
        return new ClusterState(seen.name(), seen.at(), seen.endpoints(), seen.hosts(), snapshots)
                .with(before)
                .with(seen.lineage())
                .beside(seen.aside());
    }
}
