package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.PodFacts;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The kernel kills etcd for its memory, or kubelet for a probe. Both end it with the code 137, and so does any other
/// SIGKILL, so the reason and the events decide.
final class KilledPodCause implements PodCause {
    private static final Code OUT_OF_MEMORY = new Code(
            "pod-oom-killed",
            Layer.HOST,
            Severity.WARNING,
            "A pod restarts, and its last state is `OOMKilled`.",
            "etcd needs more memory than its limit or its node allows.",
            "Raise the memory limit, for that pod first.");
    private static final Code PROBE = new Code(
            "pod-killed-by-probe",
            Layer.HOST,
            Severity.WARNING,
            "A pod restarts with the event \"failed liveness probe\" or \"failed startup probe\".",
            "kubelet kills an etcd that is slow, or that waits for a quorum.",
            "Give the probe more time, for that pod first.");

    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,12})([kMGT]|[KMGT]i)?");

    @Override
    public List<Code> codes() {
        return List.of(OUT_OF_MEMORY, PROBE);
    }

    @Override
    public Optional<Finding> detect(ObservedPod pod) {
        return pod.lastExit()
                .filter(exit -> exit.reason().equals("OOMKilled"))
                .map(exit -> outOfMemoryFinding(pod, exit))
                .or(() -> findProbeKill(pod).map(event -> probeFinding(pod, event)))
                .map(finding -> pod.isOnEmptyDir() && !finding.cures().isEmpty()
                        ? finding.withCures(List.of(new Cure.ByHand("A new template replaces every pod, and their data"
                                + " ends with them, because it is on an emptyDir. Save a snapshot, and move the"
                                + " cluster to lasting volumes when you change the template.")))
                        : finding);
    }

    private static Finding outOfMemoryFinding(ObservedPod pod, PodFacts.Exited exit) {
        var limit = pod.template().memoryLimit().map(QUANTITY::matcher).filter(Matcher::matches);
        var raise = limit.map(amount -> 2 * Long.parseLong(amount.group(1)) + Objects.toString(amount.group(2), ""))
                .map(doubled -> KubectlScript.changeTemplate(
                        pod,
                        "Raise the limit to " + doubled + ".",
                        "q_kubectl set resources statefulset "
                                + pod.set().name().name() + " -c "
                                + pod.template().container() + " --limits=memory=" + doubled));
        return pod.toFinding(OUT_OF_MEMORY, "etcd in " + pod.name() + " was OOM-killed.")
                .shownBy(Clue.read(
                        exit.ended(),
                        "Its container ended as OOMKilled. " + describeRestarts(pod)
                                + limit.map(amount -> " Its limit is " + amount.group() + ".")
                                        .orElse("")))
                .meaning("A new member would need as much memory. Large reads and a large database use the most.")
                .curedBy(raise.orElseGet(() -> pod.describe("Give etcd more memory, or free some on its node:")));
    }

    /// An event from before the last run explains an older restart. Its time is in whole seconds.
    private static Optional<PodFacts.Event> findProbeKill(ObservedPod pod) {
        var since = pod.lastExit().map(PodFacts.Exited::started).orElse(Instant.MIN);
        var prefix = "Container " + pod.template().container() + " failed ";
        return pod.facts().events().reversed().stream()
                .filter(event ->
                        event.reason().equals("Killing") && event.message().startsWith(prefix))
                .filter(event -> !event.at().isBefore(since))
                .findFirst();
    }

    private static Finding probeFinding(ObservedPod pod, PodFacts.Event kill) {
        var kind = kill.message().contains("startup") ? "startup" : "liveness";
        var failure = pod.facts().events().reversed().stream()
                .filter(event -> event.message().toLowerCase(Locale.ROOT).startsWith(kind + " probe"))
                .limit(1)
                .map(ObservedPod::quote);
        var finding = pod.toFinding(PROBE, "kubelet kills etcd in " + pod.name() + " for its " + kind + " probe.")
                .shownBy(failure.toList())
                .shownBy(ObservedPod.quote(kill), pod.host().evidence(describeRestarts(pod)));
        if (pod.host().quorum().isEmpty()) {
            return finding.meaning("A probe that asks for etcd's health fails in every pod while there is no quorum."
                    + " So the kills may be only a consequence.");
        }
        return finding.meaning("etcd did not answer the probe in time. Each restart makes a slow member slower, so"
                        + " check its disk and its CPU limit too.")
                .curedBy(KubectlScript.changeTemplate(
                        pod,
                        "Give the probe ten minutes.",
                        "q_kubectl patch statefulset " + pod.set().name().name()
                                + " -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\""
                                + pod.template().container() + "\",\"" + kind
                                + "Probe\":{\"periodSeconds\":10,\"timeoutSeconds\":10,"
                                + "\"failureThreshold\":60}}]}}}}'"));
    }

    private static String describeRestarts(ObservedPod pod) {
        return "The pod has restarted "
                + Amounts.count(
                        pod.facts().status().map(PodFacts.Status::restarts).orElse(0), "time") + ".";
    }
}
