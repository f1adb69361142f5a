package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What threatens a member whose pod works now.
public final class PodRiskDetector implements Detector {
    private static final Code NOT_DURABLE = new Code("pod-data-not-durable", Layer.HOST, Severity.NOTE);
    private static final Code SCRIPTS_DELETE_DATA = new Code("bitnami-deletes-data", Layer.HOST, Severity.NOTE);
    private static final Code HOOK_REMOVES = new Code("pod-hook-removes-member", Layer.HOST, Severity.NOTE);
    private static final Code HOOK_UNKNOWN = new Code("pod-hook-unknown", Layer.HOST, Severity.NOTE);
    private static final Code NONE_READY = new Code("pods-not-ready", Layer.CLUSTER, Severity.CRITICAL);

    /// So many kills are a pattern, also if etcd happens to be up between two of them.
    private static final int REPEATED_KILLS = 3;

    @Override
    public List<Finding> in(ClusterState seen) {
        var pods = ObservedPod.all(seen).toList();
        var ofPods = pods.stream()
                .filter(pod -> pod.host().isUp())
                .flatMap(pod -> Stream.of(
                                Optional.of(pod).filter(ObservedPod::isHeld).map(PodDataCause::detectUnreleased),
                                detectRecentKill(pod),
                                detectDeletedClaim(pod).map(loss -> loss.curedBy(adviseNewClaim(pod))))
                        .flatMap(Optional::stream)
                        .map(pod::leaveToOperator));
        // A failed read says nothing about the installation.
        var ofStorage = pods.stream()
                .filter(pod -> pod.facts().status().isPresent() && pod.facts().storage() != PodStorage.UNREAD_CLAIM)
                .flatMap(pod -> detectUnsafeStorage(pod).map(pod::leaveToOperator).stream())
                .distinct();
        var ofScripts = pods.stream()
                .map(PodRiskDetector::listScriptRisks)
                .filter(risks -> !risks.isEmpty())
                .limit(1)
                .flatMap(List::stream);
        var ofService = pods.stream().limit(1).flatMap(pod -> detectNoneReady(pod).stream());
        return Stream.of(ofService, ofPods, ofStorage, ofScripts)
                .flatMap(found -> found)
                .toList();
    }

    /// Only one pod at a time gives up its claim, because two empty pods could found a cluster.
    private static List<Cure> adviseNewClaim(ObservedPod pod) {
        var first = ObservedPod.all(pod.seen())
                .filter(one -> one.facts().storage() == PodStorage.DELETED_CLAIM)
                .findFirst();
        return first.orElseThrow().name().equals(pod.name())
                ? new PodRepairs(pod).giveUpClaim().stream().toList()
                : List.of();
    }

    /// An alarm fails most probes, and has a finding of its own.
    private static Optional<Finding> detectNoneReady(ObservedPod pod) {
        var isServing =
                pod.host().quorum().filter(health -> health.alarms().isEmpty()).isPresent();
        // An etcd in a temporary container has no probe, and a finding of its own too.
        var isInHeldPod = ObservedPod.all(pod.seen())
                .anyMatch(other -> other.isHeld() && other.host().isUp());
        if (!isServing || isInHeldPod || !new ClientAccess(pod.seen()).hasNoReadyPod()) {
            return Optional.empty();
        }
        return Optional.of(NONE_READY
                .inCluster("No pod is ready, so a Service sends no client to etcd.")
                .shownBy(pod.quoteEvent("Unhealthy"))
                .curedBy(pod.describe("If the pods have only just started, wait for their first probe. Otherwise see"
                        + " why it fails:")));
    }

    /// Why the member would not come back with its data if its pod were deleted, as by a drain.
    public static Optional<Finding> findLossAtRestart(ObservedPod pod) {
        return detectFleetingData(pod).or(() -> pod.facts().isRunning() ? detectRemovingHook(pod) : Optional.empty());
    }

    private static Optional<Finding> detectRecentKill(ObservedPod pod) {
        var isRepeated = pod.hasStatus(status -> status.restarts() >= REPEATED_KILLS);
        return pod.lastExit()
                .filter(exit -> pod.isRecent(exit.ended()))
                .flatMap(_ -> new KilledPodCause().detect(pod))
                .map(finding -> finding.meaning("It is up again now. " + finding.meaning()))
                .map(finding -> isRepeated && !finding.code().equals(ProbeKill.CONSEQUENCE)
                        ? finding
                        : finding.as(Severity.NOTE).withCures(List.of()));
    }

    static Optional<Finding> detectFleetingData(ObservedPod pod) {
        return detectDeletedClaim(pod).or(() -> detectUnsafeStorage(pod));
    }

    /// A deleted claim is left out, because it is an accident of one pod, and has repairs of its own.
    static Optional<Finding> detectUnsafeStorage(ObservedPod pod) {
        if (pod.keepsData() || pod.facts().storage() == PodStorage.DELETED_CLAIM) {
            return Optional.empty();
        }
        var cures = new StorageCures(pod);
        return Optional.of(NOT_DURABLE.inCluster(cures.describeRisk()).curedBy(cures.adviseAllAlike()));
    }

    /// Kubernetes keeps a deleted claim only until its pod is gone.
    static Optional<Finding> detectDeletedClaim(ObservedPod pod) {
        if (pod.facts().storage() != PodStorage.DELETED_CLAIM) {
            return Optional.empty();
        }
        return Optional.of(pod.toFinding(
                        NOT_DURABLE,
                        "The claim of " + pod.name() + " was deleted, so its next pod gets an empty volume.")
                .as(Severity.WARNING)
                .curedBy(new StorageCures(pod).advise()));
    }

    /// Returns what the chart's scripts do, or may do, when a pod stops or starts.
    static List<Finding> listScriptRisks(ObservedPod pod) {
        var hook = new PreStopHook(pod);
        var unknown =
                hook.findDoubt().map(doubt -> HOOK_UNKNOWN.inCluster(doubt).curedBy(hook.show()));
        return Stream.of(detectDisasterRecovery(pod), detectRemovingHook(pod), unknown)
                .flatMap(Optional::stream)
                .toList();
    }

    static boolean isUnknownHook(Finding finding) {
        return finding.code().equals(HOOK_UNKNOWN);
    }

    private static Optional<Finding> detectDisasterRecovery(ObservedPod pod) {
        if (!pod.template().isBitnami() || !pod.template().isSwitchedOn("ETCD_DISASTER_RECOVERY")) {
            return Optional.empty();
        }
        var finding = SCRIPTS_DELETE_DATA
                .inCluster("Bitnami's scripts delete the data of any pod that starts without a quorum, and restore"
                        + " their last snapshot.")
                .meaning("All writes since that snapshot would be lost. Restart no pod while there is no quorum.");
        return Optional.of(
                pod.host().quorum().isEmpty()
                        ? finding.as(Severity.CRITICAL)
                        : finding.curedBy(new StorageCures(pod).editChart("set disasterRecovery.enabled=false")));
    }

    private static Optional<Finding> detectRemovingHook(ObservedPod pod) {
        if (!pod.leavesAtStop()) {
            return Optional.empty();
        }
        var finding = pod.template().isBitnami()
                ? SCRIPTS_DELETE_DATA.inCluster("Bitnami's preStop hook removes a member whenever its pod stops, and"
                        + " the next start deletes its data.")
                : HOOK_REMOVES.inCluster("etcd's preStop hook removes a member whenever its pod stops.");
        return Optional.of(
                finding.meaning("If two pods stop together, or one cannot add itself again, the cluster shrinks.")
                        .curedBy(new PreStopHook(pod).turnOff()));
    }
}
