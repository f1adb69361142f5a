package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.remedy.PodWork;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Reports one cause for each pod whose etcd is down. A pod that cannot run comes first, since its log is old. The
/// data comes before the probes and the rollout, because a member without data fails those too.
public final class DownPodDetector implements Detector {
    private static final List<PodCause> CAUSES = List.of(
            new LostNodeCause(),
            new PendingPodCause(),
            new PodDataCause(),
            new HangingScriptCause(),
            new KilledPodCause(),
            new RolloutCause());

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedPod.all(seen)
                .filter(pod -> !pod.host().isUp() && isMeantToRun(pod))
                // etcd adds a member only when the others are up, so a pod without one is repaired last.
                .sorted(Comparator.comparing(pod -> !pod.host().isMember()))
                .flatMap(pod -> findCause(pod).map(new PodRepairs(pod)::heedDeletedClaim).stream()
                        .map(finding -> addCautions(finding, pod)))
                .toList();
    }

    /// A pod that was scaled away after its member had left is no fault.
    static boolean isMeantToRun(ObservedPod pod) {
        return pod.host().isMember()
                || pod.facts().status().isPresent()
                || pod.facts().ordinal() < pod.set().endOrdinal();
    }

    /// Whether the finding only says that Kubernetes is replacing a pod, which needs no repair.
    public static boolean isPodStarting(Finding finding) {
        return finding.code().equals(RolloutCause.STARTING);
    }

    public static boolean isRolloutStuck(Finding finding) {
        return finding.code().equals(RolloutCause.STUCK);
    }

    /// Whether the finding is about an empty pod that has to be held. It would take its old id at its next restart.
    public static boolean isEmptyPodToHold(Finding finding) {
        return finding.code().equals(WipedDataCause.DATA_WIPED)
                && finding.cures().stream().anyMatch(PodWork.HOLD::isIn);
    }

    static Optional<Finding> findCause(ObservedPod pod) {
        return CAUSES.stream().flatMap(cause -> cause.detect(pod).stream()).findFirst();
    }

    private static Finding addCautions(Finding finding, ObservedPod pod) {
        var scripts = pod.template().isStartedByBitnami() && pod.hasRun()
                ? " Bitnami's scripts start this etcd. They may delete its data directory by themselves if they take"
                        + " the member for removed."
                : "";
        var mustStayDown = finding.layer() == Layer.DATA
                && !pod.isHeld()
                && pod.host().quorum().isEmpty()
                && pod.seen().endpoints().size() > 1;
        var cured = mustStayDown ? finding.curedBy(pod.hold("Hold " + pod.name() + " down, with its data:")) : finding;
        if (isRolloutStuck(finding) && pod.host().quorum().isEmpty()) {
            cured = finding.withCures(new AbsentPodCures(pod.seen()).afterHolds(finding.cures()));
        }
        return pod.leaveToOperator(cured.meaning((finding.meaning() + scripts).strip()));
    }
}
