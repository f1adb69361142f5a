package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.KeyLoss;
import dev.quorate.core.cluster.MemberAgreement;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SnapshotCatalog;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What somebody must know about a snapshot before it is restored, by a plan or by hand.
record SnapshotWarnings(Snapshot snapshot, ClusterState seen) {
    Remarks remarks() {
        var doubts = new Remarks.Builder();
        snapshot.proof()
                .filter(proof -> proof.kind() == Proof.Kind.DAMAGED)
                .ifPresent(proof -> doubts.add(
                        Remark.Kind.DATA_RISK, "A restore test found this snapshot damaged: " + proof.detail() + "."));
        if (snapshot.isOfAnotherTool()) {
            doubts.add(
                    Remark.Kind.DATA_RISK,
                    "Another tool made this snapshot, so I cannot tell whether it belongs to " + seen.name()
                            + ". I took its age from the file's timestamp, so the data may be older.");
        }
        if (snapshot.provenance().maker() == Provenance.Maker.FETCH) {
            doubts.add("I fetched this snapshot from " + snapshot.copy().orElse("the off-site copy") + ".");
        }
        var catalog = seen.catalog();
        warnOfSnapshotData(catalog).forEach(words -> doubts.add(Remark.Kind.DATA_RISK, words));
        doubts.addAll(compareWithOthers(catalog));
        var loss = KeyLoss.in(seen);
        loss.filter(lost -> lost.isBefore(snapshot))
                .ifPresent(lost -> doubts.add(
                        Remark.Kind.DATA_RISK,
                        "This snapshot was saved after the keys were deleted, so it does not bring them back."
                                + lost.snapshot()
                                        .map(earlier -> " " + BotCommand.restore(earlier)
                                                + (lost.likelyHasLostKeys(earlier)
                                                        ? " brings them back."
                                                        : " may bring them back."))
                                        .orElse("")));
        doubts.addAll(warnOfNewerCopies(keepOnlyAlternatives(catalog, loss), Copy.of(snapshot, seen.lineage())));
        return doubts.build();
    }

    /// Warns of each copy outside the members that has newer data than the one that a plan keeps.
    static Remarks warnOfNewerCopies(ClusterState seen, Copy kept) {
        return new Remarks(new KeptCopies(seen)
                .warnings(kept).stream()
                        .map(text -> Remark.of(
                                Remark.Kind.DATA_RISK, Remark.parse(text).words()))
                        .toList());
    }

    private List<String> warnOfSnapshotData(SnapshotCatalog catalog) {
        var doubts = new ArrayList<String>();
        var isSafetyCopy = snapshot.provenance().purpose() == Provenance.Purpose.BEFORE_RESTORE;
        if (catalog.wasReplacedByRestore(snapshot)) {
            doubts.add("This snapshot holds the data that an earlier restore has replaced."
                    + (isSafetyCopy ? " I saved it right before that restore." : ""));
        } else if (isSafetyCopy) {
            doubts.add("I saved this snapshot right before a restore. It holds the data that the restore was meant"
                    + " to replace.");
        }
        if (catalog.isOfAnotherCluster(snapshot)) {
            doubts.add("This snapshot may belong to another cluster. It has the cluster id "
                    + snapshot.provenance().cluster().orElseThrow() + ", and I know " + seen.name() + " as "
                    + seen.lineage().words() + ".");
        }
        var agreement = snapshot.provenance().agreement();
        if (agreement.filter(MemberAgreement::isDisputed).isPresent()) {
            doubts.add("The members had different data when this snapshot was saved, and no majority had the data"
                    + " that is in it."
                    + catalog.lastMajorityAgreed()
                            .map(one -> " The last snapshot that a majority agreed on is `" + one.fileName() + "` "
                                    + describeAgeAndKeys(one) + ".")
                            .orElse(""));
        }
        return doubts;
    }

    private Remarks compareWithOthers(SnapshotCatalog catalog) {
        var doubts = new Remarks.Builder();
        var losses = catalog.listPreLossSnapshots(snapshot);
        losses.forEach(one -> doubts.add(
                Remark.Kind.DATA_RISK,
                "This snapshot may lack data that is in the older snapshot `" + one.fileName() + "` "
                        + describeAgeAndKeys(one) + ". After the older one was saved, "
                        + one.provenance().held().orElseThrow() + "."));
        catalog.findWithMoreKeys(snapshot).filter(one -> !losses.contains(one)).ifPresent(one -> {
            var isHalved =
                    one.keyCount().orElseThrow().isHalvedAt(snapshot.keyCount().orElseThrow());
            doubts.add(
                    isHalved ? Remark.Kind.DATA_RISK : Remark.Kind.NOTE,
                    "The older snapshot `" + one.fileName() + "` has more keys " + describeAgeAndKeys(one) + ".");
        });
        catalog.newerThan(snapshot).stream()
                .findFirst()
                .ifPresent(newest -> catalog.findFlaw(newest)
                        .map(SnapshotCatalog.Flaw::clause)
                        .or(() -> catalog.findBeforeLoss(newest).map(_ -> "it is from after a loss of data"))
                        .ifPresent(why -> doubts.add(
                                catalog.isOfAnotherCluster(newest) ? Remark.Kind.DATA_RISK : Remark.Kind.NOTE,
                                "The newest snapshot is `" + newest.fileName() + "` " + describeAgeAndKeys(newest)
                                        + ", but " + why + ".")));
        return doubts.build();
    }

    /// Whether this copy lacks the snapshot's keys: it is from after their deletion, and they have not come back.
    boolean isFromAfterKeyLoss(Copy copy) {
        var catalog = seen.catalog();
        return snapshot.provenance()
                .keysLost()
                .filter(lost -> lost.revision() <= copy.extent().revision()
                        && copy.cluster().equals(snapshot.provenance().cluster()))
                .flatMap(_ -> catalog.undamaged().findFirst())
                .flatMap(catalog::findBeforeLoss)
                .isPresent();
    }

    private String describeAgeAndKeys(Snapshot one) {
        return "(" + one.describeAge(seen.at()) + describeKeyCount(one) + ")";
    }

    static String describeKeyCount(Snapshot one) {
        return one.keyCount().map(count -> ", " + count.describe()).orElse("");
    }

    /// Leaves out what has a higher revision and is no better choice: the snapshots from after a deletion, those with
    /// a flaw, and the last observation of a cluster that still has all of it.
    private ClusterState keepOnlyAlternatives(SnapshotCatalog catalog, Optional<KeyLoss> loss) {
        var snapshots = catalog.undamaged()
                .filter(one -> catalog.findFlaw(one).isEmpty()
                        && loss.filter(lost -> lost.isBefore(one)).isEmpty())
                .toList();
        var before =
                seen.health() instanceof ClusterHealth.Clear health ? new Copies(seen, health).lost() : seen.before();
        return new ClusterState(seen.name(), seen.at(), seen.endpoints(), seen.hosts(), snapshots)
                .with(before.filter(then -> !isFromAfterKeyLoss(Copy.of(then, seen.lineage()))))
                .with(seen.lineage())
                .beside(seen.aside());
    }
}
