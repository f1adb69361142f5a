package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.PodRepairFacts;
import dev.quorate.core.finding.Cure;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/// What the commands of a recovery and of a restore share. Both make one pod a cluster of one, and leave the others
/// held. The first argument of each function is a pod.
final class RebuildScript {
    /// etcd sets aside two files of 64 MB for its log.
    private static final int SPARE_KIB = 200 * 1024;

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd't'HHmmss'z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final ObservedPod first;
    private final List<ObservedPod> pods;
    private final KubectlScript script;

    /// `pods` are in the order in which they are held. A held pod has lost its image, so that is the template's.
    RebuildScript(ObservedPod first, List<ObservedPod> pods) {
        this.first = first;
        this.pods = pods;
        var isEtcd = "select(.name == \"" + first.template().container() + "\")";
        script = new KubectlScript(first)
                .add(
                        "q_pod() { q_kubectl get pod \"$1\" -o json | jq -e --arg image \"$image\" \"$2\"; }",
                        "q_beside() { q_pod \"$1\" '.spec.ephemeralContainers += [.spec.containers[] | " + isEtcd
                                + " | {command, args, env, envFrom, workingDir, securityContext, imagePullPolicy,"
                                + " image: $image, volumeMounts: .volumeMounts | map(select(.subPath == null))} |"
                                + " '\"$2]\" | q_kubectl replace --raw \"/api/v1/namespaces/"
                                + first.set().name().namespace() + "/pods/$1/ephemeralcontainers\" -f - >/dev/null; }",
                        "q_sh() { q_kubectl exec \"$1\" -c " + name("shell-") + " \"${@:3}\" -- sh -ec \"mkdir -p "
                                + first.dataDirectory() + "; cd " + first.dataDirectory() + "; $2\"; }",
                        "image=$(q_kubectl get statefulset "
                                + first.set().name().name() + " -o json | jq -er '.spec.template.spec.containers[] | "
                                + isEtcd + ".image')");
        pods.forEach(pod -> script.add("q_kubectl " + KubectlScript.hold(pod) + " --dry-run=server >/dev/null"));
        script.add("q_kubectl delete pod " + first.name() + " --dry-run=server >/dev/null");
    }

    /// Returns a name for a container or a file that no earlier commands have used.
    String name(String prefix) {
        return prefix + STAMP.format(first.seen().at());
    }

    RebuildScript add(String... lines) {
        script.add(lines);
        return this;
    }

    /// Gives each pod a container for `q_sh`. Its process ends at SIGTERM, and so does not delay a deletion.
    RebuildScript addShells(List<ObservedPod> some) {
        some.forEach(pod -> add("q_beside " + pod.name() + " '.name = \"" + name("shell-") + "\" | .image = \""
                + pod.facts().repair().shellImage()
                + "\" | .imagePullPolicy = null | .args = null | .command = [\"sh\", \"-c\", \"trap exit TERM; sleep"
                + " 86400 & wait\"]'"));
        add("echo Waiting for the containers " + name("shell-"));
        some.forEach(pod -> add("q_retry q_sh " + pod.name() + " 'test -w .'"));
        return this;
    }

    /// Runs a command in the data directory of the first pod. `complaint` has no quotes.
    RebuildScript require(String command, String complaint) {
        return add("q_sh " + first.name() + " '" + command + "' || { echo '" + complaint + "'; exit 1; }");
    }

    /// `kib` is a term of the shell's arithmetic.
    RebuildScript requireRoom(String kib) {
        return require(
                "test $(($(stat -f -c \"%a * %S\" .) / 1024)) -gt $((" + kib + " + " + SPARE_KIB + "))",
                "The volume of " + first.name() + " is too full. Enlarge its claim, and ask again.");
    }

    /// Each pod has stopped before the next is held. Before Kubernetes 1.34, nothing tells whether kubelet has seen
    /// the change. The kubelet of a pod that does not run may never answer.
    RebuildScript holdAll() {
        add("q_stopped() { sleep 5; q_retry q_pod \"$1\" '(.status.observedGeneration // .metadata.generation) =="
                + " .metadata.generation and all(.status | .containerStatuses[], .ephemeralContainerStatuses[]? |"
                + " select(.name | test(\"^(" + first.template().container() + "$|" + PodRepairFacts.JOIN_PREFIX
                + ")\")); .state.running == null)'; }");
        for (var pod : pods) {
            add("q_kubectl " + KubectlScript.hold(pod));
            if (PodRebuild.canRun(pod)) {
                add("q_stopped " + pod.name());
            }
        }
        return this;
    }

    /// The next pod finds data, and so ignores the template's bootstrap settings.
    Cure release(String words, String afterwards) {
        add(
                "q_kubectl delete pod " + first.name(),
                "q_retry q_kubectl wait --for=condition=Ready --timeout=0 pod/" + first.name(),
                "echo '" + afterwards + "'");
        return script.toCure(words + " They delete no data, and need jq. If they fail, delete no pod, and ask"
                + " `diagnose`. No second person approves them, so show them to somebody first.");
    }
}
