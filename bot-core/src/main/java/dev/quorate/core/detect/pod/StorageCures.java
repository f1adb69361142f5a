package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.PodFacts;
import dev.quorate.core.finding.Cure;
import java.util.List;
import java.util.stream.Stream;

/// What to do about a pod whose data may not follow it. Such a cure takes the place of any advice that ends the pod.
record StorageCures(ObservedPod pod) {
    private static final Cure MIGRATE = new Cure.ByHand("Delete no pod, and do not change the template, because that"
            + " replaces the pods. Stop the clients, save a snapshot, and restore it into a new StatefulSet with"
            + " volumeClaimTemplates.");

    /// Names all pods that have the same risk.
    String describeRisk() {
        var names = listAlike().map(ObservedPod::name).toList();
        return "The data of " + Amounts.list(names) + " "
                + pod.facts().storage().describe() + ".";
    }

    List<Cure> adviseAllAlike() {
        return listAlike()
                .map(other -> new StorageCures(other).advise())
                .distinct()
                .toList();
    }

    private Stream<ObservedPod> listAlike() {
        return ObservedPod.all(pod.seen())
                .filter(other -> other.facts().storage() == pod.facts().storage());
    }

    /// Returns a cure that deletes this pod, or what must come before it.
    Cure guardDeletion(Cure deletion) {
        return pod.keepsData() ? deletion : adviseFirst();
    }

    /// Returns a cure that changes the template, and so replaces every pod, or what must come before it.
    Cure guardRollout(Cure change) {
        return ObservedPod.all(pod.seen())
                .filter(other -> !other.keepsData())
                .findFirst()
                .map(other -> new StorageCures(other).adviseFirst())
                .orElse(change);
    }

    private Cure adviseFirst() {
        return advise().withPrefix("The repair needs a new pod, which is not safe yet. " + describeRisk() + " ");
    }

    Cure advise() {
        var volume = pod.facts().claim().flatMap(PodFacts.Claim::volume).orElse("");
        return switch (pod.facts().storage()) {
            case CLAIM, UNCHECKED_CLAIM, NETWORK_VOLUME, PINNED_HOST_PATH ->
                throw new IllegalStateException("this data needs no cure");
            case HOST_PATH ->
                pod.set().replicas() == 1 ? pod.node().map(this::pinPod).orElse(MIGRATE) : MIGRATE;
            case CLAIM_ON_HOST_PATH ->
                pod.node().map(node -> pinVolume(volume, node)).orElse(MIGRATE);
            case DELETED_CLAIM -> pod.kubectl("Keep the volume beyond its claim:", PodFacts.retainCommand(volume));
            case UNREAD_CLAIM ->
                new Cure.ByHand("Check that the API server answers, and that my Role may get the claim.");
            case UNKNOWN_PLACE, UNKNOWN_KIND ->
                pod.kubectl(
                        "Before you delete a pod or change the template, check that the data would outlive the pod:",
                        "describe statefulset " + pod.set().name().name());
            case ELSEWHERE_IN_NEXT_POD ->
                new Cure.ByHand("Delete no pod. Give the template the volume, the subPath and"
                        + " the directories that the pods have now, with no value that changes with each new pod.");
            case EMPTY_DIR, EPHEMERAL_VOLUME, NO_VOLUME, WAL_LEFT_BEHIND -> MIGRATE;
        };
    }

    private Cure pinPod(String node) {
        return pod.kubectl(
                "Save a snapshot. Then tie the pod to " + node
                        + ", also in your chart. This restarts etcd on that node:",
                "patch statefulset " + pod.set().name().name() + " -p '{\"spec\":{\"template\":{\"spec\":{\"affinity\":"
                        + "{\"nodeAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":"
                        + select("matchFields", "metadata.name", node) + "}}}}}}'");
    }

    /// Kubernetes matches a volume only with a node's labels, and the hostname label need not be the node's name.
    private Cure pinVolume(String volume, String node) {
        var label =
                pod.set().kubectl("get node " + node + " -o 'jsonpath={.metadata.labels.kubernetes\\.io/hostname}'");
        return new Cure.ByHand(
                "Tie the volume to " + node + ". This restarts nothing:",
                "q_node=$(" + label + ") && "
                        + pod.set()
                                .kubectl("patch pv " + volume + " -p '{\"spec\":{\"nodeAffinity\":{\"required\":"
                                        + select("matchExpressions", "kubernetes.io/hostname", "'\"$q_node\"'")
                                        + "}}}'"));
    }

    private static String select(String match, String key, String value) {
        return "{\"nodeSelectorTerms\":[{\"" + match + "\":[{\"key\":\"" + key + "\",\"operator\":\"In\",\"values\":[\""
                + value + "\"]}]}]}";
    }
}
