package dev.quorate.core.notice;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import java.util.Optional;

/// Says in the past tense what the action of a step has done.
final class StepResultText {
    private StepResultText() {}

    /// Returns a sentence without its full stop; empty for a step that only reads.
    static Optional<String> of(Action action, Plan plan) {
        return switch (action) {
            case Action.Look _ -> Optional.empty();
            case Action.OnCluster call -> Optional.of(describeCall(call, plan));
            case Action.OnHost work -> Optional.of(describeWork(work) + " on " + work.host());
        };
    }

    private static String describeCall(Action.OnCluster call, Plan plan) {
        return switch (call) {
            case Action.SaveSnapshot save ->
                "Saved a snapshot from " + save.endpoint().brief();
            case Action.MoveLeader move -> "Moved leadership away from " + nameOf(move.from(), plan);
            case Action.RemoveMember(var member) -> "Removed " + nameOf(member, plan) + " from the cluster";
            case Action.AddLearner(var url) -> "Added " + url.host() + " to the cluster as a learner";
            case Action.AddVoter(var url) -> "Added " + url.host() + " to the cluster as a voting member";
            case Action.Promote(var url) -> "Promoted " + plan.start().nameOf(url) + " from learner to voting member";
            case Action.RemoveAdded(var url) -> "Removed the new member " + url.host() + " from the cluster";
            case Action.UpdatePeerUrl update -> "Changed a member's peer URL to " + update.peerUrl();
            case Action.DisarmCorrupt _ -> "Disarmed the CORRUPT alarm";
            case Action.DisarmNoSpace _ -> "Disarmed the NOSPACE alarm";
            case Action.DisarmAlarms _ -> "Disarmed the alarms";
            case Action.Compact compact -> "Compacted the history up to revision " + compact.revision();
            case Action.RestoreKeys _ -> "Restored the absent keys that were safe to write";
            case Action.RevertKeys _ -> "Reverted the keys that were safe to change";
            case Action.UndoRevertedKeys _ -> "Put back the replaced keys that were safe to change";
            case Action.RemoveRestoredKeys _ -> "Deleted the restored keys that were safe to delete";
            case Action.Defragment one -> "Defragmented " + nameOf(one.member(), plan);
        };
    }

    private static String nameOf(MemberId member, Plan plan) {
        return DriftText.nameOfMember(plan, plan.fingerprint(), member.hex());
    }

    private static String describeWork(Action.OnHost work) {
        return switch (work) {
            case PodAction.AddShellContainer _ -> "Added a helper container";
            case PodAction.HoldPod _ -> "Stopped etcd and set the hold";
            case PodAction.HoldLostPod _ -> "Set the hold";
            case PodAction.RunRestoreTool run -> "Ran " + run.restore().program() + " in a temporary container";
            case PodAction.LockVolume lock -> lock.isLocked() ? "Locked the start of etcd" : "Lifted the start lock";
            case PodAction.DiscardSnapshot _ -> "Deleted the uploaded snapshot";
            case PodAction.StartInPod _ -> "Started etcd in a temporary container";
            case PodAction.RecreatePod _, PodAction.ReleasePod _ ->
                "Ended the hold with a new pod, and started etcd as usual";
            case PodAction.AbandonVolume abandon -> "Gave up the volume " + abandon.volume();
            case Action.Fence fence -> "Stopped and masked " + fence.unit();
            case Action.StopMember stop -> "Stopped and masked " + stop.unit();
            case Action.UnmaskAndStart start -> "Unmasked and started " + start.unit();
            case Action.UnmaskAndReload unmask -> "Unmasked " + unmask.unit();
            case Action.Start start -> "Started " + start.unit();
            case Action.StartAlone _ -> "Started etcd as the only member";
            case Action.StartDependents _ -> "Started the units that depend on etcd";
            case Action.Disable disable -> "Disabled " + disable.unit();
            case Action.Enable enable -> "Enabled " + enable.unit();
            case Action.LockStart _ -> "Locked the start of etcd";
            case Action.Reload _ -> "Reloaded systemd";
            case Action.SetAside aside -> "Moved aside the data in " + aside.dataDirectory();
            case Action.PutBack back -> "Moved the old data back into " + back.dataDirectory();
            case Action.CopyData copy -> "Backed up " + copy.dataDirectory();
            case Action.BackUpData _ -> "Backed up the v2 data";
            case Action.CommitLog _ -> "Marked the last entries of the write-ahead log as committed";
            case Action.Mount mount -> "Mounted " + mount.directory();
            case Action.ChangeOwner change -> "Changed the owner of " + change.dataDirectory();
            case Action.WriteDropIn _ -> "Wrote a systemd drop-in";
            case Action.RemoveDropIn _ -> "Removed the systemd drop-in";
            case Action.WriteSettings _ -> "Wrote a settings file";
            case Action.RemoveSettings _ -> "Removed the settings file";
            case Action.MoveManifest move -> "Moved etcd's manifest to " + move.to();
            case Action.RenewWithKubeadm _, Action.RenewWithCommand _ -> "Created new certificates";
            case Action.DiscardCertificates _ -> "Deleted the new certificates";
            case Action.InstallCertificates _ -> "Installed the new certificates";
            case Action.RestoreCertificates _ -> "Put back the old certificates";
            case Action.SendSnapshot send -> "Copied the snapshot into " + send.dataDirectory();
            case Action.RestoreData restore -> "Restored the data into " + restore.dataDirectory();
        };
    }
}
