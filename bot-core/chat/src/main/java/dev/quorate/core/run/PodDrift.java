package dev.quorate.core.run;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.fingerprint.FactChange;
import dev.quorate.core.fingerprint.FactKind;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.plan.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The part of [StateDrift] that is about pods. A new pod has lost its hold, as a host loses its mask at a boot. But
/// it has started etcd past the gate, perhaps from another template, so the run halts and repeats nothing.
public final class PodDrift {
    private static final Set<FactKind> KINDS = Set.of(FactKind.POD, FactKind.TEMPLATE, FactKind.CONFIGMAP);

    private PodDrift() {}

    /// Returns the changes of pods that end any wait, because no wait would mend them.
    public static List<Fingerprint.Difference> findBlocking(RunProgress run, Fingerprint now) {
        if (run.mark().isUndo()) {
            return List.of();
        }
        return run.baseline().differences(now).stream()
                .map(FactChange::new)
                .filter(one -> isAboutPod(one) && !one.isGone() && !isHarmless(run.plan(), run.begun(), one))
                .map(FactChange::difference)
                .toList();
    }

    /// Returns the pod in which the helper has ended that the run still needs, as it does when the node reboots.
    /// Kubernetes never starts that container again.
    public static Optional<PodTarget> findEndedHelper(RunProgress run, ClusterState seen) {
        return findPodsAtWork(run)
                .filter(target -> seen.pod(target.host())
                        .filter(pod -> pod.liveUid().isPresent())
                        .flatMap(pod -> pod.repair().find(target.helper()))
                        .filter(PodRepairFacts.Ephemeral::hasEnded)
                        .isPresent())
                .findFirst();
    }

    /// Returns the pods that have the run's helper, and whose node does not answer.
    static Stream<Address> findCutOff(RunProgress run, ClusterState seen) {
        return findPodsAtWork(run)
                .filter(target -> seen.pod(target.host())
                        .filter(pod -> pod.repair().find(target.helper()).isPresent())
                        .filter(pod -> pod.isNodeSilent() || hasNoTunnel(target.host(), seen))
                        .isPresent())
                .map(PodTarget::host);
    }

    private static boolean hasNoTunnel(Address host, ClusterState seen) {
        return seen.endpoints().stream()
                .anyMatch(view -> view.endpoint().address().equals(host) && view.isSilent(EndpointView.Silence.TUNNEL));
    }

    /// Returns the pods that the step at the mark or a later one changes. A rollback has none.
    private static Stream<PodTarget> findPodsAtWork(RunProgress run) {
        return run.plan().steps().stream()
                .skip(
                        run.mark().isUndo()
                                ? run.stepCount()
                                : Math.max(0, run.mark().step() - 1))
                .flatMap(step -> step.action().as(PodAction.class).stream())
                .map(PodAction::pod)
                .distinct();
    }

    static boolean isAboutPod(FactChange change) {
        return KINDS.contains(change.kind());
    }

    /// A pod matters only until the plan's last action on it, and the plan may have deleted it itself. A ConfigMap
    /// that was not read for the plan counts from the step that first sees it.
    static boolean isHarmless(Plan plan, int lastBegun, FactChange change) {
        if (change.kind() == FactKind.CONFIGMAP && change.hasAppeared()) {
            return true;
        }

        var begun = plan.steps().subList(0, lastBegun);
        var isOurs = change.kind() == FactKind.POD
                && actionsOnPodOf(change, begun).reversed().stream().limit(1).anyMatch(PodAction::endsPod);
        return isOurs
                || actionsOnPodOf(
                                change,
                                plan.steps().subList(lastBegun, plan.steps().size()))
                        .isEmpty();
    }

    private static List<PodAction> actionsOnPodOf(FactChange change, List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step.action().as(PodAction.class).stream())
                .filter(action -> change.isOn(action.host()))
                .toList();
    }
}
