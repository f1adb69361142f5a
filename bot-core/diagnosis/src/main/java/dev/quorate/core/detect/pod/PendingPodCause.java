package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Kubernetes cannot start etcd's container: there is no pod, no node, no volume or no image.
final class PendingPodCause implements PodCause {
    private static final Code MISSING = new Code("pod-missing", Layer.HOST, Severity.WARNING);
    private static final Code CLAIM_UNBOUND = new Code("pod-claim-unbound", Layer.HOST, Severity.WARNING);
    private static final Code UNSCHEDULABLE = new Code("pod-unschedulable", Layer.HOST, Severity.WARNING);
    private static final Code VOLUME_UNATTACHED = new Code("pod-volume-unattached", Layer.HOST, Severity.WARNING);
    private static final Code IMAGE = new Code("pod-image-unavailable", Layer.HOST, Severity.WARNING);
    private static final Code CANNOT_START = new Code("pod-cannot-start", Layer.HOST, Severity.WARNING);

    private static final Set<String> IMAGE_REASONS =
            Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName");
    private static final String DATA_UNHARMED = "Its data is not the problem, and a new member would not help.";

    @Override
    public Optional<Finding> detect(ObservedPod pod) {
        var status = pod.facts().status().orElse(null);
        if (status == null) {
            return detectMissing(pod);
        }
        if (status.node().isEmpty()) {
            return status.unschedulable().map(why -> explainUnscheduled(pod, why));
        }
        return pod.waiting().filter(_ -> !pod.isHeld()).flatMap(waiting -> detectWaiting(pod, waiting));
    }

    /// Between two pods of a rolling update there is none for a moment, which [RolloutCause] explains.
    private static Optional<Finding> detectMissing(ObservedPod pod) {
        var set = pod.set();
        if (pod.facts().ordinal() >= set.endOrdinal()) {
            return Optional.of(pod.toFinding(
                            MISSING,
                            pod.name() + " has no pod, because the StatefulSet has "
                                    + Amounts.count(set.replicas(), "replica") + ".")
                    .meaning("Scaling down removes no member, so it still counts toward the quorum.")
                    .curedBy(scaleUp(pod)));
        }
        var blocker = pod.listPredecessors()
                .filter(other -> !other.hasStatus(PodFacts.Status::isReady))
                .findFirst();
        if (blocker.isPresent()) {
            return Optional.of(pod.toFinding(
                            MISSING,
                            pod.name() + " has no pod, because " + blocker.get().name() + " is not ready.")
                    .meaning("With the policy OrderedReady, Kubernetes makes one pod after the other. If a pod is"
                            + " ready only with a quorum, it waits for ever.")
                    .curedBy(adviseParallel(blocker.get())));
        }
        return pod.findEvent("FailedCreate")
                .filter(pod::isRecent)
                .map(event -> pod.toFinding(MISSING, pod.name() + " has no pod, because Kubernetes cannot create it.")
                        .shownBy(ObservedPod.quote(event))
                        .curedBy(pod.kubectl(
                                PodWork.REPAIR_OUTSIDE,
                                "Remove the obstacle that the events name:",
                                "describe statefulset " + set.name().name())));
    }

    /// Returns the cure for a member whose pod was scaled away.
    static Cure scaleUp(ObservedPod pod) {
        var last = ObservedPod.all(pod.seen())
                .filter(other -> other.host().isMember())
                .mapToInt(other -> other.facts().ordinal())
                .reduce(pod.facts().ordinal(), Math::max);
        return pod.change(
                PodWork.SCALE_BACK,
                "Unless somebody has scaled it down for a repair, scale it up again. If that was done with Helm, use"
                        + " Helm in place of these commands.",
                "scale statefulset " + pod.set().name().name() + " --replicas="
                        + (last + 1 - pod.set().firstOrdinal()));
    }

    private static List<Cure> adviseParallel(ObservedPod pod) {
        return pod.host().quorum().isPresent() ? List.of() : List.of(new PolicyChange(pod).advise());
    }

    private static Finding explainUnscheduled(ObservedPod pod, String why) {
        var claim = pod.facts().claim().orElse(null);
        var events = pod.quoteEvent("ProvisioningFailed", "FailedBinding", "ExternalProvisioning", "ClaimLost");
        // A claim also waits for its first consumer while the pod waits for something else.
        var isAboutVolumes = !events.isEmpty() || why.toLowerCase(Locale.ROOT).matches(".*persistent ?volume.*");
        if (claim != null && !claim.phase().equals("Bound") && isAboutVolumes) {
            return pod.toFinding(
                            CLAIM_UNBOUND,
                            pod.name() + " cannot start, because its claim " + claim.name() + " has no volume.")
                    .shownBy(pod.quoteStatus(why))
                    .shownBy(events)
                    .meaning("If the claim is new, the old volume may still have the member's data.")
                    .curedBy(PodWork.REPAIR_OUTSIDE.advise(
                            "Provide a volume, or repair the provisioner of its storage class. An old volume shows"
                                    + " as Released:",
                            pod.set().kubectl("describe pvc " + claim.name()),
                            pod.set().kubectl("get pv")));
        }
        var makeRoom = pod.repairOutside("Uncordon that node, or make room on it. The scheduler's reasons are in:");
        var finding = pod.toFinding(UNSCHEDULABLE, pod.name() + " cannot start, because no node can take it.")
                .shownBy(pod.quoteStatus(why));
        return claim != null && claim.volume().isPresent() && why.contains("node affinity")
                ? finding.meaning("Its volume " + claim.volume().get() + " can be used only on certain nodes.")
                        .curedBy(adviseNewClaim(pod, claim.volume().get(), makeRoom))
                : finding.curedBy(pod.repairOutside("Make room on a node. The scheduler's reasons are in:"));
    }

    private static Cure adviseNewClaim(ObservedPod pod, String volume, Cure makeRoom) {
        var repairs = new PodRepairs(pod);
        return repairs.adviseNewVolume()
                .or(repairs::giveUpClaim)
                .<Cure>map(giveUp -> new Cure.Choice(
                        "Does the node with the volume " + volume + " still exist, or come back?",
                        List.of(makeRoom),
                        List.of(giveUp)))
                .orElseGet(() -> makeRoom.withPrefix("Do not delete the claim, because its data may be needed. "));
    }

    private static Optional<Finding> detectWaiting(ObservedPod pod, PodFacts.Waiting waiting) {
        var cannotStart = pod.name() + " cannot start, because ";
        if (IMAGE_REASONS.contains(waiting.reason())) {
            return Optional.of(pod.toFinding(IMAGE, cannotStart + "its image cannot be pulled.")
                    .shownBy(pod.quoteStatus(waiting.reason() + ": " + waiting.message()))
                    .meaning(DATA_UNHARMED)
                    .curedBy(RolloutCause.adviseUndo(pod)
                            .orElseGet(() -> pod.repairOutside("Check the image's name, the pull secret, and whether "
                                    + pod.node().orElse("its node") + " reaches the registry:"))));
        }
        var volume = pod.findEvent("FailedAttachVolume").or(() -> pod.findEvent("FailedMount"));
        if (!pod.hasRun() && volume.filter(pod::isRecent).isPresent()) {
            return volume.map(event -> pod.toFinding(
                            VOLUME_UNATTACHED, cannotStart + "a volume cannot be attached or mounted.")
                    .shownBy(ObservedPod.quote(event))
                    .meaning("Do not delete the claim. The member catches up by itself when it has its volume.")
                    .curedBy(PodWork.REPAIR_OUTSIDE.advise(
                            "Repair the volume, or see which node still holds it:",
                            pod.set().kubectl("describe pod " + pod.name()),
                            pod.set().kubectl("get volumeattachments"))));
        }
        var sandbox = pod.findEvent("FailedCreatePodSandBox").filter(pod::isRecent);
        var isStuck = waiting.reason().endsWith("Error")
                || (!pod.hasRun() && (sandbox.isPresent() || waiting.reason().equals("CrashLoopBackOff")));
        return Optional.of(pod.toFinding(CANNOT_START, cannotStart + "kubelet cannot set it up.")
                        .shownBy(pod.quoteStatus(waiting.message()))
                        .shownBy(sandbox.map(ObservedPod::quote).stream().toList())
                        .meaning(DATA_UNHARMED)
                        .curedBy(RolloutCause.adviseUndo(pod)
                                .orElseGet(() -> pod.repairOutside("Repair what kubelet names:"))))
                .filter(_ -> isStuck);
    }
}
