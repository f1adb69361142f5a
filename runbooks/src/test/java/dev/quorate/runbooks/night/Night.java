package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Fault.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// All that a seed decides, except the timing.
///
/// - `past`: what was done on an earlier day, without faults
/// - `stop`: whether the operator stops the run
/// - `afterHalt`: what the operator says if the run needs a person: `retry` or `abort`
/// - `hostsReturn`: whether hosts without power or network come back when the bot asks for them, or are gone for good
public record Night(
        long seed,
        Cluster cluster,
        Optional<Task> past,
        Task task,
        List<TimedFault> faults,
        Optional<Stop> stop,
        String afterHalt,
        boolean hostsReturn)
        implements Scenario {

    /// An operation, and the host that it is about if it needs one.
    /// `cause` takes the place of the operation's usual faults.
    public record Task(Operation operation, int host, Optional<Kind> cause) {

        public Task(Operation operation, int host) {
            this(operation, host, Optional.empty());
        }

        List<Fault> causes(Cluster cluster) {
            if (cluster.isStatefulSet()) {
                return PodNights.listCauses(this, cluster);
            }
            return cause.map(kind -> List.of(kind.on(host))).orElseGet(() -> operation.causes(cluster, host));
        }
    }

    /// `stop` is said when this percentage of the steps has begun, and `then` later: `resume` or `abort`.
    public record Stop(int percent, String then) {}

    public enum Moment {
        BEFORE,
        DURING,
        /// While the run is stopped or needs a person.
        HALTED,
        AFTER
    }

    /// `percent` is that of the steps, for a fault during the run. A fault whose moment never comes strikes after it.
    public record TimedFault(Moment moment, int percent, Fault fault) {
        @Override
        public String toString() {
            return moment.name().toLowerCase(Locale.ROOT) + (moment == Moment.DURING ? " at " + percent + "%" : "")
                    + ": " + fault;
        }
    }

    private static final List<Operation> PASTS = List.of(Operation.REPLACE, Operation.RECOVER, Operation.RESTORE);

    /// A kind that is listed twice is twice as likely.
    static final List<Kind> KINDS = List.of(
            Kind.KILL,
            Kind.KILL,
            Kind.WIPE,
            Kind.WIPE,
            Kind.POWER_OFF,
            Kind.REBOOT,
            Kind.STALE_DISK,
            Kind.LOSE_DISK,
            Kind.PARTITION,
            Kind.LOW_QUOTA,
            Kind.NEWER_ETCD,
            Kind.BOT_RESTART,
            Kind.BOT_DISK_FULL);

    private static final List<Kind> OUTAGE =
            List.of(Kind.KILL, Kind.POWER_OFF, Kind.PARTITION, Kind.REBOOT, Kind.WIPE, Kind.WIPE, Kind.STALE_DISK);

    public Night {
        faults = List.copyOf(faults);
    }

    public static Night draw(long seed) {
        if (seed >= PodNights.FIRST_SEED) {
            return PodNights.draw(seed);
        }
        var random = new SplittableRandom(seed);
        var cluster = new Cluster(
                random.nextInt(4) == 0 ? 5 : 3,
                pick(random, Cluster.VERSIONS.subList(0, Cluster.VERSIONS.size() - 1)),
                random.nextInt(5) == 0,
                random.nextInt(5) < 2,
                random.nextInt(5) < 2);
        var past = Optional.of(drawTask(random, PASTS, cluster)).filter(_ -> random.nextInt(4) == 0);
        var task = drawTonight(random, cluster);
        var stop = Optional.of(new Stop(random.nextInt(100), pick(random, List.of("resume", "abort"))))
                .filter(_ -> random.nextBoolean());
        var faults = random.nextBoolean()
                ? drawOutage(random, cluster, stop.isPresent())
                : drawFaults(random, KINDS, task.operation().hostsIn(cluster), stop.isPresent());
        var afterHalt = pick(random, List.of("retry", "abort"));
        var hostsReturn = random.nextBoolean();
        var all = Stream.concat(faults.stream(), drawPlaybooks(random, stop.isPresent()).stream());
        return new Night(seed, cluster, past, task, all.toList(), stop, afterHalt, hostsReturn);
    }

    Night withoutPlaybooks() {
        var others = faults.stream()
                .filter(timed -> timed.fault().kind() != Kind.PLAYBOOK)
                .toList();
        return new Night(seed, cluster, past, task, others, stop, afterHalt, hostsReturn);
    }

    /// In every third night a playbook runs at some moment, and again after the run.
    private static List<TimedFault> drawPlaybooks(RandomGenerator random, boolean isStopped) {
        var playbook = Kind.PLAYBOOK.on(0);
        return random.nextInt(3) == 0
                ? List.of(
                        new TimedFault(drawMoment(random, isStopped), random.nextInt(100), playbook),
                        new TimedFault(Moment.AFTER, 0, playbook))
                : List.of();
    }

    /// Faults that have nothing to do with each other.
    static List<TimedFault> drawFaults(RandomGenerator random, List<Kind> kinds, int hosts, boolean isStopped) {
        return Stream.generate(() -> new TimedFault(
                        drawMoment(random, isStopped),
                        random.nextInt(100),
                        pick(random, kinds).on(1 + random.nextInt(hosts))))
                .limit(random.nextInt(2, 4))
                .sorted(Comparator.comparing(TimedFault::moment).thenComparingInt(TimedFault::percent))
                .toList();
    }

    /// Faults with one cause, such as a rack without power: they hit different members at the same moment.
    private static List<TimedFault> drawOutage(RandomGenerator random, Cluster cluster, boolean isStopped) {
        var moment = drawMoment(random, isStopped);
        var percent = random.nextInt(100);
        var hosts = new ArrayList<>(cluster.memberHosts());
        Collections.shuffle(hosts, random);
        return hosts.stream()
                .limit(cluster.members() / 2 + 1)
                .map(host ->
                        new TimedFault(moment, percent, pick(random, OUTAGE).on(host)))
                .toList();
    }

    private static Moment drawMoment(RandomGenerator random, boolean isStopped) {
        return isStopped && random.nextInt(3) > 0
                ? Moment.HALTED
                : pick(random, List.of(Moment.BEFORE, Moment.DURING, Moment.DURING, Moment.AFTER));
    }

    /// A renewal needs TLS, and there takes the place of a snapshot, which every night saves anyway.
    private static Task drawTonight(RandomGenerator random, Cluster cluster) {
        var task = drawTask(
                random,
                Stream.of(Operation.values())
                        .filter(one -> one != Operation.RENEW)
                        .toList(),
                cluster);
        return task.operation() == Operation.SNAPSHOT && cluster.hasTls()
                ? new Task(Operation.RENEW, task.host())
                : task;
    }

    private static Task drawTask(RandomGenerator random, List<Operation> operations, Cluster cluster) {
        return new Task(pick(random, operations), pick(random, cluster.memberHosts()));
    }

    static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String summarize() {
        return cluster + "; " + task.operation();
    }

    @Override
    public String toString() {
        var lines = new ArrayList<String>();
        lines.add("night " + seed + ": " + cluster
                + (PodNights.hasKillingProbes(this) ? ", probes that need a quorum" : ""));
        past.ifPresent(earlier -> lines.add("earlier: " + describe(earlier)));
        lines.add("tonight: " + describe(task));
        faults.forEach(fault -> lines.add(fault.toString()));
        stop.ifPresent(order -> lines.add("stop at " + order.percent() + "%, then " + order.then()));
        lines.add("after a halt: " + afterHalt + "; hosts that are away " + (hostsReturn ? "can return" : "are gone"));
        return String.join("\n  ", lines);
    }

    private String describe(Task one) {
        return one.operation() + ", `" + one.operation().words(cluster, one.host()) + "`";
    }
}
