package dev.quorate.core.intake;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.planning.ClusterOverlap;
import dev.quorate.core.planning.OverlapFinder;
import dev.quorate.core.port.Clock;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.runner.RunQueue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps one run per real cluster, where the configuration has one etcd under two entries. The recorded plans tell
/// which runs may be on the same etcd. Such a run holds this entry too, until observations have told the two apart.
/// So forgetting, as at a restart, can only make a run wait.
public final class DuplicateClusterGuard {
    private final RoomDirectory rooms;
    private final RunRecorder recorder;
    private final OverlapFinder overlapFinder;
    private final Map<Set<ClusterName>, ClusterOverlap> knownOverlaps = new ConcurrentHashMap<>();

    public DuplicateClusterGuard(RoomDirectory rooms, RunRecorder recorder, Clock clock) {
        this.rooms = rooms;
        this.recorder = recorder;
        this.overlapFinder = new OverlapFinder(clock);
    }

    /// Compares this entry with each one whose open plan may be for the same etcd. A plan that still waits counts,
    /// because it may be approved in the same second. It observes clusters, so call it outside of any lock.
    void compareWithOthers(RunQueue queue, Fingerprint seen) throws InterruptedException {
        var others = findSimilarRuns(queue, seen).stream()
                .filter(run -> run.state().isUnderWay() || !knownOverlaps.containsKey(clusterPair(queue, run)))
                .map(DuplicateClusterGuard::clusterOf)
                .distinct()
                .flatMap(name -> rooms.findQueue(name).stream())
                .toList();
        var _ = BatchRunner.mapThrottled(
                others,
                other -> knownOverlaps.merge(
                        Set.of(queue.name(), other.name()),
                        overlapFinder.compare(queue.cluster(), other.cluster()),
                        (old, found) -> found instanceof ClusterOverlap.Unsure ? old : found));
    }

    /// Returns why no run can start here: one is under way on the same etcd through another entry. Observes
    /// nothing.
    Optional<Refusal> whyBusy(RunQueue queue, Fingerprint seen) {
        return findSimilarRuns(queue, seen).stream()
                .filter(run -> run.state().isUnderWay())
                .flatMap(run -> refusalFor(queue, seen, run).stream())
                .findFirst();
    }

    /// Whether both runs are known to be for one etcd. Observes nothing.
    boolean areOnSameEtcd(RunProgress one, RunProgress other) {
        return clusterOf(one).equals(clusterOf(other))
                || knownOverlaps.get(Set.of(clusterOf(one), clusterOf(other))) instanceof ClusterOverlap.Same;
    }

    private Optional<Refusal> refusalFor(RunQueue queue, Fingerprint seen, RunProgress run) {
        var other = clusterOf(run);
        if (rooms.findQueue(other).isEmpty()) {
            var same = other + " had the same hosts as " + queue.name() + ", and is no longer in my configuration.";
            return Optional.of(refuseAsBusy(
                            queue,
                            run,
                            same,
                            "Put " + other + " back into the configuration, reload Quorate, and end that run."))
                    .filter(_ -> haveCommonBoot(seen, run.plan().fingerprint()));
        }
        var instead = "Wait until it ends, or ask `status` in a room of " + other + ".";
        return switch (knownOverlaps.getOrDefault(clusterPair(queue, run), new ClusterOverlap.Unsure())) {
            case ClusterOverlap.Distinct _ -> Optional.empty();
            case ClusterOverlap.Same(var why) ->
                Optional.of(refuseAsBusy(
                        queue, run, other + " is the same etcd as " + queue.name() + ": " + why + ".", instead));
            case ClusterOverlap.Unsure _ ->
                Optional.of(refuseAsBusy(
                        queue,
                        run,
                        "I cannot tell whether " + other + " and " + queue.name() + " are the same etcd cluster.",
                        instead));
        };
    }

    private static Refusal refuseAsBusy(RunQueue queue, RunProgress run, String same, String instead) {
        return new Refusal(
                RefusalCode.CLUSTER_BUSY,
                "I did not start anything in " + queue.name() + ".",
                same + " Run " + run.run() + " (plan " + run.digest() + ", "
                        + run.state().label() + ") of " + clusterOf(run)
                        + " is still open. I allow one run at a time for each cluster.",
                instead);
    }

    private List<RunProgress> findSimilarRuns(RunQueue queue, Fingerprint seen) {
        return recorder.openRuns().stream()
                .filter(_ -> queue.cluster().names().isConfigured())
                .filter(run -> !clusterOf(run).equals(queue.name()))
                .filter(run -> mayBeSameEtcd(seen, run.plan()))
                .toList();
    }

    /// Only machine ids are compared, because a host may have rebooted between the two observations.
    private static boolean mayBeSameEtcd(Fingerprint observed, Plan plan) {
        var seen = new FingerprintReader(observed);
        var planned = new FingerprintReader(plan.fingerprint());
        if (seen.clusterId().isPresent()
                && planned.clusterId().isPresent()
                && !seen.clusterId().equals(planned.clusterId())) {
            return false;
        }
        var hasPlannedData = seen.clusterId()
                .map(plan.clusterId()::equals)
                .orElseGet(() -> plan.start().seats().stream().anyMatch(seat -> seen.hasLogOf(seat.id())));
        return !Collections.disjoint(
                        seen.machineIds().values(), planned.machineIds().values())
                || (hasPlannedData
                        && Collections.disjoint(
                                seen.machineIds().keySet(), planned.machineIds().keySet()));
    }

    private static boolean haveCommonBoot(Fingerprint one, Fingerprint other) {
        return !Collections.disjoint(
                new FingerprintReader(one).bootIds().values(),
                new FingerprintReader(other).bootIds().values());
    }

    private static Set<ClusterName> clusterPair(RunQueue queue, RunProgress run) {
        return Set.of(queue.name(), clusterOf(run));
    }

    private static ClusterName clusterOf(RunProgress run) {
        return run.plan().ask().cluster();
    }
}
