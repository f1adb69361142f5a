package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Applies the bot's actions to one replica. Each is safe to repeat, and only asks: kubelet and the controller act
/// later.
record SimulatedPodActions(SimulatedPodController set, SimulatedReplica replica, Instant now) {

    static final String API_AWAY = "the API server does not answer";

    private static final String FORBIDDEN = "the bot's Role does not allow it";
    private static final String DENIED = "an admission policy denies it";
    private static final CallOutcome DONE = new CallOutcome.Done(List.of());

    CallOutcome act(Action.OnHost action) {
        if (!set.hasRepairRole) {
            return refuse(FORBIDDEN);
        }
        if (action instanceof PodAction change) {
            return set.admitsChanges
                            || change instanceof PodAction.DiscardSnapshot
                            || change instanceof PodAction.LockVolume
                    ? change(change)
                    : refuse(DENIED);
        }
        return inHelper(replica.pod.filter(pod -> pod.deleted.isEmpty()), pod -> changeData(pod, action));
    }

    /// A pod that has taken the place of the plan's own has no helper.
    private CallOutcome inHelper(Optional<SimulatedPod> pod, Function<SimulatedPod, CallOutcome> script) {
        if (pod.filter(one -> !one.ephemerals.isEmpty()).isEmpty()) {
            return refuseOtherPod();
        }
        if (pod.orElseThrow().ephemerals.getLast().run.isEmpty()
                && !pod.orElseThrow().hasRunningHelper()
                && replica.nodeLost.isEmpty()) {
            return new CallOutcome.NotNow("the helper of " + replica.name() + " has not started yet");
        }
        return new SimulatedPodView(set, replica).isVolumeInReach()
                ? script.apply(pod.orElseThrow())
                : refuse("no helper runs in it");
    }

    private CallOutcome changeData(SimulatedPod pod, Action.OnHost action) {
        Supplier<CallOutcome> asOnHost = () -> new SimulatedSystemd(set.world, now).act(replica.host, action);
        return switch (action) {
            case Action.SendSnapshot _ -> asOnHost.get();
            case Action.SetAside _, Action.PutBack _, Action.CommitLog _ -> whenStopped(pod, asOnHost);
            case Action.CopyData copy ->
                whenStopped(pod, () -> {
                    var outcome = asOnHost.get();
                    replica.copyDamage(copy.suffix());
                    return outcome;
                });
            case Action.RestoreData restore -> whenStopped(pod, () -> moveIntoPlace(restore));
            default -> refuse("this step is for a host");
        };
    }

    private CallOutcome whenStopped(SimulatedPod pod, Supplier<CallOutcome> change) {
        if (pod.held.isEmpty()) {
            return refuse("it is not held");
        }
        if (pod.ephemerals.stream()
                .anyMatch(one -> one.origin instanceof PodAction.StartInPod
                        && !one.toFacts().hasEnded())) {
            return refuse("etcd runs in a temporary container");
        }
        return pod.isHoldSeen
                ? change.get()
                : new CallOutcome.NotNow(
                        "kubelet has not confirmed yet that etcd in " + replica.name() + " is stopped");
    }

    private CallOutcome moveIntoPlace(Action.RestoreData restore) {
        var restored = Optional.ofNullable(replica.restored.get(restore.stagingDirectory()));
        if (restored.isEmpty()) {
            return refuse(restore.program() + " has restored nothing");
        }
        if (replica.host.data.isPresent() && !replica.host.data.equals(restored)) {
            return refuse("its volume has a member directory");
        }
        replica.host.data = restored;
        return DONE;
    }

    private CallOutcome discard(Action.RestoreData restore) {
        replica.restored.remove(restore.stagingDirectory());
        replica.host.dataDirEntries.remove(restore.snapshotName());
        return DONE;
    }

    /// Empty for a probe that a script on the volume answers.
    Optional<Probe.Result> probe(Probe probe) {
        if (set.isApiAway) {
            return Optional.of(new Probe.Result.Unreached(API_AWAY));
        }
        return switch (probe) {
            case Probe.PodRights _ -> require(set.hasRepairRole, FORBIDDEN);
            case Probe.Admission _ -> require(set.admitsChanges, DENIED);
            case Probe.RetainedVolume _ -> require(set.retainsVolumes, "its reclaim policy is Delete");
            case Probe.Space _, Probe.MovableData _
            when new SimulatedPodView(set, replica).isVolumeRead(false) -> Optional.empty();
            default -> Optional.of(new Probe.Result.Untried("no helper runs in the pod"));
        };
    }

    private static Optional<Probe.Result> require(boolean isMet, String why) {
        return Optional.of(isMet ? new Probe.Result.Met() : new Probe.Result.Unmet(why));
    }

    private CallOutcome change(PodAction action) {
        var marked = replica.pod.filter(pod -> pod.find(action.pod().helper()).isPresent());
        var live = marked.filter(pod -> pod.deleted.isEmpty());
        return switch (action) {
            case PodAction.AddShellContainer add -> addHelper(add);
            case PodAction.HoldLostPod(_, var uid) ->
                replica.pod.filter(pod -> pod.uid.equals(uid)).map(this::hold).orElseGet(this::refuseOtherPod);
            case PodAction.RunRestoreTool run ->
                live.map(pod -> add(pod, run.container(), run)).orElseGet(this::refuseOtherPod);
            case PodAction.DiscardSnapshot(_, var restore) -> inHelper(live, _ -> discard(restore));
            case PodAction.LockVolume lock ->
                inHelper(
                        live,
                        pod -> lock.isLocked()
                                ? whenStopped(pod, () -> setLock(true))
                                : pod.held.isPresent() ? setLock(false) : refuse("it is not held"));
            case PodAction.HoldPod _ -> live.map(this::hold).orElseGet(this::refuseOtherPod);
            case PodAction.StartInPod start ->
                live.map(pod -> start(pod, start)).orElseGet(this::refuseOtherPod);
            case PodAction.RecreatePod _
            when live.filter(pod -> pod.held.isEmpty()).isPresent() -> refuse("it is not held");
            case PodAction.RecreatePod _ -> {
                live.filter(SimulatedPod::hasRunningHelper).ifPresent(_ -> setLock(false));
                marked.ifPresent(pod -> pod.delete(now));
                yield DONE;
            }
            case PodAction.ReleasePod _ -> {
                live.filter(pod -> pod.held.isPresent() && pod.hasRunningHelper())
                        .ifPresent(_ -> setLock(false));
                marked.filter(pod -> pod.held.isPresent()).ifPresent(pod -> pod.delete(now));
                yield DONE;
            }
            case PodAction.AbandonVolume abandon -> abandon(abandon);
        };
    }

    private CallOutcome addHelper(PodAction.AddShellContainer add) {
        var pod = replica.pod
                .filter(one -> one.deleted.isEmpty() && add.podUid().stream().allMatch(one.uid::equals))
                .orElse(null);
        return pod == null
                ? refuseOtherPod()
                : nameNextAttempt(pod, add.pod().helper())
                        .map(name -> add(pod, name, add))
                        .orElse(DONE);
    }

    private CallOutcome hold(SimulatedPod pod) {
        pod.held = pod.held.or(() -> Optional.of(now));
        return DONE;
    }

    private CallOutcome setLock(boolean isLocked) {
        if (isLocked) {
            replica.host.dataDirEntries.add(HostView.DataDirectory.START_LOCK);
        } else {
            replica.host.dataDirEntries.remove(HostView.DataDirectory.START_LOCK);
        }
        return DONE;
    }

    private CallOutcome start(SimulatedPod pod, PodAction.StartInPod start) {
        return nameNextAttempt(pod, start.container())
                .map(name -> whenStopped(pod, () -> {
                    setLock(false);
                    return add(pod, name, start);
                }))
                .orElse(DONE);
    }

    /// Empty while an earlier one has not ended.
    private static Optional<String> nameNextAttempt(SimulatedPod pod, String container) {
        var earlier = pod.ephemerals.stream()
                .filter(one -> one.name.startsWith(container))
                .toList();
        return earlier.stream().allMatch(one -> one.toFacts().hasEnded())
                ? Optional.of(container + (earlier.isEmpty() ? "" : "-" + (earlier.size() + 1)))
                : Optional.empty();
    }

    private CallOutcome add(SimulatedPod pod, String container, PodAction origin) {
        var due = now.plus(SimulatedKubelet.REACTION);
        var isSetUp = !pod.runs.isEmpty() || due.isAfter(pod.nextStart);
        if (pod.find(container).isEmpty()) {
            pod.ephemerals.add(new SimulatedPod.Ephemeral(container, isSetUp ? due : pod.nextStart, origin));
        }
        return DONE;
    }

    private CallOutcome abandon(PodAction.AbandonVolume abandon) {
        if (!replica.claimUid().equals(abandon.claimUid())) {
            return DONE;
        }
        if (!set.retainsVolumes) {
            return refuse("the reclaim policy of " + abandon.volume() + " is Delete");
        }
        replica.isClaimDeleted = true;
        if (replica.pod.filter(pod -> pod.uid.equals(abandon.podUid())).isPresent()) {
            replica.removePod(now);
        }
        return DONE;
    }

    private CallOutcome refuseOtherPod() {
        return refuse("it is not the pod that the plan has checked");
    }

    private CallOutcome refuse(String why) {
        return new CallOutcome.Refused("I did not change " + replica.name() + ", because " + why + ".");
    }
}
