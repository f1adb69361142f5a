package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The kernel kills etcd for its memory, or kubelet for a probe. Both end it with the code 137, and so does any other
/// SIGKILL, so the reason and the events decide.
final class KilledPodCause implements PodCause {
    private static final Code OUT_OF_MEMORY = new Code("pod-oom-killed", Layer.HOST, Severity.WARNING);
    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,12})([kMGT]|[KMGT]i)?");

    @Override
    public Optional<Finding> detect(ObservedPod pod) {
        return pod.lastExit()
                .filter(exit -> exit.reason().equals("OOMKilled"))
                .map(exit -> outOfMemoryFinding(pod, exit))
                .or(() -> ProbeKill.find(pod).map(ProbeKill::toFinding));
    }

    private static Finding outOfMemoryFinding(ObservedPod pod, PodFacts.Exited exit) {
        var limit = pod.template().memoryLimit().map(QUANTITY::matcher).filter(Matcher::matches);
        var raise = limit.map(amount -> 2 * Long.parseLong(amount.group(1)) + Objects.toString(amount.group(2), ""))
                .map(doubled -> KubectlScript.changeTemplate(
                        pod,
                        "Raise the limit to " + doubled + ".",
                        "set resources statefulset "
                                + pod.set().name().name() + " -c "
                                + pod.template().container() + " --limits=memory=" + doubled));
        return pod.toFinding(OUT_OF_MEMORY, "etcd in " + pod.name() + " was OOM-killed.")
                .shownBy(Clue.read(
                        exit.ended(),
                        "Its container ended as OOMKilled. " + pod.describeRestarts()
                                + limit.map(amount -> " Its limit is " + amount.group() + ".")
                                        .orElse("")))
                .meaning("A new member would need as much memory. Large reads and a large database use the most.")
                .curedBy(raise.orElseGet(() -> pod.repairOutside("Free memory on its node, which this shows:")));
    }
}
