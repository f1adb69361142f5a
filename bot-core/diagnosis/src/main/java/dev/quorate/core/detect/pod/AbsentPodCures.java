package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.text.Amounts;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A pod that cannot run may have the best copy on its volume. So advice asks for it before any cure that leaves it
/// out.
public record AbsentPodCures(ClusterState seen) {

    /// Returns the pods that a recovery or a restore could not read.
    public List<ObservedPod> pods() {
        return ObservedPod.all(seen).filter(pod -> !pod.canRunHelper()).toList();
    }

    /// Returns `otherwise` as it is if all pods can run.
    public List<Cure> adviseBringBackOrElse(List<Cure> otherwise) {
        var absent = pods().stream()
                .filter(DownPodDetector::isMeantToRun)
                .sorted(Comparator.comparing(ObservedPod::hasServedSinceLoss))
                .toList();
        if (absent.isEmpty()) {
            return otherwise;
        }
        var starting = absent.stream()
                .filter(pod -> pod.host().isUp()
                        || (pod.isTerminating() && !pod.isNodeLost() && RolloutCause.isBeingReplaced(pod))
                        || DownPodDetector.findCause(pod)
                                .filter(DownPodDetector::isPodStarting)
                                .isPresent())
                .toList();
        if (!starting.isEmpty()) {
            return afterHolds(List.of(
                    PodWork.LOOK.advise("Kubernetes is replacing " + listNames(starting) + ". Wait a minute.")));
        }
        if (otherwise.isEmpty()) {
            return afterHolds(adviseBringBack(absent.getFirst()));
        }
        var question = absent.stream().anyMatch(ObservedPod::isStranded)
                ? "Can " + Amounts.plural(absent.size(), "", "at least one of ") + listNames(absent)
                        + " get its volume back, on its own node or on another?"
                : "Can you repair what keeps " + listNames(absent) + " from starting?";
        return List.of(new Cure.Choice(question, afterHolds(adviseBringBack(absent.getFirst())), otherwise));
    }

    private static List<Cure> adviseBringBack(ObservedPod pod) {
        var cures = pod.node()
                .filter(_ -> pod.isNodeLost())
                .map(node -> List.of(
                        LostNodeCause.adviseCheck(node),
                        LostNodeCause.adviseMove(pod, node)
                                .withPrefix("If it does not return, and the volume is not local, move the pod. ")))
                .or(() -> DownPodDetector.findCause(pod).map(Finding::cures))
                .orElse(List.of());
        return cures.isEmpty()
                ? List.of(pod.describe("Read the pod's state and its events:"))
                : cures.stream()
                        .flatMap(cure -> cure instanceof Cure.Choice choice ? choice.yes().stream() : Stream.of(cure))
                        .toList();
    }

    /// etcd starts by itself in a pod that is back, so the pods that could outvote or overwrite its data are held
    /// first.
    public List<Cure> afterHolds(List<Cure> cures) {
        var holds = ObservedPod.all(seen)
                .filter(pod -> pod.facts().liveUid().isPresent()
                        && !pod.isHeld()
                        && (pod.isReportedEmpty() || pod.hasServedSinceLoss()))
                .map(pod -> pod.hold("Hold " + pod.name() + " down first"
                        + (pod.host().isUp() ? ", though clients use it" : "")
                        + ". It lacks writes, and could overrule a pod that has them:"));
        return Stream.concat(holds, cures.stream()).toList();
    }

    private static String listNames(List<ObservedPod> pods) {
        return Amounts.list(pods.stream().map(ObservedPod::name).toList());
    }
}
