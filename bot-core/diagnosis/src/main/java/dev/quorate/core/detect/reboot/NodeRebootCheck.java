package dev.quorate.core.detect.reboot;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRiskDetector;
import dev.quorate.core.detect.pod.PreStopHook;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What the pods of a StatefulSet would do after a drain and a reboot of their node.
public final class NodeRebootCheck {
    private NodeRebootCheck() {}

    /// Returns the pods on a node, which is named by itself or by the address of one of its pods.
    public static List<ObservedPod> listPods(Address host, ClusterState seen) {
        var node = ObservedPod.at(host, seen).flatMap(ObservedPod::node).orElse(host.value());
        return ObservedPod.all(seen)
                .filter(pod -> pod.node().equals(Optional.of(node)))
                .toList();
    }

    static List<RebootReason> listReasons(Address host, ClusterState seen) {
        var reasons = new ArrayList<RebootReason>();
        // A pod that could not be read may be on the same node.
        KubernetesAccessDetector.findHiddenPods(seen).stream()
                .limit(1)
                .forEach(hidden -> reasons.add(new RebootReason.NotInspected(hidden.why())));
        var pods = listPods(host, seen);
        for (var pod : pods) {
            if (pod.host().isUp()) {
                findObstacle(pod).ifPresent(reasons::add);
            } else {
                reasons.add(new RebootReason.AlreadyDown(false));
            }
        }
        return reasons.isEmpty() && !pods.isEmpty() ? List.of(RebootReason.Plain.START_CHECKED) : reasons;
    }

    private static Optional<RebootReason> findObstacle(ObservedPod pod) {
        var storage = pod.facts().storage();
        if (storage == PodStorage.UNKNOWN_PLACE || storage == PodStorage.UNREAD_CLAIM) {
            var why = "I cannot tell on which volume the data of " + pod.name() + " is.";
            return Optional.of(
                    new RebootReason.StartUnchecked(RebootReason.StartUnchecked.Gap.INCOMPLETE, List.of(why)));
        }
        return PodRiskDetector.findLossAtRestart(pod)
                .<RebootReason>map(finding -> new RebootReason.Found(RebootCode.WOULD_NOT_START, finding))
                .or(() -> findDoubt(pod)
                        .map(why -> new RebootReason.StartUnchecked(
                                RebootReason.StartUnchecked.Gap.INCOMPLETE, List.of(why))));
    }

    private static Optional<String> findDoubt(ObservedPod pod) {
        if (pod.isRolloutPending()) {
            return Optional.of("A rolling update is under way, and may delete another pod at any moment.");
        }
        return new PreStopHook(pod).findDoubt();
    }
}
