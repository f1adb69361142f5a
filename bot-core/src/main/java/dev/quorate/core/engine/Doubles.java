package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Progress;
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
final class Doubles {
    private final Rooms rooms;
    private final Ledger recorder;
    private final Overlaps overlaps;
    private final Map<Set<ClusterName>, Overlap> known = new ConcurrentHashMap<>();

    Doubles(Rooms rooms, Ledger recorder, Clock clock) {
        this.rooms = rooms;
        this.recorder = recorder;
        this.overlaps = new Overlaps(clock);
    }

    /// Compares this entry with each one whose open plan may be for the same etcd. A plan that still waits counts,
    /// because it may be approved in the same second. It observes clusters, so call it outside of any lock.
    void compare(RunQueue queue, Fingerprint seen) throws InterruptedException {
        var others = alike(queue, seen).stream()
                .filter(run -> run.state().underWay() || !known.containsKey(pair(queue, run)))
                .map(Doubles::entry)
                .distinct()
                .flatMap(name -> rooms.queue(name).stream())
                .toList();
        var _ = BatchRunner.each(
                others,
                other -> known.merge(
                        Set.of(queue.name(), other.name()),
                        overlaps.between(queue.cluster(), other.cluster()),
                        (old, found) -> found instanceof Overlap.Unsure ? old : found));
    }

    /// Returns why no run can start here: one is under way on the same etcd through another entry. Observes
    /// nothing.
    Optional<Refusal> taken(RunQueue queue, Fingerprint seen) {
        return alike(queue, seen).stream()
                .filter(run -> run.state().underWay())
                .flatMap(run -> refusal(queue, seen, run).stream())
                .findFirst();
    }

    private Optional<Refusal> refusal(RunQueue queue, Fingerprint seen, Progress run) {
        var other = entry(run);
        if (rooms.queue(other).isEmpty()) {
            return Optional.of(held(
                            queue,
                            run,
                            other + " had the same hosts as " + queue.name() + ", and has left my configuration.",
                            "Put " + other + " back, reload me, and end that run."))
                    .filter(_ -> share("boot", seen, run.plan().fingerprint()));
        }
        var instead = "Wait until it ends, or ask `status` in a room of " + other + ".";
        return switch (known.getOrDefault(pair(queue, run), new Overlap.Unsure())) {
            case Overlap.Apart _ -> Optional.empty();
            case Overlap.Same(var why) ->
                Optional.of(
                        held(queue, run, other + " is the same etcd as " + queue.name() + ": " + why + ".", instead));
            case Overlap.Unsure _ ->
                Optional.of(held(queue, run, "I cannot tell " + other + " and " + queue.name() + " apart.", instead));
        };
    }

    private static Refusal held(RunQueue queue, Progress run, String same, String instead) {
        return new Refusal(
                "I did not start anything in " + queue.name() + ".",
                same + " Run " + run.run() + " (plan " + run.digest() + ", "
                        + run.state().word() + ") of " + entry(run) + " holds the cluster. I allow one run at a time.",
                instead);
    }

    private List<Progress> alike(RunQueue queue, Fingerprint seen) {
        return recorder.open().stream()
                .filter(_ -> queue.cluster().names().isConfigured())
                .filter(run -> !entry(run).equals(queue.name()))
                .filter(run -> mayBeOne(seen, run.plan()))
                .toList();
    }

    /// Only machine ids are compared, because a host may have rebooted between the two observations.
    private static boolean mayBeOne(Fingerprint seen, Plan plan) {
        var planned = plan.fingerprint();
        if (id(seen).isPresent() && id(planned).isPresent() && !id(seen).equals(id(planned))) {
            return false;
        }
        return share("machine", seen, planned)
                || (id(seen).map(plan.clusterId()::equals).orElseGet(() -> holdsLogOf(plan, seen))
                        && Collections.disjoint(
                                facts("machine", seen).keySet(),
                                facts("machine", planned).keySet()));
    }

    private static boolean holdsLogOf(Plan plan, Fingerprint seen) {
        return plan.start().seats().stream()
                .anyMatch(seat ->
                        facts("data", seen).values().stream().anyMatch(data -> data.endsWith(" of " + seat.id())));
    }

    private static boolean share(String kind, Fingerprint one, Fingerprint other) {
        return !Collections.disjoint(
                facts(kind, one).values(), facts(kind, other).values());
    }

    private static Map<String, String> facts(String kind, Fingerprint look) {
        return look.facts().entrySet().stream()
                .filter(fact -> fact.getKey().startsWith(kind + "/"))
                .filter(fact -> !fact.getValue().equals(Fingerprint.NOT_REACHED))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Optional<ClusterId> id(Fingerprint look) {
        return ClusterId.parse(look.facts().getOrDefault("cluster", ""));
    }

    private static Set<ClusterName> pair(RunQueue queue, Progress run) {
        return Set.of(queue.name(), entry(run));
    }

    private static ClusterName entry(Progress run) {
        return run.plan().ask().cluster();
    }
}
