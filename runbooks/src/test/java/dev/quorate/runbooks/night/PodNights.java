package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Fault.Kind;
import dev.quorate.runbooks.night.Night.Task;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// Draws the nights of a StatefulSet. They have seeds of their own, so that those of hosts keep their meaning.
final class PodNights {

    /// `deploy/testbed/nights` knows it too.
    static final long FIRST_SEED = 900_000_000;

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

    private PodNights() {}

    static Night draw(long seed) {
        var random = new SplittableRandom(seed);
        var cluster = Cluster.ofPods(random.nextInt(4) == 0 ? 5 : 3, Night.pick(random, Cluster.VERSIONS));
        var past = new Task(Operation.REPLACE, Night.pick(random, cluster.memberHosts()), Optional.of(Kind.WIPE));
        var operation = Night.pick(random, OPERATIONS);
        var cause = Optional.of(Night.pick(random, CAUSES)).filter(_ -> operation == Operation.REPLACE);
        var stop = Optional.of(new Night.Stop(random.nextInt(100), Night.pick(random, List.of("resume", "abort"))))
                .filter(_ -> random.nextBoolean());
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
}
