package dev.quorate.core.detect.bot;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// The cluster serves, and its snapshots might not bring it back.
public final class SnapshotFaultDetector implements Detector {
    static final Code SNAPSHOT_LATE = new Code("snapshot-late", Layer.CLUSTER, Severity.WARNING);
    static final Code NOT_COPIED = new Code("snapshot-not-copied", Layer.CLUSTER, Severity.WARNING);
    static final Code NOT_TESTED = new Code("snapshot-not-tested", Layer.CLUSTER, Severity.NOTE);
    static final Code FOLDER_UNUSABLE = new Code("snapshot-folder-unusable", Layer.CLUSTER, Severity.WARNING);
    static final Code OTHER_CLUSTER = new Code("snapshot-of-another-cluster", Layer.CLUSTER, Severity.WARNING);
    static final Code LOGIN_FAILS = new Code("snapshot-login-fails", Layer.CLUSTER, Severity.WARNING);

    public static final List<Code> CODES =
            List.of(SNAPSHOT_LATE, NOT_COPIED, NOT_TESTED, FOLDER_UNUSABLE, OTHER_CLUSTER, LOGIN_FAILS);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            return List.of();
        }
        var catalog = SnapshotCatalog.of(seen);
        var found = new ArrayList<Finding>();
        new TreeMap<>(seen.schedule().faults())
                .forEach((fault, why) -> found.add(toFinding(fault, why, seen, catalog)));
        catalog.undamaged()
                .findFirst()
                .filter(catalog::isOfAnotherCluster)
                .map(newest -> otherClusterFinding(newest, seen))
                .ifPresent(found::add);
        catalog.latest().flatMap(SnapshotFaultDetector::detectRestoreLockout).ifPresent(found::add);
        return found;
    }

    public static Code codeOf(SnapshotScheduleState.Fault fault) {
        return switch (fault) {
            case LATE -> SNAPSHOT_LATE;
            case COPY -> NOT_COPIED;
            case RESTORE_TEST -> NOT_TESTED;
            case FOLDER -> FOLDER_UNUSABLE;
        };
    }

    private static Finding toFinding(
            SnapshotScheduleState.Fault fault, String why, ClusterState seen, SnapshotCatalog catalog) {
        return switch (fault) {
            case LATE ->
                SNAPSHOT_LATE
                        .inCluster("A scheduled snapshot of " + seen.name() + " was missed: " + why + ".")
                        .meaning(describeAge("usable snapshot", catalog.latest(), seen))
                        .curedBy(new Cure.ByHand("Fix that cause. I keep trying to take the snapshot."));
            case COPY ->
                NOT_COPIED
                        .inCluster("I cannot copy snapshots of " + seen.name() + " to " + why + ".")
                        .meaning("New snapshots exist only on my own disk. I keep trying.")
                        .curedBy(new Cure.ByHand("On my machine, run:", "quorate check"));
            case RESTORE_TEST ->
                NOT_TESTED
                        .inCluster("Snapshots of " + seen.name() + " get no restore test: " + why + ".")
                        .meaning(describeAge("snapshot that passed a restore test", catalog.lastRestoreTested(), seen))
                        .curedBy(new Cure.ByHand("Check the memory and the disk space on my machine."));
            case FOLDER ->
                FOLDER_UNUSABLE
                        .inCluster("I cannot test or delete snapshots of " + seen.name() + ": " + why + ".")
                        .meaning("Old snapshots may fill my disk.")
                        .curedBy(new Cure.ByHand("Check the owner and the free space of "
                                + seen.schedule().describeFolder(seen.name()) + "."));
        };
    }

    private static String describeAge(String what, Optional<Snapshot> newest, ClusterState seen) {
        return newest.map(one -> "The newest " + what + " is " + one.describeAge(seen.at()) + ".")
                .orElse("I have no " + what + ".");
    }

    private static Finding otherClusterFinding(Snapshot newest, ClusterState seen) {
        var cluster = newest.provenance().cluster().orElseThrow();
        var evidence = newest.fileName() + " is from cluster " + cluster + ", not from "
                + seen.lineage().words();
        return OTHER_CLUSTER
                .inCluster("The newest snapshot of " + seen.name() + " has another cluster id.")
                .shownBy(Clue.read(seen.at(), evidence))
                .meaning("It may hold another cluster's data.")
                .curedBy(new Cure.ByHand(
                        "Check endpoints and cluster-id in my configuration, and that no other cluster keeps"
                                + " its snapshots in the same place."));
    }

    private static Optional<Finding> detectRestoreLockout(Snapshot latest) {
        return latest.login() instanceof SnapshotLogin.Fails fails
                ? Optional.of(LOGIN_FAILS
                        .inCluster(
                                "A restore from the latest snapshot would lock me out: " + fails.describeCause() + ".")
                        .meaning("Keep root's old password for as long as you keep " + latest.fileName() + ".")
                        .curedBy(new Cure.Command("Take a snapshot with the current users:", BotCommand.SAVE_SNAPSHOT)))
                : Optional.empty();
    }
}
