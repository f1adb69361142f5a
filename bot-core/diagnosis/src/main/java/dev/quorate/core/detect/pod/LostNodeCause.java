package dev.quorate.core.detect.pod;

import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import java.util.List;
import java.util.Optional;

/// The node of a pod no longer reports to Kubernetes.
final class LostNodeCause implements PodCause {
    private static final Code CODE = new Code("pod-node-lost", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedPod pod) {
        return pod.node()
                .filter(_ -> pod.isNodeLost())
                .map(node -> pod.toFinding(CODE, pod.name() + " does not answer, and its node " + node + " is lost.")
                        .shownBy(pod.quoteEvent("NodeNotReady"))
                        .meaning("Kubernetes does not move the pod by itself. Its data is probably intact.")
                        .curedBy(advise(pod, node)));
    }

    private static Cure advise(ObservedPod pod, String node) {
        return askIfReturning(node, new PodRepairs(pod).adviseNewVolume().orElseGet(() -> adviseMove(pod, node)));
    }

    static Cure askIfReturning(String node, Cure otherwise) {
        return new Cure.Choice(
                "Can " + node + " be brought back online?", List.of(adviseCheck(node)), List.of(otherwise));
    }

    static Cure adviseCheck(String node) {
        return PodWork.REPAIR_OUTSIDE.advise("Check the power, the network and the kubelet of " + node + ".");
    }

    /// A forced deletion does not stop a node that is only cut off, and two etcds must never share a member's data.
    static Cure adviseMove(ObservedPod pod, String node) {
        // The finding about a deleted claim keeps its volume first.
        if (!pod.template().storage().followsPod()) {
            return new NewStatefulSet(pod.seen())
                    .advise()
                    .withPrefix(new StorageCures(pod).describeRisk() + " Delete no pod. ");
        }
        return new KubectlScript(pod)
                .add(
                        "q_kubectl taint node " + node + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
                                + " --overwrite",
                        "q_kubectl delete pod " + pod.name() + " --force --grace-period=0 --ignore-not-found")
                .toCure(
                        PodWork.FORCE_DELETE,
                        "Make sure that " + node + " is off and stays off. The commands then mark it as out of"
                                + " service, which frees the volumes of all its pods, and delete " + pod.name()
                                + ". They delete no data. A local volume cannot follow"
                                + " the pod. If the node ever returns, remove that taint.");
    }
}
