package dev.quorate.core.intake;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Fingerprint;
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
import java.util.stream.Collectors;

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

    private Optional<Refusal> refusalFor(RunQueue queue, Fingerprint seen, RunProgress run) {
        var other = clusterOf(run);
        if (rooms.findQueue(other).isEmpty()) {
            var same = other + " had the same hosts as " + queue.name() + ", and is no longer in my configuration.";
            return Optional.of(refuseAsBusy(
                            queue,
                            run,
                            same,
                            "Put " + other + " back into the configuration, reload Quorate, and end that run."))
                    .filter(_ -> haveCommonFact("boot", seen, run.plan().fingerprint()));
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
    private static boolean mayBeSameEtcd(Fingerprint seen, Plan plan) {
        var planned = plan.fingerprint();
        if (clusterId(seen).isPresent()
                && clusterId(planned).isPresent()
                && !clusterId(seen).equals(clusterId(planned))) {
            return false;
        }
        return haveCommonFact("machine", seen, planned)
                || (clusterId(seen).map(plan.clusterId()::equals).orElseGet(() -> hasWalOfPlanMember(plan, seen))
                        && Collections.disjoint(
                                factsOfKind("machine", seen).keySet(),
                                factsOfKind("machine", planned).keySet()));
    }

    private static boolean hasWalOfPlanMember(Plan plan, Fingerprint seen) {
        return plan.start().seats().stream()
                .anyMatch(seat -> factsOfKind("data", seen).values().stream()
                        .anyMatch(data -> data.endsWith(" of " + seat.id())));
    }

    private static boolean haveCommonFact(String kind, Fingerprint one, Fingerprint other) {
        return !Collections.disjoint(
                factsOfKind(kind, one).values(), factsOfKind(kind, other).values());
    }

    private static Map<String, String> factsOfKind(String kind, Fingerprint fingerprint) {
        return fingerprint.facts().entrySet().stream()
                .filter(fact -> fact.getKey().startsWith(kind + "/"))
                .filter(fact -> !fact.getValue().equals(Fingerprint.NOT_REACHED))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Optional<ClusterId> clusterId(Fingerprint fingerprint) {
        return ClusterId.parse(fingerprint.facts().getOrDefault("cluster", ""));
    }

    private static Set<ClusterName> clusterPair(RunQueue queue, RunProgress run) {
        return Set.of(queue.name(), clusterOf(run));
    }

    private static ClusterName clusterOf(RunProgress run) {
        return run.plan().ask().cluster();
    }
}
