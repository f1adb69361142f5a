package dev.quorate.core.question;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.text.Amounts;
import java.util.Optional;
import java.util.StringJoiner;

/// What `snapshots` says of one snapshot.
record SnapshotLine(Snapshot snapshot, SnapshotCatalog catalog, ClusterState seen) {
    String figures() {
        return "`" + snapshot.fileName() + "`: " + snapshot.describeAge(seen.at()) + ", "
                + Amounts.bytes(snapshot.bytes()) + ", revision " + snapshot.revision()
                + snapshot.keyCount().map(count -> ", " + count.describe()).orElse("") + describeOtherCluster() + ".";
    }

    /// Whether both have passed a restore test, and this one's notes would add nothing to those of the other.
    boolean isLike(SnapshotLine other) {
        return isSound()
                && other.isSound()
                && snapshot.copy().equals(other.snapshot.copy())
                && snapshot.login().equals(other.snapshot.login());
    }

    private boolean isSound() {
        return !snapshot.isReplayed()
                && catalog.isOnDisk(snapshot)
                && snapshot.proof()
                        .filter(test -> test.kind() == Proof.Kind.RESTORED)
                        .isPresent()
                && snapshot.provenance().agreement().stream().allMatch(found -> found.agreeing() == found.voters())
                && snapshot.provenance().held().isEmpty()
                && catalog.findFlaw(snapshot).isEmpty();
    }

    String text() {
        var sentences = new StringJoiner(" ").add(figures());
        if (snapshot.isReplayed()) {
            return sentences
                    .add("I replayed it from the change log for a restore.")
                    .toString();
        }
        snapshot.provenance()
                .agreement()
                .filter(found -> found.voters() > 1)
                .map(SnapshotLine::describeAgreement)
                .ifPresent(sentences::add);
        sentences
                .add(snapshot.proof().map(this::describeRestoreTest).orElse("No restore test yet."))
                .add(describeLocations());
        snapshot.login().describe().ifPresent(sentences::add);
        snapshot.provenance()
                .held()
                .ifPresent(why -> sentences.add("I keep this snapshot, because after it was taken " + why + "."));
        catalog.findFlaw(snapshot)
                .filter(flaw -> flaw != SnapshotCatalog.Flaw.DAMAGED)
                .ifPresent(flaw -> sentences.add("Note that " + flaw.clause() + "."));
        return sentences.toString();
    }

    private String describeOtherCluster() {
        var usual = seen.lineage()
                .current()
                .or(() -> catalog.all().getFirst().provenance().cluster());
        return snapshot.provenance()
                .cluster()
                .filter(id -> !usual.equals(Optional.of(id)))
                .map(id -> ", cluster " + id)
                .orElse("");
    }

    private static String describeAgreement(MemberAgreement found) {
        if (found.isMajority()) {
            var ending = found.differing().isEmpty()
                    ? "."
                    : ", and " + found.differing().size() + " differed.";
            return found.agreeing() + " of " + found.voters() + " members had the same data" + ending;
        }
        return found.isDisputed()
                ? "The members had different data, and no majority had the data in this snapshot."
                : "Its data was not compared with a majority of the members.";
    }

    private String describeRestoreTest(Proof restoreTest) {
        var when = Snapshot.isInFuture(restoreTest.at(), seen.at())
                ? "at an unknown time"
                : Snapshot.since(restoreTest.at(), seen.at()) + " ago";
        if (!catalog.isOnDisk(snapshot) && restoreTest.kind() != Proof.Kind.DAMAGED) {
            return "According to its metadata, it was " + restoreTest.kind().word() + " " + when + ".";
        }
        var verdict = switch (restoreTest.kind()) {
            case RESTORED -> "Passed a restore test ";
            case READ -> "Read, but not restored, ";
            case DAMAGED -> "Found damaged ";
        };
        return verdict + when + ": " + restoreTest.detail() + ".";
    }

    private String describeLocations() {
        if (snapshot.copy().isEmpty()) {
            return "Only on my disk.";
        }
        var storage = snapshot.copy().get();
        var isChecked = seen.schedule().offSite().isPresent()
                && !seen.schedule().faults().containsKey(SnapshotScheduleState.Fault.COPY);
        if (catalog.isOnDisk(snapshot)) {
            return isChecked ? "On my disk and in " + storage + "." : "On my disk, and last seen in " + storage + ".";
        }
        return (isChecked ? "Only in " : "Not on my disk, and last seen in ") + storage + ".";
    }
}
