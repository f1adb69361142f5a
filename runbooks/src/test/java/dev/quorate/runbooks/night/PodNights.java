package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Fault.Kind;
import dev.quorate.runbooks.night.Night.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Draws the nights of a StatefulSet. They have seeds of their own, so that those of hosts keep their meaning.
final class PodNights {

    /// `deploy/testbed/nights` knows it too.
    static final long FIRST_SEED = 900_000_000;

    /// From this seed on, faults also take the data of a majority, so that the cluster is recovered or restored.
    static final long FIRST_DISASTER_SEED = 950_000_000;

    /// The reasons to replace a member.
    static final List<Kind> CAUSES = List.of(Kind.WIPE, Kind.DAMAGE, Kind.REMOVE_MEMBER, Kind.POWER_OFF);

    private static final List<Kind> KINDS = List.of(
            Kind.KILL,
            Kind.WIPE,
            Kind.DAMAGE,
            Kind.REMOVE_MEMBER,
            Kind.POWER_OFF,
            Kind.REBOOT,
            Kind.EVICT,
            Kind.EVICT,
            Kind.NEW_TEMPLATE,
            Kind.BAD_TEMPLATE,
            Kind.API_AWAY,
            Kind.BOT_RESTART,
            Kind.BOT_DISK_FULL);

    private static final List<Operation> OPERATIONS =
            List.of(Operation.REPLACE, Operation.REPLACE, Operation.RESTART_ONE, Operation.RESTART_ALL);

    private static final List<Operation> DISASTER_OPERATIONS = List.of(
            Operation.RECOVER,
            Operation.RECOVER,
            Operation.RESTORE,
            Operation.RESTORE,
            Operation.REPLACE,
            Operation.SNAPSHOT);

    private static final List<Kind> DISASTER_CAUSES = List.of(Kind.WIPE, Kind.WIPE, Kind.DAMAGE, Kind.POWER_OFF);

    private PodNights() {}

    static Night draw(long seed) {
        return seed < FIRST_DISASTER_SEED ? drawRepair(seed) : drawDisaster(seed);
    }

    static boolean mayLoseMajority(Night night) {
        return night.seed() >= FIRST_DISASTER_SEED;
    }

    /// The lowest bit of the seed already chooses the kind of damage.
    static boolean hasKillingProbes(Night night) {
        return mayLoseMajority(night) && night.seed() % 4 >= 2;
    }

    private static Night drawRepair(long seed) {
        var random = new SplittableRandom(seed);
        var cluster = Cluster.ofPods(random.nextInt(4) == 0 ? 5 : 3, Night.pick(random, Cluster.VERSIONS));
        var past = new Task(Operation.REPLACE, Night.pick(random, cluster.memberHosts()), Optional.of(Kind.WIPE));
        var operation = Night.pick(random, OPERATIONS);
        var cause = Optional.of(Night.pick(random, CAUSES)).filter(_ -> operation == Operation.REPLACE);
        var stop = drawStop(random);
        return new Night(
                seed,
                cluster,
                Optional.of(past).filter(_ -> random.nextInt(4) == 0),
                new Task(operation, Night.pick(random, cluster.memberHosts()), cause),
                Night.drawFaults(random, KINDS, cluster.members(), stop.isPresent()),
                stop,
                Night.pick(random, List.of("retry", "abort")),
                random.nextBoolean());
    }

    /// In the night of a snapshot, the majority is lost afterwards, and only the bot's advice chooses the repair.
    private static Night drawDisaster(long seed) {
        var random = new SplittableRandom(seed);
        var cluster = Cluster.ofPods(
                Night.pick(random, List.of(1, 3, 3, 3, 3, 3, 5, 5)), Night.pick(random, Cluster.VERSIONS));
        var past = drawTask(random, cluster, List.of(Kind.WIPE));
        var task = drawTask(random, cluster, DISASTER_CAUSES);
        var stop = drawStop(random);
        var faults = new ArrayList<>(Night.drawFaults(random, KINDS, cluster.members(), stop.isPresent()));
        faults.remove(random.nextInt(faults.size()));
        if (task.operation() == Operation.SNAPSHOT) {
            loseMajority(cluster, task.host(), Night.pick(random, DISASTER_CAUSES))
                    .forEach(fault -> faults.add(new Night.TimedFault(Night.Moment.AFTER, 0, fault)));
        }
        return new Night(
                seed,
                cluster,
                Optional.of(past).filter(_ -> random.nextInt(4) == 0),
                task,
                faults,
                stop,
                Night.pick(random, List.of("retry", "abort")),
                random.nextBoolean());
    }

    private static Task drawTask(RandomGenerator random, Cluster cluster, List<Kind> causes) {
        var operation = cluster.members() == 1 ? Operation.RESTORE : Night.pick(random, DISASTER_OPERATIONS);
        var isHealthy = operation == Operation.SNAPSHOT || (operation == Operation.RESTORE && random.nextInt(3) == 0);
        return new Task(
                operation,
                Night.pick(random, cluster.memberHosts()),
                Optional.of(Night.pick(random, causes)).filter(_ -> !isHealthy));
    }

    private static Optional<Night.Stop> drawStop(RandomGenerator random) {
        return Optional.of(new Night.Stop(random.nextInt(100), Night.pick(random, List.of("resume", "abort"))))
                .filter(_ -> random.nextBoolean());
    }

    /// The faults that give a reason for the task. Without a cause, it meets a healthy cluster.
    static List<Fault> listCauses(Task task, Cluster cluster) {
        return task.cause()
                .map(kind -> switch (task.operation()) {
                    case RECOVER -> loseMajority(cluster, task.host(), kind);
                    case RESTORE -> lose(cluster.memberHosts(), kind);
                    default -> List.of(kind.on(task.host()));
                })
                .orElse(List.of());
    }

    private static List<Fault> loseMajority(Cluster cluster, int survivor, Kind last) {
        var others = cluster.memberHosts().stream().filter(host -> host != survivor);
        return lose(others.limit(cluster.members() / 2 + 1).toList(), last);
    }

    /// All at once: the last pod gets this fault, and the others lose their volumes.
    private static List<Fault> lose(List<Integer> hosts, Kind last) {
        return hosts.stream()
                .map(host -> (host.equals(hosts.getLast()) ? last : Kind.LOSE_DISK).on(host))
                .toList();
    }
}
