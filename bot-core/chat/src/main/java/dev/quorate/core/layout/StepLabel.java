package dev.quorate.core.layout;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.VolumeCheck;
import java.util.Optional;

/// A step in two or three words, and the part that it plays in its plan. Both follow from the action and its check,
/// so they are neither stored nor hashed.
///
/// - `host`: where the step works, if the words do not say it
record StepLabel(String words, StepRole part, Optional<String> host) {
    /// The first six give a phase its name. The others belong to the phase around them.
    enum StepRole {
        BACK_UP,
        TAKE_OUT,
        JOIN,
        ALONE,
        RESTORE,
        RENEW,
        HAND_OVER,
        REPAIR,
        COMPACT,
        DEFRAGMENT,
        DISARM,
        STOP,
        PREPARE,
        START,
        TIDY,
        LOOK;

        boolean determinesPhase() {
            return compareTo(RENEW) <= 0;
        }
    }

    private static final String REMOVE_SETTINGS_TEXT = "Remove the settings";

    static StepLabel of(Plan plan, int number) {
        var step = plan.step(number);
        return switch (step.action()) {
            case Action.Look _ -> labelReadOnlyStep(plan, number);
            case Action.SaveSnapshot _ -> withoutHost("Snapshot from " + step.target(), StepRole.BACK_UP);
            case Action.MoveLeader move
            when PlanPhase.hasRollingRestart(plan) && !wasInitialLeader(plan, move.from()) ->
                withoutHost("Move leadership if it is the leader", StepRole.HAND_OVER);
            case Action.MoveLeader move ->
                withoutHost("Make " + hostOfMember(plan, move.to()) + " leader", StepRole.HAND_OVER);
            case Action.RemoveMember(var member) ->
                onHost(hostOfMember(plan, member), "Remove the member", StepRole.TAKE_OUT);
            case Action.AddLearner(var url) -> onHost(url.host(), "Add a learner", StepRole.JOIN);
            case Action.AddVoter(var url) -> onHost(url.host(), "Add a voter", StepRole.JOIN);
            case Action.Promote(var url) -> onHost(plan.start().nameOf(url).value(), "Promote", StepRole.JOIN);
            case Action.RemoveAdded(var url) -> onHost(url.host(), "Remove the new member", StepRole.TAKE_OUT);
            case Action.UpdatePeerUrl update -> onHost(update.peerUrl().host(), "Set its peer URL", StepRole.TIDY);
            case Action.DisarmCorrupt _ -> withoutHost("Clear the alarm CORRUPT", StepRole.TIDY);
            case Action.DisarmAlarms _ -> withoutHost("Clear the alarms", StepRole.TIDY);
            case Action.DisarmNoSpace _ -> withoutHost("Clear the alarm NOSPACE", StepRole.DISARM);
            case Action.OnKeys _ -> withoutHost(step.title(), StepRole.REPAIR);
            case Action.Compact _ -> withoutHost("Compact " + step.target(), StepRole.COMPACT);
            case Action.Defragment one ->
                withoutHost("Defragment " + hostOfMember(plan, one.member()), StepRole.DEFRAGMENT);
            case Action.Fence on -> onHost(on, "Stop " + programName(on.unit()), StepRole.STOP);
            case Action.StopMember on -> onHost(on, "Stop " + programName(on.unit()), StepRole.STOP);
            case PodAction.AddShellContainer on -> onHost(on, "Add a helper container", StepRole.STOP);
            case PodAction.HoldPod on -> onHost(on, "Hold the pod", StepRole.STOP);
            case PodAction.AbandonVolume on -> onHost(on, "Delete its claim and its pod", StepRole.STOP);
            case PodAction.HoldLostPod on -> onHost(on, "Hold the pod", StepRole.STOP);
            case PodAction.RunRestoreTool on -> onHost(on, "Run " + on.restore().program(), StepRole.RESTORE);
            case PodAction.LockVolume on ->
                onHost(on, on.isLocked() ? "Lock the volume" : "Unlock the volume", StepRole.STOP);
            case PodAction.DiscardSnapshot on -> onHost(on, "Delete the uploaded snapshot", StepRole.TIDY);
            case PodAction.StartInPod on
            when on.forcesNewCluster() -> onHost(on, "Start as the only member", StepRole.ALONE);
            case PodAction.StartInPod on -> onHost(on, "Start", StepRole.START);
            case PodAction.RecreatePod on -> onHost(on, "Recreate the pod", StepRole.START);
            case PodAction.ReleasePod on -> onHost(on, "Recreate the pod", StepRole.START);
            case Action.Disable on -> onHost(on, "Disable at boot", StepRole.STOP);
            case Action.LockStart on -> onHost(on, "Lock its start", StepRole.STOP);
            case Action.SetAside on -> onHost(on, "Move its data aside", StepRole.STOP);
            case Action.MoveManifest on -> onHost(on, "Move a manifest", StepRole.STOP);
            case Action.CopyData on -> onHost(on, "Copy its data", StepRole.BACK_UP);
            case Action.BackUpData on -> onHost(on, "Back up its v2 data", StepRole.BACK_UP);
            case Action.Mount on -> onHost(on, "Mount " + on.directory(), StepRole.REPAIR);
            case Action.ChangeOwner on -> onHost(on, "Make " + on.owner() + " the owner of its data", StepRole.REPAIR);
            case Action.RenewWithKubeadm on -> onHost(on, "Run kubeadm", StepRole.RENEW);
            case Action.RenewWithCommand on -> onHost(on, "Run the command", StepRole.RENEW);
            case Action.DiscardCertificates on -> onHost(on, "Remove the new files", StepRole.RENEW);
            case Action.InstallCertificates on -> onHost(on, "Install the new files", StepRole.RENEW);
            case Action.RestoreCertificates on -> onHost(on, "Put the old files back", StepRole.RENEW);
            case Action.PutBack on -> onHost(on, "Put its data back", StepRole.PREPARE);
            case Action.WriteDropIn on -> onHost(on, "Write its settings", StepRole.PREPARE);
            case Action.WriteSettings on -> onHost(on, "Write its settings", StepRole.PREPARE);
            case Action.UnmaskAndReload on -> onHost(on, "Unmask", StepRole.PREPARE);
            case Action.Enable on -> onHost(on, "Enable at boot", StepRole.PREPARE);
            case Action.Start on -> onHost(on, "Start", StepRole.START);
            case Action.UnmaskAndStart on -> onHost(on, "Start", StepRole.START);
            case Action.StartDependents on ->
                onHost(
                        on,
                        on.units().isEmpty() ? "Leave dependent units stopped" : "Start dependent units",
                        StepRole.TIDY);
            case Action.CommitLog on -> onHost(on, "Commit its write-ahead log", StepRole.ALONE);
            case Action.StartAlone on -> onHost(on, "Start as the only member", StepRole.ALONE);
            case Action.SendSnapshot on -> onHost(on, "Upload the snapshot", StepRole.RESTORE);
            case Action.RestoreData on ->
                onHost(
                        on,
                        on.fromAside().isPresent() ? "Restore its database" : "Restore the snapshot",
                        StepRole.RESTORE);
            case Action.RemoveDropIn on -> onHost(on, REMOVE_SETTINGS_TEXT, StepRole.TIDY);
            case Action.RemoveSettings on -> onHost(on, REMOVE_SETTINGS_TEXT, StepRole.TIDY);
            case Action.Reload on ->
                onHost(on, endsSettingsRemoval(plan, number) ? REMOVE_SETTINGS_TEXT : "Reload systemd", StepRole.TIDY);
        };
    }

    /// A read-only step is named after its check. One that is not listed here keeps its title.
    private static StepLabel labelReadOnlyStep(Plan plan, int number) {
        var step = plan.step(number);
        return switch (step.after()) {
            case ClusterCheck.CaughtUp _, RestartCheck.Steady _ -> withoutHost("Catch up", StepRole.LOOK);
            case ClusterCheck.AllHealthy _, RecoveryCheck.AllBack _ -> withoutHost("Check health", StepRole.LOOK);
            case ClusterCheck.StandsAlone _ -> withoutHost("Check that it is alone", StepRole.LOOK);
            case DataCheck.WritesAlone _, SpaceCheck.TakesWrites _ -> withoutHost("Test a write", StepRole.LOOK);
            case DataCheck.SameData _ -> withoutHost("Compare all members' data", StepRole.LOOK);
            case DataCheck.Covered(var host) -> onHost(host.value(), "Compare its data", StepRole.LOOK);
            case CureCheck.NeverJoined check -> onHost(check.host().value(), "Check its data", StepRole.LOOK);
            case VolumeCheck.EnoughSpace _ -> withoutHost("Check the free space", StepRole.LOOK);
            case VolumeCheck.UsableSource check -> onHost(check.host().value(), "Read its volume", StepRole.LOOK);
            case VolumeCheck.NothingNewer _ -> withoutHost("Look for newer data", StepRole.LOOK);
            case PodCheck.HasNewVolume(var pod, _) ->
                onHost(pod.host().value(), "Wait for a new volume", StepRole.LOOK);
            case HostCheck.RestartsFromLog check ->
                onHost(check.host().value(), "Check the next restart", StepRole.LOOK);
            case CertificateCheck.NewFilesFit check ->
                onHost(check.host().value(), "Check the new files", StepRole.RENEW);
            case CertificateCheck.ReplacedFit check -> onHost(check.host().value(), "Check its files", StepRole.RENEW);
            case CertificateCheck.Served check ->
                onHost(
                        check.host().value(),
                        "Test new connections",
                        endsRenewal(plan, number, check) ? StepRole.RENEW : StepRole.LOOK);
            default -> withoutHost(step.title(), StepRole.LOOK);
        };
    }

    private static boolean wasInitialLeader(Plan plan, MemberId member) {
        return new FingerprintReader(plan.fingerprint()).leader().equals(Optional.of(member));
    }

    private static boolean endsRenewal(Plan plan, int number, CertificateCheck.Served check) {
        var before = of(plan, number - 1);
        return before.part() == StepRole.RENEW
                && before.host().equals(Optional.of(check.host().value()));
    }

    private static boolean endsSettingsRemoval(Plan plan, int number) {
        return number > 1 && of(plan, number - 1).words().equals(REMOVE_SETTINGS_TEXT);
    }

    /// Stopping kubelet hits more than etcd, so it must not be called etcd.
    private static String programName(String unit) {
        return Container.isKubelet(unit) ? "kubelet and etcd" : "etcd";
    }

    private static String hostOfMember(Plan plan, MemberId member) {
        return plan.start().seats().stream()
                .filter(seat -> seat.id().equals(member))
                .map(seat -> seat.address().value())
                .findFirst()
                .orElse(member.hex());
    }

    private static StepLabel withoutHost(String words, StepRole stepRole) {
        return new StepLabel(words, stepRole, Optional.empty());
    }

    private static StepLabel onHost(Action.OnHost action, String words, StepRole stepRole) {
        return onHost(action.host().value(), words, stepRole);
    }

    private static StepLabel onHost(String host, String words, StepRole stepRole) {
        return new StepLabel(words, stepRole, Optional.of(host));
    }
}
