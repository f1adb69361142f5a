package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetFacts;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.shell.PlanScript;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Commands for one pod, to be pasted into bash or zsh as a whole. They run in a subshell that ends at the first
/// failure, so a part of them does nothing. Whatever comes from Kubernetes is a valid name, or is quoted.
///
/// The names of its functions begin with `q_`, so that they meet no alias. With `alias k=kubectl`, zsh would refuse a
/// function `k`, and then run the remaining lines one by one, unchecked and in the user's own context.
final class KubectlScript {
    /// A function that repeats a command for ten minutes, and shows its last failure.
    private static final String RETRY =
            "q_retry() { for i in $(seq 600); do \"$@\" >/dev/null 2>&1 && return; sleep 1; done; echo \"Ten minutes"
                    + " were not enough for $1 ${2-}:\"; \"$@\"; }";

    /// kubectl and etcdctl say why they have failed. A test that is silent needs `require` or `q_retry`, which say it.
    private static final String REPORT_FAILURE = "trap '[ $? = 0 ] || echo \"NOT done, for the reason above.\"' EXIT";

    private final ObservedPod pod;
    private final List<String> lines = new ArrayList<>();

    /// The script ends unless this pod is still the one that was observed.
    KubectlScript(ObservedPod pod) {
        this.pod = pod;
        add("( set -eo pipefail", "q_kubectl() { " + pod.set().kubectl("\"$@\"") + "; }", REPORT_FAILURE);
        requireSame(pod);
    }

    /// Ends the script if that pod has come, gone or been replaced. A block stays in the channel, and kubectl may point
    /// at another cluster, with the same names and even the same member ids.
    KubectlScript requireSame(ObservedPod other) {
        var otherwise = "This is another pod or cluster. Check your context, and ask diagnose again.";
        return addOnce("q_uid=$(q_kubectl get pod " + other.name()
                + " --ignore-not-found -o 'jsonpath={.metadata.uid}');" + " [ \"${q_uid:-none}\" = " + uid(other)
                + " ] || { echo " + ShellWords.quote(otherwise) + "; exit 1; }");
    }

    /// Ends the script with these sentences unless the test succeeds.
    KubectlScript require(String test, String otherwise) {
        return add(test + " || { echo " + ShellWords.quote(otherwise) + "; exit 1; }");
    }

    KubectlScript add(String... more) {
        lines.addAll(List.of(more));
        return this;
    }

    /// For the definition of a function, or a check that need not be repeated.
    KubectlScript addOnce(String line) {
        return lines.contains(line) ? this : add(line);
    }

    /// Changes the StatefulSet with these arguments of kubectl, and gives its fields back to their earlier managers.
    /// Otherwise they would be kubectl's, and Helm's next server-side apply would fail with a conflict.
    KubectlScript changeSet(String arguments) {
        var set = "statefulset " + pod.set().name().name();
        var definition = "q_change() { owners=$(q_kubectl get " + set + " --show-managed-fields -o"
                + " 'jsonpath={.metadata.managedFields}'); q_kubectl \"$@\"; q_kubectl patch " + set
                + " --type=merge -p \"{\\\"metadata\\\":{\\\"managedFields\\\":${owners:-[]}}}\" >/dev/null; }";
        return addOnce(definition).add("q_change " + arguments);
    }

    KubectlScript patchStrategy(String json) {
        return changeSet(
                "patch statefulset " + pod.set().name().name() + " -p '{\"spec\":{\"updateStrategy\":" + json + "}}'");
    }

    /// Lets a rolling update replace the pods from this ordinal up.
    KubectlScript rollFrom(int ordinal) {
        return patchStrategy("{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"partition\":"
                + (ordinal - pod.set().firstOrdinal()) + "}}");
    }

    /// `words` are whole sentences.
    Cure toCure(PodWork work, String words) {
        return toCure(work.on(List.of(pod.name())), words);
    }

    Cure toCure(PodWork.Effect effect, String words) {
        if (lines.stream().anyMatch(line -> line.contains("q_retry "))) {
            lines.add(1, RETRY);
        }
        add("echo Done )");
        return effect.advise(words + " Paste all of these lines into bash or zsh at once:", lines);
    }

    static Cure changeTemplate(ObservedPod pod, String words, String arguments) {
        return new StorageCures(pod).guardRollout(rollOut(pod, PodWork.CHANGE_TEMPLATE, words, arguments));
    }

    /// Goes back to the template of `older`. If the newer one has moved the data, that is the way back to it.
    static Cure restoreTemplate(ObservedPod pod, ObservedPod older, String arguments) {
        var undo = rollOut(pod, PodWork.UNDO_ROLLOUT, "Go back to the template that works.", arguments);
        return older.facts().storage() == PodStorage.ELSEWHERE_IN_NEXT_POD
                ? undo
                : new StorageCures(pod).guardRollout(undo);
    }

    /// A changed template makes Kubernetes delete a healthy pod while this one is down, which can cost the quorum. So
    /// this pod gets the new template first, and the others only when it is ready.
    private static Cure rollOut(ObservedPod pod, PodWork work, String words, String arguments) {
        var script = new KubectlScript(pod);
        var partition = pod.set().partition();
        partition.ifPresent(_ -> script.patchStrategy("{\"type\":\"OnDelete\",\"rollingUpdate\":null}"));
        script.changeSet(arguments)
                .add(
                        "q_kubectl delete pod " + pod.name(),
                        "q_retry q_kubectl wait --for=condition=Ready --timeout=0 pod/" + pod.name());
        partition.ifPresent(script::rollFrom);
        return script.toCure(
                work,
                words + " The commands change " + pod.name()
                        + " first, so that no other pod restarts before it is ready. Make the same change in your"
                        + " chart or manifest, or the next deployment undoes it.");
    }

    /// Returns the arguments of kubectl that stop etcd, and keep the pod with its name and its volume.
    static String hold(ObservedPod pod) {
        return "patch pod " + pod.name() + " -p '{\"metadata\":{\"uid\":\"" + uid(pod)
                + "\"},\"spec\":{\"containers\":[{\"name\":\"" + pod.template().container() + "\",\"image\":\""
                + PodTemplate.HELD_IMAGE + "\"}]}}'";
    }

    /// Returns the arguments of kubectl that give a DNS name to pods that are not ready.
    static String publishUnready(StatefulSetFacts set) {
        return "patch service " + set.service() + " -p '{\"spec\":{\"publishNotReadyAddresses\":true}}'";
    }

    static String uid(ObservedPod pod) {
        return pod.facts().status().map(PodFacts.Status::uid).orElse("none");
    }

    /// Defines `q_etcdctl`, which runs etcdctl in a healthy pod, and tries its rights.
    KubectlScript defineEtcdctl(ObservedPod via) {
        var user = findUser(via).map(ShellWords::quote);
        user.ifPresent(name -> add("printf " + ShellWords.quote("Password of the etcd user %s: ") + " " + name
                + "; read -rs password; echo"));
        // Without the braces, the mask would take the variable for a password, and hide it.
        var login = user.map(name -> " --user=" + name + ":\"${password}\"").orElse("");
        return add(
                "q_etcdctl() { q_kubectl exec " + via.name() + " -c "
                        + via.template().container() + " -- etcdctl" + toFlags(via) + login + " \"$@\"; }",
                "q_etcdctl user list >/dev/null");
    }

    /// Returns the flags for that pod's endpoint and files. etcdctl refuses a flag whose variable is set too.
    static String toFlags(ObservedPod via) {
        var template = via.template();
        var flags = new LinkedHashMap<String, String>();
        var endpoint = findEndpoint(via);
        flags.put("endpoints", endpoint.toString());
        if (endpoint.scheme().equals("https")) {
            template.setting("ETCD_TRUSTED_CA_FILE")
                    .or(() -> template.setting("ETCD_PEER_TRUSTED_CA_FILE"))
                    .or(() -> template.setting("ETCD_CERT_FILE"))
                    .ifPresent(file -> flags.put("cacert", ShellWords.quote(file)));
            template.setting("ETCD_CERT_FILE").ifPresent(file -> flags.put("cert", ShellWords.quote(file)));
            template.setting("ETCD_KEY_FILE").ifPresent(file -> flags.put("key", ShellWords.quote(file)));
        }
        return flags.entrySet().stream()
                .filter(flag -> !template.environment()
                        .containsKey("ETCDCTL_" + flag.getKey().toUpperCase(Locale.ROOT)))
                .map(flag -> " --" + flag.getKey() + "=" + flag.getValue())
                .collect(Collectors.joining());
    }

    /// A pod that is no member may have no known endpoint. It is then like that of the others.
    static Url findEndpoint(ObservedPod pod) {
        var like = pod.seen().endpoints().getFirst().endpoint();
        return pod.host()
                .endpoints()
                .findFirst()
                .map(EndpointView::endpoint)
                .orElseGet(() -> new Url(like.scheme(), pod.host().address().value(), like.port()));
    }

    /// A container that has a login of its own needs none.
    static Optional<String> findUser(ObservedPod via) {
        return PlanScript.findUser(via.seen())
                .filter(_ -> !via.template().environment().containsKey("ETCDCTL_USER"));
    }
}
