package dev.quorate.core.detect.bot;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// The newest snapshot would not restore. Only a note, because the cluster serves and the room has been told.
public final class DamagedSnapshotDetector implements Detector {
    static final Code DAMAGED = new Code("snapshot-damaged", Layer.BOT, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        return SnapshotCatalog.of(seen).all().stream()
                .limit(1)
                // The catalog has the copy in place of a file that has rotted.
                .map(newest -> seen.snapshots().stream()
                        .filter(file -> file.fileName().equals(newest.fileName()))
                        .findFirst()
                        .orElse(newest))
                .filter(newest -> newest.is(Proof.Kind.DAMAGED))
                .map(newest -> toFinding(newest, seen))
                .toList();
    }

    private static Finding toFinding(Snapshot damaged, ClusterState seen) {
        var restoreTest = damaged.proof().orElseThrow();
        var usable = SnapshotCatalog.of(seen)
                .latest()
                .map(one -> "The newest usable one is " + one.describeAge(seen.at()) + ".");
        var cure = ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                ? new Cure.Command(
                        "Check the disk of my own machine. Then take a new snapshot:", BotCommand.SAVE_SNAPSHOT)
                : new Cure.ByHand("Check the disk of my own machine.");
        return DAMAGED.inCluster("My newest snapshot is damaged.")
                .shownBy(Clue.read(restoreTest.at(), damaged.fileName() + ": " + restoreTest.detail()))
                .meaning(usable.orElse("I have no usable snapshot."))
                .curedBy(cure);
    }
}
