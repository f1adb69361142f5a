package dev.quorate.kubernetes;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides from the pod as it is now whether an action is done already, must not be done, or is to be sent.
record PodActionRunner(RepairAccess access, PodObject pod, Requests requests) {
    private static final Optional<CallOutcome> SEND = Optional.empty();
    private static final Optional<CallOutcome> DONE = Optional.of(new CallOutcome.Done(List.of()));
    private static final String START_OVER = ". Say `abort`, and then ask for the repair again.";
    private static final Set<Class<?>> ON_VOLUME = Set.of(
            Action.SetAside.class,
            Action.PutBack.class,
            Action.CopyData.class,
            Action.CommitLog.class,
            Action.SendSnapshot.class,
            Action.RestoreData.class);
    private static final Set<String> ABOUT_TO_START = Set.of("", "ContainerCreating", "PodInitializing");

    /// `focus` names the plan's helper.
    static CallOutcome run(
            Optional<RepairAccess> access,
            PodReader pods,
            String name,
            Action.OnHost action,
            Optional<HostFocus> focus,
            Requests requests) {
        if (access.isEmpty()) {
            return new CallOutcome.Refused("this member runs in a pod, which only a bot with a configuration changes");
        }
        try {
            return new PodActionRunner(access.get(), pods.read(name, requests), requests).execute(action, focus);
        } catch (KubernetesException e) {
            return toOutcome(e);
        }
    }

    private static CallOutcome toOutcome(KubernetesException failure) {
        if (failure.mayHaveActed()) {
            return new CallOutcome.Unknown(failure.why());
        }
        return failure.kind() == Kind.THROTTLED || failure.kind() == Kind.UNAVAILABLE
                ? new CallOutcome.NotNow(failure.why())
                : new CallOutcome.Refused(failure.why() + ". " + failure.instead());
    }

    private CallOutcome execute(Action.OnHost action, Optional<HostFocus> focus) throws KubernetesException {
        if (action instanceof PodAction change) {
            var settled = judge(change);
            if (settled.isPresent()) {
                return settled.get();
            }
            if (change instanceof PodAction.DiscardSnapshot || change instanceof PodAction.LockVolume) {
                return runScript(change, change.pod().helper());
            }
            if (isLockInTheWay(change)) {
                var unlock = new PodAction.LockVolume(
                        change.pod(), pod.facts().template().dataDirectory(), false);
                var outcome = runScript(unlock, change.pod().helper());
                if (!(outcome instanceof CallOutcome.Done)) {
                    return outcome;
                }
            }
            PodChanger.change(access.writer(), change, pod, requests);
            return DONE.orElseThrow();
        }
        if (focus.isEmpty() || !ON_VOLUME.contains(action.getClass())) {
            return new CallOutcome.Refused("this step is for a host, and " + pod.name() + " is a pod" + START_OVER);
        }
        var helper = focus.get().unit();
        // A script cannot see the processes of another container, so only the pod's status shows that etcd is down.
        return requireHelper(helper)
                .or(() -> action.as(Action.SendSnapshot.class).isPresent() ? SEND : requireStopped())
                .or(() -> action.as(Action.RestoreData.class).flatMap(this::requireToolSucceeded))
                .orElseGet(() -> runScript(action, helper));
    }

    /// An earlier plan may have left the lock. A start that still runs in this pod has lifted it already.
    private boolean isLockInTheWay(PodAction action) {
        var hasHelper = !pod.listAttempts(action.pod().helper()).stream().allMatch(PodRepairFacts.Ephemeral::hasEnded);
        var losesVolume = action.endsPod()
                && pod.facts().claim().filter(PodFacts.Claim::isDeleted).isPresent();
        return action.effects().mayStartEtcd()
                && !losesVolume
                && hasHelper
                && pod.facts().repair().joinContainers().allMatch(PodRepairFacts.Ephemeral::hasEnded);
    }

    private CallOutcome runScript(Action.OnHost action, String helper) {
        var own = pod.listAttempts(helper);
        if (!own.isEmpty() && own.getLast().state() instanceof PodFacts.Waiting) {
            return new CallOutcome.NotNow(
                    "the container " + own.getLast().name() + " of " + pod.name() + " has not started yet");
        }
        var running = pod.findHelper(Optional.of(helper)).orElse(helper);
        return access.scriptsFor(pod)
                .change(access.writer().shell(pod.namespace(), pod.name(), running), action, requests.timeLeft());
    }

    /// Returns the outcome if nothing is to be sent.
    private Optional<CallOutcome> judge(PodAction action) throws KubernetesException {
        var target = action.pod();
        if (!target.name().equals(pod.name()) || !target.namespace().equals(pod.namespace())) {
            return refuse("the plan is for the pod " + target.namespace() + "/" + target.name()
                    + ", and its address now leads to " + pod.namespace() + "/" + pod.name());
        }
        var isHeld = pod.supervisor().fenced();
        var isGone = requireHelper(target.helper()).isPresent();
        return switch (action) {
            case PodAction.AddShellContainer add -> judgeHelper(add);
            case PodAction.HoldPod _ -> requireHelper(target.helper()).or(() -> isHeld ? DONE : SEND);
            case PodAction.StartInPod start -> requireHelper(target.helper()).or(() -> judgeStart(start));
            case PodAction.HoldLostPod hold ->
                pod.uid().equals(hold.podUid()) ? (isHeld ? DONE : SEND) : refuseOtherPod();
            case PodAction.RunRestoreTool run -> requireHelper(target.helper()).or(() -> judgeTool(run));
            case PodAction.DiscardSnapshot discard ->
                requireHelper(target.helper()).or(() -> requireToolIdle(discard.restore()));
            case PodAction.LockVolume lock ->
                requireHelper(target.helper()).or(lock.isLocked() ? this::requireStopped : this::requireHeld);
            case PodAction.RecreatePod _ -> isGone ? DONE : requireHeld();
            case PodAction.ReleasePod _ -> isGone || !isHeld ? DONE : SEND;
            case PodAction.AbandonVolume abandon -> judgeAbandon(abandon);
        };
    }

    private Optional<CallOutcome> judgeHelper(PodAction.AddShellContainer action) {
        var live = pod.facts().liveUid();
        if (action.podUid().isPresent() && !action.podUid().equals(live)) {
            return refuseOtherPod();
        }
        if (live.isEmpty()) {
            return Optional.of(new CallOutcome.NotNow(describePod()));
        }
        return pod.listAttempts(action.pod().helper()).stream().allMatch(PodRepairFacts.Ephemeral::hasEnded)
                ? SEND
                : DONE;
    }

    private Optional<CallOutcome> judgeStart(PodAction.StartInPod action) {
        return pod.listAttempts(action.container()).stream().allMatch(PodRepairFacts.Ephemeral::hasEnded)
                ? requireStopped()
                : DONE;
    }

    /// A tool that has failed is not run again, because it refuses the directory that it has left.
    private Optional<CallOutcome> judgeTool(PodAction.RunRestoreTool action) {
        return pod.facts()
                .repair()
                .find(action.container())
                .flatMap(tool ->
                        tool.hasEnded() ? requireToolSucceeded(action.restore()).or(() -> DONE) : DONE);
    }

    /// The files of a tool that was interrupted can look complete.
    private Optional<CallOutcome> requireToolSucceeded(Action.RestoreData restore) {
        var hasSucceeded = pod.findTool(restore)
                .filter(tool -> tool.state() instanceof PodFacts.Exited exit && exit.code() == 0)
                .isPresent();
        return hasSucceeded
                ? SEND
                : requireToolIdle(restore)
                        .or(() -> refuse(restore.program() + " has not restored the snapshot in " + pod.name()));
    }

    /// A container that cannot start must not block an abort. If it starts later, it finds no snapshot.
    private Optional<CallOutcome> requireToolIdle(Action.RestoreData restore) {
        return pod.findTool(restore)
                .filter(tool -> tool.isRunning()
                        || (tool.state() instanceof PodFacts.Waiting(var reason, _)
                                && ABOUT_TO_START.contains(reason)))
                .map(tool -> new CallOutcome.NotNow(
                        "the container " + tool.name() + " of " + pod.name() + " is still restoring the snapshot"));
    }

    /// The volume is checked at a repetition too, because a deleted claim lasts until its pod is gone.
    private Optional<CallOutcome> judgeAbandon(PodAction.AbandonVolume action) throws KubernetesException {
        if (!pod.uid().equals(action.podUid())) {
            var isClaimKept = requests.find(requests.start("persistentvolumeclaims/" + action.claim()))
                    .map(claim -> claim.path("metadata"))
                    .filter(claim -> action.claimUid().equals(claim.path("uid").asText()))
                    .filter(claim -> !claim.hasNonNull("deletionTimestamp"))
                    .isPresent();
            return isClaimKept ? refuseOtherPod() : DONE;
        }
        var volume = VolumeObject.read(action.volume(), requests);
        if (!volume.isBoundTo(action.claimUid())) {
            return refuse("the volume " + action.volume() + " no longer belongs to the claim " + action.claim());
        }
        return volume.findLoss()
                .map(why -> new CallOutcome.Refused(why + ". Keep it with `"
                        + pod.facts().set().kubectl(PodFacts.retainCommand(action.volume())) + "`."));
    }

    private Optional<CallOutcome> requireHelper(String helper) {
        return pod.facts().liveUid().isPresent() && pod.hasContainer(helper) ? SEND : refuseOtherPod();
    }

    private Optional<CallOutcome> requireHeld() {
        return pod.supervisor().fenced() ? SEND : refuse(pod.name() + " is not held, so etcd may be running in it");
    }

    private Optional<CallOutcome> requireStopped() {
        var isJoining = !pod.facts().repair().joinContainers().allMatch(PodRepairFacts.Ephemeral::hasEnded);
        return requireHeld()
                .or(() -> isJoining ? refuse(describePod()) : SEND)
                .or(() -> pod.supervisor().stopped()
                        ? SEND
                        : Optional.of(new CallOutcome.NotNow(
                                "kubelet has not confirmed yet that etcd in " + pod.name() + " is stopped")));
    }

    private Optional<CallOutcome> refuseOtherPod() {
        return refuse(
                pod.facts().liveUid().isPresent()
                        ? pod.name() + " is not the pod that this plan has checked"
                        : describePod());
    }

    private String describePod() {
        return pod.name() + " " + pod.supervisor().describeState();
    }

    private static Optional<CallOutcome> refuse(String why) {
        return Optional.of(new CallOutcome.Refused(why + START_OVER));
    }
}
