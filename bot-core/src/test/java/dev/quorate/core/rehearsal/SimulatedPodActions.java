package dev.quorate.core.rehearsal;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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
            return set.admitsChanges ? change(change) : refuse(DENIED);
        }
        if (!(action instanceof Action.SetAside)) {
            return refuse("this member runs in a pod");
        }
        return new SimulatedPodView(set, replica).isVolumeInReach()
                ? new SimulatedSystemd(set.world, now).act(replica.host, action)
                : refuse("no helper runs in it");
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
            when new SimulatedPodView(set, replica).isVolumeInReach() -> Optional.empty();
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
            case PodAction.HoldLostPod _, PodAction.RunRestoreTool _, PodAction.DiscardSnapshot _ -> refuseOtherPod();
            case PodAction.HoldPod _ -> live.map(this::hold).orElseGet(this::refuseOtherPod);
            case PodAction.StartInPod start ->
                live.map(pod -> start(pod, start)).orElseGet(this::refuseOtherPod);
            case PodAction.RecreatePod _ -> {
                marked.ifPresent(pod -> pod.delete(now));
                yield DONE;
            }
            case PodAction.ReleasePod _ -> {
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
        if (pod == null) {
            return refuseOtherPod();
        }
        if (pod.find(add.pod().helper()).isEmpty()) {
            add(pod, add.pod().helper(), Optional.empty());
        }
        return DONE;
    }

    private CallOutcome hold(SimulatedPod pod) {
        pod.held = pod.held.or(() -> Optional.of(now));
        return DONE;
    }

    private CallOutcome start(SimulatedPod pod, PodAction.StartInPod start) {
        if (pod.held.isEmpty()) {
            return refuse("it is not held");
        }
        var earlier = pod.ephemerals.stream()
                .filter(one -> one.name.startsWith(start.container()))
                .toList();
        if (earlier.stream().allMatch(one -> one.toFacts().hasEnded())) {
            add(pod, start.container() + (earlier.isEmpty() ? "" : "-" + (earlier.size() + 1)), Optional.of(start));
        }
        return DONE;
    }

    private void add(SimulatedPod pod, String container, Optional<PodAction.StartInPod> start) {
        var due = now.plus(SimulatedKubelet.REACTION);
        var isSetUp = !pod.runs.isEmpty() || due.isAfter(pod.nextStart);
        pod.ephemerals.add(new SimulatedPod.Ephemeral(container, isSetUp ? due : pod.nextStart, start));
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
