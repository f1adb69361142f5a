package dev.quorate.core.detect.pod;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Somebody has raised the number of replicas so far that the new pods are a majority. The bot's configuration and its
/// Role lack them, so it sees only that they are no members.
public final class AddedPodsDetector implements Detector {
    public static final Code CODE = new Code("pods-not-members", Layer.CLUSTER, Severity.CRITICAL);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedPod.all(seen).findFirst().flatMap(AddedPodsDetector::detect).stream()
                .toList();
    }

    private static Optional<Finding> detect(ObservedPod pod) {
        var set = pod.set();
        var added =
                IntStream.range(set.firstOrdinal(), set.endOrdinal())
                        .mapToObj(set.name()::podName)
                        .toList()
                        .reversed()
                        .stream()
                        .takeWhile(name -> !isKnown(name, pod))
                        .toList()
                        .reversed();
        var onlyJoins = pod.isUpdated()
                && pod.template().setting("ETCD_INITIAL_CLUSTER_STATE").equals(Optional.of("existing"));
        if (2 * added.size() <= set.replicas() || onlyJoins) {
            return Optional.empty();
        }
        var names = Amounts.list(added);
        var cures = List.of(hold(added, pod), takeBack(added, pod));
        var configure = PodWork.CONFIGURE_BOT.advise(
                "Add them to `endpoints` in my configuration and to my Role, and restart me.");
        var isCertain = !TrustedMemberList.of(pod.seen()).members().isEmpty();
        var finding = CODE.inCluster("The StatefulSet has " + set.replicas() + " replicas, but " + names
                        + (isCertain ? " are not members." : " are not in my configuration."))
                .meaning("New pods can start an empty cluster of their own, and a Service sends clients to it. What"
                        + " clients write there does not reach this cluster.")
                .curedBy(
                        isCertain
                                ? cures
                                : List.of(new Cure.Choice(
                                        "Did this begin when somebody raised the number of replicas?",
                                        cures,
                                        List.of(configure))));
        return Optional.of(pod.leaveToOperator(finding));
    }

    private static boolean isKnown(String name, ObservedPod any) {
        var address = new PodAddress(name, any.set().service(), any.template(), List.of());
        return any.seen().addresses().stream().anyMatch(host -> address.isOwnName(host.value()))
                || TrustedMemberList.of(any.seen()).members().stream()
                        .anyMatch(member -> member.name().equals(name) || address.isOwnName(member.where()));
    }

    /// Some charts add their new pods as members a little later, and a hold would then cost the quorum.
    private static Cure hold(List<String> added, ObservedPod pod) {
        var script = new KubectlScript(pod);
        if (pod.host().isUp()) {
            script.defineEtcdctl(pod)
                    .add("q_list=$(q_etcdctl member list)")
                    .require(
                            command("! grep -qE", "//(" + String.join("|", added) + ")[.:]") + " <<<\"$q_list\"",
                            "A new pod has become a member. Nothing was changed. Ask diagnose again.");
        }
        added.forEach(name -> script.add(readImage(name, pod) + "; [ -z \"$q_image\" ] || q_kubectl set image pod/"
                + name + " " + pod.template().container() + "=" + PodTemplate.HELD_IMAGE));
        return script.toCure(
                PodWork.HOLD.on(added), "Hold the new pods now. That stops their etcd, and deletes nothing.");
    }

    /// With the policy OrderedReady, Kubernetes removes no held pod while an earlier one is held too.
    private static Cure takeBack(List<String> added, ObservedPod pod) {
        var script = new KubectlScript(pod);
        added.forEach(name -> script.add(readImage(name, pod))
                .require(
                        "[ -z \"$q_image\" ] || [ \"$q_image\" = " + PodTemplate.HELD_IMAGE + " ]",
                        name + " is not held. Nothing was changed. Ask diagnose again."));
        return script.add(
                        "q_kubectl scale statefulset " + pod.set().name().name() + " --replicas="
                                + (pod.set().replicas() - added.size()),
                        "q_kubectl delete pod " + String.join(" ", added) + " --ignore-not-found")
                .toCure(
                        PodWork.SCALE_BACK,
                        "Scale back, and remove the held pods. The cluster will lack what clients wrote to them. If"
                            + " more than the size was changed, take that back afterwards, as `helm rollback` does.");
    }

    /// The image is empty for a pod that Kubernetes has not made yet.
    private static String readImage(String name, ObservedPod like) {
        return "q_image=$(q_kubectl get pod " + name + " --ignore-not-found -o 'jsonpath={.spec.containers[?(@.name==\""
                + like.template().container() + "\")].image}')";
    }
}
