package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What to do about a pod whose data may not follow it. Such a cure takes the place of any advice that ends the pod.
public record StorageCures(ObservedPod pod) {
    /// Takes away the other ways to name a node, which would contradict a new affinity.
    private static final String UNPIN = "\"nodeName\":null,\"nodeSelector\":{\"kubernetes.io/hostname\":null},";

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

    /// `change` is a clause.
    Cure editChart(String change) {
        return guardRollout(PodWork.EDIT_CHART.advise(
                "While the cluster is healthy, save a snapshot, and then " + change + ". That restarts each pod."));
    }

    private Cure adviseFirst() {
        return advise().withPrefix("The repair needs a new pod, which is not safe yet. " + describeRisk() + " ");
    }

    Cure advise() {
        return switch (pod.facts().storage()) {
            case CLAIM, UNCHECKED_CLAIM, NETWORK_VOLUME, PINNED_HOST_PATH ->
                throw new IllegalStateException("this data needs no cure");
            case HOST_PATH, CLAIM_ON_HOST_PATH -> adviseOnHostPath();
            case DELETED_CLAIM ->
                pod.kubectl(PodWork.KEEP_VOLUME, "Keep the volume beyond its claim:", PodFacts.retainCommand(volume()));
            case UNREAD_CLAIM ->
                PodWork.CONFIGURE_BOT.advise("Check that the API server answers, and that my Role may get the claim.");
            case UNKNOWN_PLACE, UNKNOWN_KIND ->
                pod.kubectl(
                        PodWork.LOOK,
                        "Before you delete a pod or change the template, check that the data would outlive the pod:",
                        "describe statefulset " + pod.set().name().name());
            case ELSEWHERE_IN_NEXT_POD ->
                PodWork.EDIT_CHART.advise(
                        "Delete no pod, and save a snapshot. Then give the template the volume, the subPath and the"
                                + " directories that the pods have now, with no value that changes with each new pod.");
            case EMPTY_DIR, EPHEMERAL_VOLUME, NO_VOLUME, WAL_LEFT_BEHIND -> migrate();
        };
    }

    /// Returns the way back to a place of [ObservedPod#findEarlierPlace()].
    public Cure adviseReturn(String place) {
        var name = place.substring(place.indexOf('/') + 1);
        if (place.startsWith("pv/")) {
            return rebindVolume(name);
        }
        return pin(name)
                .orElseGet(this::migrate)
                .withPrefix("The earlier data of " + pod.name() + " is on " + name
                        + ". Uncordon that node if it was drained. What the pod has now stays on "
                        + pod.node().orElseThrow() + ". ");
    }

    /// A pin shuts out every other node, so people first say whether one of those has the data.
    private Cure adviseOnHostPath() {
        var here = pod.node().flatMap(this::pin).orElse(null);
        var earlier = pod.findEarlierPlace().filter(place -> place.startsWith("node/"));
        if (earlier.isPresent()) {
            var back = adviseReturn(earlier.get());
            return here == null
                    ? back
                    : new Cure.Choice(
                            "Does " + earlier.get() + " still have the earlier data?", List.of(back), List.of(here));
        }
        if (here == null || !isDataMissing()) {
            return here == null ? migrate() : here;
        }
        var back = pin("NODE").orElseThrow().withPrefix("Put that node in place of NODE. ");
        return new Cure.Choice("Is the missing data in this hostPath on another node?", List.of(back), List.of(here));
    }

    private boolean isDataMissing() {
        return pod.seen().lineage().continuity().openBreak().isPresent()
                || pod.host()
                        .quorum()
                        .flatMap(health -> new Copies(pod.seen(), health).lost())
                        .isPresent();
    }

    /// The pods share their template, so it can tie only a lone pod.
    private Optional<Cure> pin(String node) {
        if (pod.facts().storage() == PodStorage.CLAIM_ON_HOST_PATH) {
            return Optional.of(pinVolume(node));
        }
        return pod.set().replicas() == 1 ? Optional.of(pinPod(node)) : Optional.empty();
    }

    private Cure migrate() {
        return new NewStatefulSet(pod.seen())
                .advise()
                .withPrefix("Delete no pod, and do not change the template, because that replaces the pods. ");
    }

    /// A rolling update waits for ever for a pod that is not ready, so a pod that must move is deleted.
    private Cure pinPod(String node) {
        var patch = "patch statefulset " + pod.set().name().name() + " -p '{\"spec\":{\"template\":{\"spec\":{"
                + (isOn(node) ? "" : UNPIN) + "\"affinity\":"
                + "{\"nodeAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":"
                + select("matchFields", "metadata.name", node) + "}}}}}}'";
        var words = (isOn(node) && !isDataMissing() ? "Save a snapshot. Then tie" : "Tie") + " the pod to " + node
                + ", also in your chart. This restarts etcd on that node.";
        return moveTo(node, new KubectlScript(pod).add("q_kubectl " + patch)).toCure(PodWork.PIN_POD, words);
    }

    /// Kubernetes matches a volume only with a node's labels, and the hostname label need not be the node's name.
    private Cure pinVolume(String node) {
        var script = new KubectlScript(pod)
                .add(
                        "q_node=$(q_kubectl get node " + node
                                + " -o 'jsonpath={.metadata.labels.kubernetes\\.io/hostname}')",
                        "q_kubectl patch pv " + volume() + " -p '{\"spec\":{\"nodeAffinity\":{\"required\":"
                                + select("matchExpressions", "kubernetes.io/hostname", "'\"$q_node\"'") + "}}}'");
        var words = "Tie the volume to " + node
                + ". This cannot be undone, so skip it if all nodes share that folder. It restarts "
                + (isOn(node) ? "nothing." : "etcd on that node.");
        return moveTo(node, script).toCure(isOn(node) ? PodWork.PIN_VOLUME : PodWork.PIN_POD, words);
    }

    private KubectlScript moveTo(String node, KubectlScript script) {
        return isOn(node) ? script : script.add("q_kubectl delete pod " + pod.name() + " --ignore-not-found");
    }

    private boolean isOn(String node) {
        return pod.node().equals(Optional.of(node));
    }

    /// A released volume keeps the name of its claim. Without the old UID, it binds to the next such claim.
    /// The pod is deleted last, or its next claim could get an empty volume first. The last line notes that
    /// a person has chosen the volume, so that the bot does not take the new claim for empty.
    Cure rebindVolume(String volume) {
        var claim = pod.facts().claim().orElseThrow().name();
        var script = requireStillUnready(new KubectlScript(pod))
                .add("q_is() { [ \"$(q_kubectl get pv " + volume + " -o \"jsonpath=$1\")\" = \"$2\" ]; }")
                .require(
                        "q_is '{.spec.claimRef.namespace}/{.spec.claimRef.name}' "
                                + pod.set().name().namespace() + "/" + claim,
                        "The volume " + volume + " is gone, or belongs to another claim. Nothing was changed.")
                .add("q_kubectl " + PodFacts.retainCommand(volume));
        var release = "q_kubectl patch pv " + volume
                + " -p '{\"spec\":{\"claimRef\":{\"uid\":null,\"resourceVersion\":null}}}'";
        var deletePod = "q_kubectl delete pod " + pod.name();
        if (volume.equals(volume())) {
            script.add(
                    "q_kubectl patch pvc " + claim + " -p '{\"metadata\":{\"finalizers\":null}}'",
                    "q_retry q_is '{.status.phase}' Released",
                    release,
                    deletePod);
        } else {
            script.add(
                    release,
                    "q_new=$(q_kubectl get pvc " + claim + " --ignore-not-found -o 'jsonpath={.spec.volumeName}')",
                    "if [ \"${q_new:-" + volume + "}\" != " + volume + " ]; then q_kubectl "
                            + PodFacts.retainCommand("\"$q_new\"") + "; q_kubectl delete pvc " + claim
                            + " --wait=false; " + deletePod + "; fi");
        }
        return script.add(
                        "q_retry q_is '{.status.phase}' Bound",
                        "q_retry q_kubectl wait --for='jsonpath={.status.phase}=Bound' --timeout=0 pvc/" + claim,
                        "q_kubectl annotate pvc " + claim + " pv.kubernetes.io/bound-by-controller-")
                .toCure(
                        PodWork.REBIND_VOLUME,
                        "Give " + pod.name() + " the volume " + volume
                                + " back. Any newer volume of that pod is kept too.");
    }

    /// A new claim only suggests an empty volume. If somebody has copied the data there, the pod becomes ready and
    /// takes writes, while the block stays in the channel.
    private KubectlScript requireStillUnready(KubectlScript script) {
        var read = "q_ready=$(q_kubectl get pod " + pod.name()
                + " --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type==\"Ready\")].status}')";
        return pod.facts().isReady()
                ? script
                : script.add(read)
                        .require(
                                "[ \"$q_ready\" != True ]",
                                pod.name()
                                        + " has become ready since I looked. Nothing was changed. Ask diagnose again.");
    }

    private String volume() {
        return pod.facts().claim().flatMap(PodFacts.Claim::volume).orElse("");
    }

    private static String select(String match, String key, String value) {
        return "{\"nodeSelectorTerms\":[{\"" + match + "\":[{\"key\":\"" + key + "\",\"operator\":\"In\",\"values\":[\""
                + value + "\"]}]}]}";
    }
}
