package dev.quorate.core.detect.pod;

import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;

/// The way from the policy `OrderedReady` to `Parallel`. The policy cannot be changed, so the StatefulSet is made anew
/// around its pods.
record PolicyChange(ObservedPod pod) {
    /// A new StatefulSet forgets the old template, and would give the new one to every pod. So a rollout ends first.
    Cure advise() {
        return awaitsRollout() ? endRollout() : recreate();
    }

    boolean awaitsRollout() {
        var set = pod.set();
        return set.isOrdered()
                && set.partition().isPresent()
                && !set.currentRevision().equals(set.updateRevision());
    }

    /// Under this policy, no rollout gets past a pod that is broken. A pod that is down counts as broken unless it is
    /// known to be starting.
    private Cure endRollout() {
        var set = pod.set();
        var broken = ObservedPod.all(pod.seen())
                .filter(other -> !other.host().isUp() && DownPodDetector.isMeantToRun(other))
                .filter(other -> DownPodDetector.findCause(other)
                        .filter(DownPodDetector::isPodStarting)
                        .isEmpty())
                .toList();
        var stuck = broken.stream()
                .flatMap(other -> DownPodDetector.findCause(other).stream())
                .flatMap(cause -> cause.cures().stream())
                .filter(PodWork.UNDO_ROLLOUT::isIn)
                .findFirst();
        if (stuck.isPresent()) {
            return stuck.get();
        }
        if (broken.isEmpty()) {
            return pod.kubectl(
                    PodWork.LOOK,
                    pod.isRolloutPending()
                            ? "Let it finish:"
                            : "Its partition has paused it. When you have let it go on or taken it back, this ends:",
                    "rollout status statefulset " + name());
        }
        return new KubectlScript(pod)
                .rollFrom(set.endOrdinal())
                .changeSet(RolloutCause.toUndoArguments(pod, set.currentRevision()))
                .toCure(
                        PodWork.UNDO_ROLLOUT,
                        "Pause it, and go back to the last template with which all pods were ready. This restarts no"
                                + " pod. After the repair, deploy your chart again, and set the partition"
                                + " back to " + (set.partition().orElseThrow() - set.firstOrdinal()) + ".");
    }

    /// Its fields get their old managers back, or Helm's next server-side apply would fail with conflicts.
    private Cure recreate() {
        var file = name() + "-statefulset.json";
        return new KubectlScript(pod)
                .add("q_set=$(q_kubectl get statefulset " + name() + " --show-managed-fields -o json)")
                .add("q_has() { jq -e \"$1\" <<<\"$q_set\" >/dev/null; }")
                .require(
                        "q_has '.status.updateRevision == .status.currentRevision or .spec.updateStrategy.type =="
                                + " \"OnDelete\"'",
                        "A rollout has begun. Nothing was changed. Ask diagnose again.")
                .require(
                        "q_has '.spec.persistentVolumeClaimRetentionPolicy.whenDeleted != \"Delete\"'",
                        "The claims would be deleted with the StatefulSet, so nothing was changed. Set"
                                + " persistentVolumeClaimRetentionPolicy.whenDeleted to Retain, and paste this again.")
                .add(
                        "jq 'del(.status, .metadata.uid, .metadata.resourceVersion) | .spec.podManagementPolicy ="
                                + " \"Parallel\"' <<<\"$q_set\" >" + file,
                        "q_kubectl delete statefulset " + name() + " --cascade=orphan")
                .require(
                        "q_kubectl create -f " + file,
                        "The pods run without their StatefulSet. Delete none, and create it from " + file + ".")
                .add("q_kubectl patch statefulset " + name() + " --type=merge -p \"$(jq -c '{metadata:"
                        + " {managedFields: .metadata.managedFields}}' " + file + ")\"")
                .toCure(
                        PodWork.MAKE_PARALLEL,
                        "Create the StatefulSet again with the policy Parallel. Its pods and claims stay. If your chart"
                                + " sets the policy, change it there too, or the next upgrade fails.");
    }

    private String name() {
        return pod.set().name().name();
    }
}
