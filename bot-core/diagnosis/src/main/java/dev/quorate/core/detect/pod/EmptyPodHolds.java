package dev.quorate.core.detect.pod;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.detect.data.ForeignDataCause;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.text.Amounts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The commands that keep pods without data from being the cluster. Kubernetes starts them by itself, and a plan needs
/// approvals, so these come before any other advice. A hold deletes nothing, and a recovery keeps it.
public record EmptyPodHolds(ClusterState seen) {
    /// Covers the usual grace period of a pod.
    private static final int WAIT_SECONDS = 60;

    /// Empty unless such pods are a majority, and one of them is not held yet. A running plan holds them itself.
    public Optional<Cure> advise() {
        var empty = listEmptyPods();
        var free = empty.stream()
                .filter(pod -> !pod.isHeld() || pod.isLosingClaim())
                .filter(pod -> hasItsNewPod(pod) || canAppear(pod, empty))
                .sorted(Comparator.comparing(pod -> !hasItsNewPod(pod)))
                .toList();
        var isPlanRunning = seen.exam()
                .underWay()
                .filter(run -> run.state() == OpenRun.State.RUNNING)
                .isPresent();
        if (free.isEmpty()
                || isPlanRunning
                || 2 * empty.size() <= free.getFirst().set().replicas()
                || free.getFirst().leaveToOperator().isPresent()) {
            return Optional.empty();
        }
        var survivors = ObservedPod.all(seen)
                .filter(pod -> !empty.contains(pod) && pod.holdAgainstLeader().isPresent())
                .toList();
        var held = Stream.concat(survivors.stream(), free.stream()).toList();
        var words = describe(free)
                + (survivors.isEmpty() ? "" : " Their leader can also overwrite the last good copy.")
                + " Run this now"
                + (empty.size() < free.getFirst().set().replicas()
                        ? ""
                        : ", unless somebody has emptied the cluster on purpose")
                + ". It keeps etcd stopped in these pods, and deletes nothing.";
        return Optional.of(writeScript(
                        held,
                        free.stream().flatMap(EmptyPodHolds::keepOldVolume).toList())
                .toCure(PodWork.HOLD.on(held.stream().map(ObservedPod::name).toList()), words));
    }

    /// A pod that is still to come has no UID, so one that lives shows that the block is not outdated. A volume that
    /// cannot be kept fails the block only at its end, because the holds must not depend on a right for volumes.
    private KubectlScript writeScript(List<ObservedPod> held, List<String> keepVolumes) {
        var script = new KubectlScript(Stream.concat(held.stream(), ObservedPod.all(seen))
                .filter(EmptyPodHolds::hasItsNewPod)
                .findFirst()
                .orElse(held.getFirst()));
        keepVolumes.forEach(line -> script.add(line + " || q_kept=no"));
        held.forEach(pod -> script.add(hold(pod)));
        return keepVolumes.isEmpty()
                ? script
                : script.require("[ \"${q_kept-}\" != no ]", "The pods are held, but an old volume is NOT kept.");
    }

    /// Beside a quorum, the holds cause an outage. That is worth it only if another pod or a snapshot may have the lost
    /// data.
    private List<ObservedPod> listEmptyPods() {
        var pods = ObservedPod.all(seen).filter(DownPodDetector::isMeantToRun).toList();
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            return pods.stream()
                    .filter(pod -> pod.isReportedEmpty()
                            || pod.isLosingClaim()
                            || isInSecondCluster(pod)
                            || runsAsRemovedMember(pod))
                    .toList();
        }
        var serving = pods.stream().filter(pod -> pod.host().isUp()).toList();
        var hasSurvivor =
                pods.stream().anyMatch(pod -> pod.isLeftOutOfLoss() && !pod.hasNewClaim() && !pod.isReportedEmpty());
        return serving.stream().allMatch(ObservedPod::hasNewClaim) && (hasSurvivor || canUndoLoss())
                ? serving
                : List.of();
    }

    private boolean canUndoLoss() {
        return SnapshotCatalog.of(seen)
                .undamaged()
                .anyMatch(one -> Copy.of(one, seen.lineage()).timeline() == HistoryBreak.Timeline.LOST);
    }

    /// A pod that runs under a removed id counts as empty. On an empty volume, etcd takes the id of a founder, which an
    /// earlier replacement may have removed. Only the survivor objects to that id, and only while it is up.
    private static boolean runsAsRemovedMember(ObservedPod pod) {
        return pod.stopsWithoutHarm()
                && DownPodDetector.findCause(pod)
                        .filter(cause -> cause.code().equals(ForeignDataCause.REMOVED_MEMBER_DATA))
                        .isPresent();
    }

    /// After a restore, empty pods come back with the first id of the cluster.
    private boolean isInSecondCluster(ObservedPod pod) {
        var host = pod.host().address();
        return seen.isServingAt(host)
                && (pod.hasNewClaim()
                        || seen.findAnswerAt(host)
                                .flatMap(view -> seen.lineage()
                                        .current()
                                        .filter(id -> seen.lineage()
                                                .supersedes(id, view.status().clusterId())))
                                .isPresent());
    }

    private String describe(List<ObservedPod> pods) {
        var names = Amounts.list(pods.stream().map(ObservedPod::name).toList());
        var why = pods.stream().anyMatch(pod -> seen.isServingAt(pod.host().address()))
                ? Amounts.plural(pods.size(), " serves", " serve")
                        + " without the cluster's data, and the repair will discard what clients write there."
                : " can start an empty cluster at any moment.";
        return names + why;
    }

    /// With the policy OrderedReady, Kubernetes makes no pod behind one that is held or not ready.
    private static boolean canAppear(ObservedPod pod, List<ObservedPod> empty) {
        return pod.facts().ordinal() < pod.set().endOrdinal()
                && pod.listPredecessors()
                        .noneMatch(
                                other -> empty.contains(other) || !other.facts().isReady());
    }

    private static boolean hasItsNewPod(ObservedPod pod) {
        return pod.facts().liveUid().isPresent();
    }

    /// Kubernetes deletes the volume of a deleted claim as soon as the old pod is gone.
    private static Stream<String> keepOldVolume(ObservedPod pod) {
        return pod
                .facts()
                .claim()
                .filter(PodFacts.Claim::isDeleted)
                .flatMap(PodFacts.Claim::volume)
                .map(volume -> pod.set().kubectl(PodFacts.retainCommand(volume)))
                .stream();
    }

    /// A hold ends with its pod, so the command waits for the next one if this one is going.
    private static String hold(ObservedPod pod) {
        var set = pod.set();
        if (hasItsNewPod(pod)) {
            return set.kubectl(KubectlScript.hold(pod));
        }
        var isNext = set.kubectl("get pod " + pod.name() + " -o 'jsonpath={.metadata.deletionTimestamp}ok'")
                + " 2>/dev/null | grep -qx ok";
        var hold = set.kubectl(
                "set image pod/" + pod.name() + " " + pod.template().container() + "=" + PodTemplate.HELD_IMAGE);
        return "for i in $(seq " + WAIT_SECONDS + "); do " + isNext + " && " + hold + " && break; sleep 1; [ $i -lt "
                + WAIT_SECONDS + command(" ] || { echo", pod.name() + " is NOT held. Ask diagnose again.")
                + "; exit 1; }; done";
    }
}
