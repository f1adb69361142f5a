package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.detect.facts.StartFailures;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What keeps a recovery or a restore from holding all pods, and from starting each of them again.
public record RebuildObstacles(ClusterState seen) {

    /// Pods that cannot run are left out, as they are in the plan.
    public Optional<PodObstacles.Obstacle> find() {
        var pods = ObservedPod.all(seen).filter(ObservedPod::canRunHelper).toList();
        var inState = pods.stream()
                .flatMap(pod -> findInState(pod).or(() -> findRefusedTemplate(pod)).stream())
                .findFirst();
        var inInstallation =
                pods.stream().flatMap(pod -> findInInstallation(pod).stream()).findFirst();
        // Only the first is cured, because that may replace the pod which the commands for the other are meant for.
        return Stream.concat(inState.stream(), inInstallation.stream())
                .sorted(PodObstacles.INCURABLE_FIRST)
                .reduce((first, other) -> first.naming(List.of(other)));
    }

    /// A probe kills any member that waits for a quorum, so that says nothing against its pod.
    public static boolean blocksRebuild(Finding hostFault) {
        return !hostFault.code().equals(ProbeKill.OWN_FAULT);
    }

    private Optional<PodObstacles.Obstacle> findInState(ObservedPod pod) {
        var deletedClaim = PodRiskDetector.detectDeletedClaim(pod);
        if (deletedClaim.isEmpty()
                && !pod.facts().repair().joinContainers().allMatch(PodRepairFacts.Ephemeral::hasEnded)) {
            return Optional.of(new PodObstacles.Obstacle(
                    RefusalCode.MEMBER_RUNNING,
                    "etcd runs in a temporary container of " + pod.name() + ", which ends only with its pod.",
                    afterHolds(List.of(pod.release())).thenAskAgain()));
        }
        return deletedClaim.map(loss -> {
            var cures = new ArrayList<>(loss.cures());
            cures.add(
                    pod.isReportedEmpty()
                            ? pod.change(
                                    PodWork.DELETE_POD,
                                    "Its volume is empty, so let the pod get a new one.",
                                    "delete pod " + pod.name())
                            : new StorageCures(pod)
                                    .rebindVolume(pod.facts()
                                            .claim()
                                            .orElseThrow()
                                            .volume()
                                            .orElseThrow()));
            return new PodObstacles.Obstacle(
                    RefusalCode.DATA_AT_RISK, loss.summary(), afterHolds(cures).thenAskAgain());
        });
    }

    /// A hold or lost data hides a stuck rollout, and a temporary container would have the settings that etcd
    /// refuses. A pause alone leaves them in the pod.
    private Optional<PodObstacles.Obstacle> findRefusedTemplate(ObservedPod pod) {
        var set = pod.set();
        if (pod.host().isUp()
                || set.partition().isEmpty()
                || pod.hasStatus(status -> status.revision().equals(set.currentRevision()))
                || FatalLine.in(pod.host().logLines())
                        .filter(StartFailures::isRefusalOfSettings)
                        .isEmpty()) {
            return Optional.empty();
        }
        var isPaused = set.partition().get() - set.firstOrdinal() >= set.replicas();
        var cures = isPaused
                ? List.of(pod.release())
                : List.of(new PodObstacles(pod).adviseOnRollout(set.replicas()), pod.release());
        return Optional.of(new PodObstacles.Obstacle(
                RefusalCode.HOST_NOT_READY,
                "etcd refuses the settings that a rollout has given to " + pod.name() + ".",
                Remedy.of(new AbsentPodCures(seen).afterHolds(cures)).thenAskAgain()));
    }

    private Optional<PodObstacles.Obstacle> findInInstallation(ObservedPod pod) {
        var all = new PodObstacles(pod).listForRebuild(pod.host().quorum().isPresent());
        if (all.isEmpty()) {
            return Optional.empty();
        }
        var why = all.stream().map(PodObstacles.Obstacle::why).collect(Collectors.joining(" "));
        var cures = all.stream()
                .flatMap(one -> one.remedy().cures().stream())
                .distinct()
                .toList();
        var needsChart = all.stream().anyMatch(one -> one.code() == RefusalCode.UNSUPPORTED_INSTALLATION);
        return Optional.of(
                all.getFirst().isIncurable() || (needsChart && !pod.host().isUp())
                        ? new PodObstacles.Obstacle(RefusalCode.UNSUPPORTED_INSTALLATION, why, leaveToNewSet())
                        : new PodObstacles.Obstacle(
                                all.getFirst().code(), why, afterHolds(cures).thenAskAgain()));
    }

    /// For an installation that no plan can rebuild.
    public Remedy leaveToNewSet() {
        return afterHolds(List.of(new NewStatefulSet(seen).advise()));
    }

    /// Pods without data could found an empty cluster as soon as no member with data answers them.
    private Remedy afterHolds(List<Cure> cures) {
        var holds = ObservedPod.all(seen)
                .filter(pod -> !pod.isHeld() && pod.isReportedEmpty() && !cures.contains(pod.release()))
                .map(pod -> pod.hold("Hold " + pod.name() + " down now, so that it cannot start an empty cluster:"));
        return Remedy.of(Stream.concat(holds, cures.stream()).toList());
    }
}
