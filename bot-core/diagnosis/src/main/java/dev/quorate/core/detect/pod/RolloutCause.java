package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartFailures;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A new template does not work, or Kubernetes is only just replacing the pod.
final class RolloutCause implements PodCause {
    static final Code STUCK = new Code("pod-rollout-stuck", Layer.HOST, Severity.WARNING);
    static final Code STARTING = new Code("pod-starting", Layer.PROCESS, Severity.WARNING);

    /// A start that takes longer is no longer just a start.
    private static final Duration USUAL_START = Duration.ofMinutes(3);

    /// A readiness probe that does not ask for a quorum has passed by then.
    private static final Duration FIRST_PROBES = Duration.ofSeconds(30);

    @Override
    public Optional<Finding> detect(ObservedPod pod) {
        if (awaitsOtherPods(pod)) {
            return Optional.of(pod.toFinding(STARTING, "etcd runs in " + pod.name() + ", and waits for a quorum."));
        }
        if (isBeingReplaced(pod)) {
            return Optional.of(pod.toFinding(
                            STARTING,
                            "Kubernetes is replacing the pod " + pod.name()
                                    + (pod.isRolloutPending() ? ", in a rolling update." : "."))
                    .curedBy(PodWork.LOOK.advise("Wait a minute. Restart no other pod meanwhile.")));
        }
        return adviseUndo(pod)
                .map(undo -> stuckFinding(pod)
                        .meaning("The pods with the old template work. Do not delete them, because they would get"
                                + " the new one.")
                        .curedBy(undo))
                .or(() -> adviseUndoWithoutQuorum(pod)
                        .map(undo -> stuckFinding(pod)
                                .meaning("etcd refuses its settings, so it has not touched its data.")
                                .curedBy(askAboutSilentPod(pod, undo))));
    }

    /// An etcd that started without a quorum answers nobody, so only its log can show that it began with an empty
    /// volume.
    private static Cure askAboutSilentPod(ObservedPod stuck, Cure start) {
        var revision = stuck.facts().status().map(PodFacts.Status::revision).orElse("");
        return ObservedPod.all(stuck.seen())
                .filter(EmptyStartCause::mayVoteWithUnknownData)
                .filter(other -> other.hasStatus(status -> !status.revision().equals(revision)))
                .findFirst()
                .<Cure>map(other -> new Cure.Choice(
                        "I cannot read the volume of " + other.name() + ". Does it still have its data?",
                        List.of(start),
                        List.of(other.hold("Hold " + other.name()
                                + " down first. Without its data, it could help elect"
                                + " a leader that lacks writes:"))))
                .orElseGet(() -> askAboutLostNode(stuck, start));
    }

    /// Nobody has read the volumes of the stuck pods. If one is empty, only a pod that is away has the last writes.
    private static Cure askAboutLostNode(ObservedPod stuck, Cure start) {
        return ObservedPod.all(stuck.seen())
                .filter(ObservedPod::isNodeLost)
                .flatMap(other -> other.node().stream())
                .findFirst()
                .map(node -> LostNodeCause.askIfReturning(node, start))
                .orElse(start);
    }

    private static Finding stuckFinding(ObservedPod pod) {
        return pod.toFinding(
                        STUCK,
                        "The rollout is stuck, because etcd does not come up in " + pod.name()
                                + " with the new template.")
                .shownBy(FatalLine.in(pod.host().logLines()).map(Clue::logged).stream()
                        .toList());
    }

    /// Waiting does not help then, so the findings of the other pods have the cure. With `OrderedReady`, the later pods
    /// wait for this one in turn, which [PendingPodCause] explains.
    private static boolean awaitsOtherPods(ObservedPod pod) {
        var since = pod.seen().at().minus(FIRST_PROBES);
        var lacksPods = pod.set().isOrdered()
                && !isMajority(pod, other -> other.facts().status().isPresent());
        var lacksProcesses = isBeingReplaced(pod)
                && !isMajority(
                        pod,
                        other -> !other.isNodeLost()
                                && other.hasStatus(status -> status.state() instanceof PodFacts.Running));
        return (lacksPods || lacksProcesses)
                && pod.host().quorum().isEmpty()
                && pod.hasStatus(status -> !status.isReady()
                        && status.state() instanceof PodFacts.Running(var started)
                        && started.isBefore(since));
    }

    private static boolean isMajority(ObservedPod pod, Predicate<ObservedPod> test) {
        return 2 * ObservedPod.all(pod.seen()).filter(test).count() > pod.set().replicas();
    }

    /// An etcd that answers has started, and whatever keeps it from serving is another fault.
    static boolean isBeingReplaced(ObservedPod pod) {
        var since = pod.seen().at().minus(USUAL_START);
        var hasJustStarted = ObservedMember.at(pod.host().address(), pod.seen())
                .filter(ObservedMember::hasStartedSinceSilence)
                .isPresent();
        return pod.facts()
                .status()
                .map(status -> status.deleted()
                        .map(since::isBefore)
                        .orElseGet(() -> status.created().isAfter(since)
                                && (!status.isReady() || hasJustStarted)
                                && pod.lastExit().isEmpty()
                                && !AbsentHostCures.isAnswering(pod.host().address(), pod.seen())))
                .orElse(true);
    }

    /// Empty unless an older template works in another pod.
    static Optional<Cure> adviseUndo(ObservedPod pod) {
        return pod.findWorkingOlderPod()
                .flatMap(older -> older.facts()
                        .status()
                        .map(PodFacts.Status::revision)
                        .filter(StatefulSetName::isValid)
                        .map(revision -> KubectlScript.restoreTemplate(pod, older, toUndoArguments(pod, revision))));
    }

    /// No pod shows a template that works, so this goes back to the last one with which all pods were ready. Only a
    /// rolling update keeps that revision current. The commands wait for nothing, because one pod makes no quorum.
    private static Optional<Cure> adviseUndoWithoutQuorum(ObservedPod pod) {
        var set = pod.set();
        var last = set.currentRevision();
        var revision = pod.facts().status().map(PodFacts.Status::revision).orElse(last);
        var worksElsewhere = ObservedPod.all(pod.seen())
                .filter(other -> other.hasStatus(status -> status.revision().equals(revision)))
                .anyMatch(other -> AbsentHostCures.isAnswering(other.host().address(), pod.seen()));
        if (revision.equals(last)
                || worksElsewhere
                || pod.host().quorum().isPresent()
                || set.partition().isEmpty()
                || !pod.keepsData()
                || !StatefulSetName.isValid(last)
                || FatalLine.in(pod.host().logLines())
                        .filter(StartFailures::isRefusalOfSettings)
                        .isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                set.updateRevision().equals(last)
                        ? pod.release()
                        : new KubectlScript(pod)
                                .changeSet(toUndoArguments(pod, last))
                                .add("q_kubectl delete pod " + pod.name() + " --ignore-not-found")
                                .toCure(
                                        PodWork.UNDO_ROLLOUT,
                                        "Go back to the last template with which all pods were ready. Make the same"
                                            + " change in your chart or manifest, or the next deployment undoes it."));
    }

    static String toUndoArguments(ObservedPod pod, String revision) {
        return "rollout undo statefulset " + pod.set().name().name()
                + " --to-revision=\"$(q_kubectl get controllerrevision " + revision + " -o 'jsonpath={.revision}')\"";
    }
}
