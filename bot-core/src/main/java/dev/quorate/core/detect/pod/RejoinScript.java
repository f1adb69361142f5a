package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.finding.Cure;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands that make a pod a new member. They hold the pod, set its data aside, swap its member for a learner,
/// start etcd once in an ephemeral container, and delete the pod. The next pod finds data, and so ignores the
/// template's bootstrap settings. No other pod restarts.
///
/// - `via`: a healthy pod, for etcdctl
/// - `removed`: the members to remove first
record RejoinScript(ObservedPod pod, ObservedPod via, ClusterHealth.Clear health, List<Member> removed) {
    /// What may stand in JSON, in jq's program and in the shell's quotes as it is.
    private static final Pattern PLAIN = Pattern.compile("[\\w./:@+=,-]+");

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd't'HHmmss'z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Says in a clause why these commands do not fit the pod.
    Optional<String> findMisfit() {
        return settings()
                .findMisfit()
                .or(() -> Stream.of(
                                        image(),
                                        pod.facts().repair().shellImage(),
                                        pod.dataDirectory(),
                                        pod.template()
                                                .dataVolume()
                                                .orElseThrow()
                                                .mountPath(),
                                        memberList())
                                .allMatch(PLAIN.asMatchPredicate())
                        ? Optional.empty()
                        : Optional.of("its image, paths or member names have unusual characters"));
    }

    private JoinSettings settings() {
        return new JoinSettings(pod, memberList());
    }

    /// With `isEmpty`, etcd has said that the volume holds no log, so nothing has to be moved.
    Cure toCure(boolean isEmpty) {
        var stamp = STAMP.format(pod.seen().at());
        var container = pod.template().container();
        var script = new KubectlScript(pod).defineEtcdctl(via);
        script.add(
                "q_pod() { q_kubectl get pod " + pod.name() + " -o json | jq -e 'select(.metadata.uid == \""
                        + KubectlScript.uid(pod) + "\") | '\"$1\"; }",
                "q_beside() { q_pod '.spec.ephemeralContainers += [.spec.containers[] | select(.name == \"" + container
                        + "\") | {command, args, env, envFrom, workingDir, securityContext, imagePullPolicy,"
                        + " volumeMounts: .volumeMounts | map(select(.subPath == null))} | '\"$1]\" | q_kubectl"
                        + " replace --raw /api/v1/namespaces/"
                        + pod.set().name().namespace() + "/pods/" + pod.name()
                        + "/ephemeralcontainers -f - >/dev/null; }",
                "q_new_id() { q_etcdctl member list | grep -F \", started, " + pod.memberName()
                        + ", \" | cut -d, -f1; }",
                "q_pod . >/dev/null");
        if (pod.isRolloutPending()) {
            script.rollFrom(pod.isUpdated() ? pod.facts().ordinal() : pod.set().endOrdinal());
        }
        if (pod.set().publishesUnready().equals(Optional.of(false))) {
            script.add("q_kubectl " + KubectlScript.publishUnready(pod.set()));
        }
        // Before Kubernetes 1.34, nothing tells whether kubelet has seen the change.
        script.add(
                "q_kubectl " + KubectlScript.hold(pod),
                "sleep 5",
                "q_retry q_pod '(.status.observedGeneration // .metadata.generation) == .metadata.generation and"
                        + " all(.status | .containerStatuses[], .ephemeralContainerStatuses[]? | select(.name |"
                        + " test(\"^(" + container + "$|join-)\")); .state.running == null)'");
        if (!isEmpty) {
            script.add(
                    "q_beside '" + describeMove(stamp) + "'",
                    "q_retry q_pod '.status.ephemeralContainerStatuses[] | select(.name == \"aside-" + stamp
                            + "\").state.terminated.exitCode == 0'");
        }
        // The hook may have removed the member already. If not, the add below fails.
        removed.forEach(member -> script.add(
                new PreStopHook(pod).effect() != PreStopHook.Effect.HARMLESS
                        ? "q_etcdctl member remove " + member.id() + " || true"
                        : "q_etcdctl member remove " + member.id()));
        script.add(
                "q_retry q_etcdctl member add " + pod.memberName() + " --learner --peer-urls=" + pod.peerUrl(),
                "q_beside '" + describeJoin(stamp) + "'",
                "echo Waiting for etcd in the container join-" + stamp,
                "q_retry q_new_id",
                "q_kubectl delete pod " + pod.name(),
                "q_retry q_kubectl exec " + pod.name() + " -c " + container + " -- etcdctl version",
                "sleep 5",
                "q_retry q_etcdctl member promote \"$(q_new_id)\"");
        pod.set().partition().filter(_ -> pod.isRolloutPending()).ifPresent(script::rollFrom);
        return script.toCure("These commands make " + pod.name() + " a new member, which gets its data from the others."
                + (isEmpty ? "" : " The old data stays on the volume, under another name.")
                + " They restart no other pod, and need jq. Ask `diagnose` when they have ended, also if they fail.");
    }

    /// Bitnami's scripts take any file in the data directory for data, and a log beside it for a removal.
    private String describeMove(String stamp) {
        var data = pod.dataDirectory();
        var mount = pod.template().dataVolume().orElseThrow().mountPath();
        var paths = pod.template().isBitnami() && !data.equals(mount)
                ? data + " " + mount + "/member_removal.log"
                : data + "/member";
        var wal = pod.template().walDirectory();
        var image = pod.template().isBitnami()
                ? "\"" + image() + "\""
                : "\"" + pod.facts().repair().shellImage() + "\" | .imagePullPolicy = null";
        return ".name = \"aside-" + stamp + "\" | .image = " + image
                + " | .args = null | .command = [\"sh\", \"-ec\", \"for f in " + (paths + " " + wal).strip()
                + "; do [ ! -e $f ] || mv $f $f.quorate-" + stamp + "; done\"]";
    }

    private String describeJoin(String stamp) {
        var edits = new ArrayList<>(List.of(".name = \"join-" + stamp + "\"", ".image = \"" + image() + "\""));
        var changes = settings().changes(Map.of());
        if (!changes.command().isEmpty()) {
            edits.add(".command = [\"" + String.join("\", \"", changes.command()) + "\"] | .args = null");
        }
        changes.variables()
                .forEach((variable, value) ->
                        edits.add(".env += [{name: \"" + variable + "\", value: \"" + value + "\"}]"));
        changes.flags().forEach(flag -> edits.add(".args += [\"" + flag + "\"]"));
        if (changes.rewritesState()) {
            edits.add("(.command, .args | arrays[]) |= gsub(\"(?<f>initial-cluster-state\\\\W+)new\"; .f +"
                    + " \"existing\")");
        }
        return String.join(" | ", edits);
    }

    private String memberList() {
        var others = health.members().stream()
                .filter(member -> !removed.contains(member))
                .flatMap(member -> member.peerUrls().stream().map(url -> member.name() + "=" + url));
        return Stream.concat(others, Stream.of(pod.memberName() + "=" + pod.peerUrl()))
                .collect(Collectors.joining(","));
    }

    /// A held pod no longer has its own.
    private String image() {
        return (pod.isHeld() ? via : pod).template().image();
    }
}
