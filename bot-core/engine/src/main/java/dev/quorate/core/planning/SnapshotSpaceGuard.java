package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Need;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.runner.TransferProgress;
import dev.quorate.core.text.Amounts;
import java.util.Optional;

/// Checks, before anybody approves a plan, that the bot's own disk has space for the plan's first snapshot.
/// Only a `request` makes room.
record SnapshotSpaceGuard(Disk disk, Optional<ObservedRequest> request) {

    /// Returns the plan, or a refusal if the snapshot would leave the audit record less than half the space that a
    /// run needs to start.
    Planned requireSpace(Plan plan, ClusterState seen) {
        return plan.steps().stream().anyMatch(SnapshotSpaceGuard::savesSnapshot)
                ? requireBytes(plan, TransferProgress.databaseBytes(seen))
                : plan;
    }

    private Planned requireBytes(Plan plan, long bytes) {
        try {
            request.ifPresent(asked -> asked.makeRoom(countMissing(disk.space(), bytes)));
            var space = disk.space();
            if (countMissing(space, bytes) <= 0) {
                return plan;
            }
            return plan.makesItAnew() || plan.remarks().has(Remark.Kind.SAVES_FIRST)
                    ? withoutSnapshot(plan)
                    : refuseForSpace(plan, space, bytes);
        } catch (AuditRecord.StoreException _) {
            // The check before the run itself reports this failure.
            return plan;
        }
    }

    private static long countMissing(Disk.Space space, long bytes) {
        return bytes + space.neededBytes() / 2 - space.freeBytes();
    }

    /// A restore moves the present data aside on every host, so its snapshot is not the only way back. A restart
    /// leaves the data in place.
    private static Plan withoutSnapshot(Plan plan) {
        var none = Remark.warning(
                "This plan saves no snapshot of the current data, because my own disk has no room for one.");
        return plan.withRemarks(new Remarks(plan.remarks().all().stream()
                        .map(remark -> remark.kind() == Remark.Kind.SAVES_FIRST ? none : remark)
                        .toList()))
                .withSteps(plan.steps().stream()
                        .filter(step -> !savesSnapshot(step))
                        .toList());
    }

    private static boolean savesSnapshot(Step step) {
        return step.effects().needs().contains(new Need.OwnDisk());
    }

    private static Refusal refuseForSpace(Plan plan, Disk.Space space, long bytes) {
        return new Refusal(
                RefusalCode.BOT_DISK_FULL,
                "I did not plan to " + plan.title() + ".",
                "The plan begins with a snapshot of " + Amounts.bytes(bytes) + " on my own disk, and only "
                        + space.describeFree() + ". The audit record needs " + Amounts.bytes(space.neededBytes() / 2)
                        + " of that space.",
                "Make room there, for instance by moving old snapshots to another disk, then ask again.");
    }
}
