package dev.quorate.core.layout;

import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.SpaceCheck;
import java.util.Optional;

/// A step in two or three words, and the part that it plays in its plan. Both follow from the action and its check,
/// so they are neither stored nor hashed.
///
/// - `host`: where the step works, if the words do not say it
record StepLabel(String words, Part part, Optional<String> host) {
    /// The first six give a phase its name. The others belong to the phase around them.
    enum Part {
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

        boolean namesPhase() {
            return compareTo(RENEW) <= 0;
        }
    }

    private static final String REMOVE_SETTINGS = "Remove the settings";

    static StepLabel of(Plan plan, int number) {
        var step = plan.step(number);
        return switch (step.action()) {
            case Action.Look _ -> look(plan, number);
            case Action.SaveSnapshot save ->
                anywhere("Snapshot from " + save.endpoint().host(), Part.BACK_UP);
            case Action.MoveLeader move
            when Phase.restarts(plan) && !ledAtFirst(plan, move.from()) ->
                anywhere("Hand over if it leads", Part.HAND_OVER);
            case Action.MoveLeader move -> anywhere("Make " + where(plan, move.to()) + " leader", Part.HAND_OVER);
            case Action.RemoveMember(var member) -> at(where(plan, member), "Remove the member", Part.TAKE_OUT);
            case Action.AddLearner(var url) -> at(url.host(), "Add a learner", Part.JOIN);
            case Action.AddVoter(var url) -> at(url.host(), "Add a voter", Part.JOIN);
            case Action.Promote(var url) -> at(url.host(), "Promote", Part.JOIN);
            case Action.RemoveAdded(var url) -> at(url.host(), "Remove the new member", Part.TAKE_OUT);
            case Action.UpdatePeerUrl update -> at(update.peerUrl().host(), "Set its peer URL", Part.TIDY);
            case Action.DisarmCorrupt _ -> anywhere("Clear the alarm CORRUPT", Part.TIDY);
            case Action.DisarmAlarms _ -> anywhere("Clear the alarms", Part.TIDY);
            case Action.DisarmNoSpace _ -> anywhere("Clear the alarm NOSPACE", Part.DISARM);
            case Action.Compact compact ->
                anywhere("Compact " + compact.endpoint().host(), Part.COMPACT);
            case Action.Defragment one -> anywhere("Defragment " + where(plan, one.member()), Part.DEFRAGMENT);
            case Action.Fence on -> at(on, "Stop " + program(on.unit()), Part.STOP);
            case Action.StopMember on
            when step.before() instanceof RestartCheck.ComesBack ->
                at(on, "Stop " + program(on.unit()) + " if it will come back", Part.STOP);
            case Action.StopMember on -> at(on, "Stop " + program(on.unit()), Part.STOP);
            case Action.Disable on -> at(on, "Disable at boot", Part.STOP);
            case Action.SetAside on -> at(on, "Move its data aside", Part.STOP);
            case Action.MoveManifest on -> at(on, "Move a manifest", Part.STOP);
            case Action.CopyData on -> at(on, "Copy its data", Part.BACK_UP);
            case Action.BackUpData on -> at(on, "Back up its v2 data", Part.BACK_UP);
            case Action.Mount on -> at(on, "Mount " + on.directory(), Part.REPAIR);
            case Action.ChangeOwner on -> at(on, "Give its data to " + on.owner(), Part.REPAIR);
            case Action.RenewWithKubeadm on -> at(on, "Run kubeadm", Part.RENEW);
            case Action.RenewWithCommand on -> at(on, "Run the command", Part.RENEW);
            case Action.DiscardCertificates on -> at(on, "Remove the new files", Part.RENEW);
            case Action.InstallCertificates on -> at(on, "Put them in place", Part.RENEW);
            case Action.RestoreCertificates on -> at(on, "Put the old files back", Part.RENEW);
            case Action.PutBack on -> at(on, "Put its data back", Part.PREPARE);
            case Action.WriteDropIn on -> at(on, "Write its settings", Part.PREPARE);
            case Action.WriteSettings on -> at(on, "Write its settings", Part.PREPARE);
            case Action.UnmaskAndReload on -> at(on, "Unmask", Part.PREPARE);
            case Action.Enable on -> at(on, "Enable at boot", Part.PREPARE);
            case Action.Start on -> at(on, "Start", Part.START);
            case Action.UnmaskAndStart on -> at(on, "Start", Part.START);
            case Action.StartDependents on ->
                at(on, on.units().isEmpty() ? "Leave dependent units stopped" : "Start dependent units", Part.TIDY);
            case Action.CommitLog on -> at(on, "Commit its whole log", Part.ALONE);
            case Action.StartAlone on -> at(on, "Start as the only member", Part.ALONE);
            case Action.SendSnapshot on -> at(on, "Upload the snapshot", Part.RESTORE);
            case Action.RestoreData on ->
                at(on, on.fromAside().isPresent() ? "Restore its database" : "Restore it", Part.RESTORE);
            case Action.RemoveDropIn on -> at(on, REMOVE_SETTINGS, Part.TIDY);
            case Action.RemoveSettings on -> at(on, REMOVE_SETTINGS, Part.TIDY);
            case Action.Reload on -> at(on, endsRemoval(plan, number) ? REMOVE_SETTINGS : "Reload systemd", Part.TIDY);
        };
    }

    /// A read-only step is named after its check. One that is not listed here keeps its title.
    private static StepLabel look(Plan plan, int number) {
        var step = plan.step(number);
        return switch (step.after()) {
            case ClusterCheck.CaughtUp _, RestartCheck.Steady _ -> anywhere("Catch up", Part.LOOK);
            case ClusterCheck.AllHealthy _, RecoveryCheck.AllBack _ -> anywhere("Check health", Part.LOOK);
            case ClusterCheck.StandsAlone _ -> anywhere("Check that it is alone", Part.LOOK);
            case DataCheck.WritesAlone _, SpaceCheck.TakesWrites _ -> anywhere("Try a write", Part.LOOK);
            case DataCheck.SameData _ -> anywhere("Compare all members' data", Part.LOOK);
            case HostCheck.RestartsFromLog check -> at(check.host().value(), "Check the next restart", Part.LOOK);
            case CertificateCheck.NewFilesFit check -> at(check.host().value(), "Check the new files", Part.RENEW);
            case CertificateCheck.ReplacedFit check -> at(check.host().value(), "Check its files", Part.RENEW);
            case CertificateCheck.Served check ->
                at(
                        check.host().value(),
                        "Try new connections",
                        endsRenewal(plan, number, check) ? Part.RENEW : Part.LOOK);
            default -> anywhere(step.title(), Part.LOOK);
        };
    }

    private static boolean ledAtFirst(Plan plan, MemberId member) {
        return member.hex().equals(plan.fingerprint().facts().get("leader"));
    }

    private static boolean endsRenewal(Plan plan, int number, CertificateCheck.Served check) {
        var before = of(plan, number - 1);
        return before.part() == Part.RENEW
                && before.host().equals(Optional.of(check.host().value()));
    }

    private static boolean endsRemoval(Plan plan, int number) {
        return number > 1
                && !plan.step(number).pointOfNoReturn()
                && of(plan, number - 1).words().equals(REMOVE_SETTINGS);
    }

    /// Stopping kubelet hits more than etcd, so it must not be called etcd.
    private static String program(String unit) {
        return Container.isKubelet(unit) ? "kubelet and etcd" : "etcd";
    }

    private static String where(Plan plan, MemberId member) {
        return plan.start().seats().stream()
                .filter(seat -> seat.id().equals(member))
                .map(seat -> seat.peerUrl().host())
                .findFirst()
                .orElse(member.hex());
    }

    private static StepLabel anywhere(String words, Part part) {
        return new StepLabel(words, part, Optional.empty());
    }

    private static StepLabel at(Action.OnHost action, String words, Part part) {
        return at(action.host().value(), words, part);
    }

    private static StepLabel at(String host, String words, Part part) {
        return new StepLabel(words, part, Optional.of(host));
    }
}
