package dev.quorate.runbooks.night;

import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotSchedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A night about the choice among the copies of the data. The keys have values, the bot takes snapshots on a schedule,
/// and a second accident follows the repair of the first.
///
/// - `aftermath`: how long the schedule runs on at the end, before the moments that were offered are tried
record DataNight(
        long seed,
        Cluster cluster,
        SnapshotSchedule schedule,
        boolean isWatched,
        List<Accident> accidents,
        Duration aftermath)
        implements Scenario {

    /// `deploy/testbed/nights` knows it too.
    static final long FIRST_SEED = 1_000_000_000;

    /// From this seed up to the ordinary ones, the bot is as `quorate init` leaves it, on a machine without etcd. The
    /// other nights draw their settings, because retention must have removed something before it can be judged.
    static final long FIRST_SHIPPED_SEED = 1_500_000_000;

    /// From this seed on, a night has only ordinary work, and no accident.
    static final long FIRST_ORDINARY_SEED = 2_000_000_000;

    /// Work that looks like a loss of data.
    private static final List<Step> WORK =
            List.of(Step.LARGE_TRANSACTIONS, Step.QUEUE, Step.REVERTED_IMPORT, Step.PURGE);

    /// A step that is listed twice is twice as likely.
    private static final List<Step> BEFORE = List.of(
            Step.WRITE,
            Step.WRITE,
            Step.WRITE,
            Step.SNAPSHOT,
            Step.SNAPSHOT,
            Step.RETENTION,
            Step.COMPACT,
            Step.COPY_DISKS,
            Step.BOT_RESTART);

    private static final List<Step> MEANWHILE =
            List.of(Step.ORDER, Step.ORDER, Step.SNAPSHOT, Step.SNAPSHOT, Step.COMPACT);

    /// These are twice as likely as the others.
    private static final List<Kind> COMMON = List.of(Kind.ALL_KEYS_DELETED, Kind.PREFIX_DELETED, Kind.DISKS_LOST);

    private static final List<RetentionPolicy> RETENTIONS = List.of(
            RetentionPolicy.keepLast(2),
            RetentionPolicy.keepLast(4),
            new RetentionPolicy(0, 24, 7, 4, 0, 0),
            new RetentionPolicy(2, 3, 2, 0, 0, 0));

    private static final List<Duration> AFTERMATHS =
            List.of(Duration.ZERO, Duration.ZERO, Duration.ofHours(5), Duration.ofDays(6));

    /// What happens in ordinary life.
    enum Step {
        /// Clients create, change and delete a few keys.
        WRITE,
        /// Clients create a few keys.
        ORDER,
        /// Time passes until the next snapshot is taken.
        SNAPSHOT,
        /// The same, four times.
        RETENTION,
        COMPACT,
        /// Somebody copies the disks, for `OLDER_DISKS`.
        COPY_DISKS,
        BOT_RESTART,

        /// A controller overwrites its objects in transactions of 64 keys, and the history is compacted.
        LARGE_TRANSACTIONS,

        /// A backlog of ten times all other keys builds up, and workers take its jobs one by one.
        QUEUE,

        /// A script imports twice as many keys as there are, and people undo that with the command of `changes`.
        REVERTED_IMPORT,

        /// People delete most keys on purpose, and confirm that with `accept data loss`, and save the snapshot it asks
        /// for.
        PURGE,

        /// People ask for `restart members`.
        RESTART,

        /// Before anybody has reacted to an accident, all disks are lost too.
        DISKS_DIE,

        /// The same, but the members start with empty disks.
        DISKS_EMPTIED
    }

    enum Kind {
        /// Nothing goes wrong.
        NONE,

        /// A client deletes all keys with one request.
        ALL_KEYS_DELETED,
        /// The same for the largest prefix, which has most keys.
        PREFIX_DELETED,
        /// All data directories are lost, with the backups in them. etcd stays stopped.
        DISKS_LOST,
        /// The same for a majority.
        MOST_DISKS_LOST,
        /// The same, and the others have been down during the last writes.
        NEWEST_DISKS_LOST,
        /// The data of each member is deleted, and etcd is started. Backups beside it stay.
        EMPTIED,
        MOST_EMPTIED,
        /// Like `EMPTIED`, but the data is moved aside.
        MOVED_ASIDE,
        /// Each member is started with an earlier copy of its disk.
        OLDER_DISKS,
        MOST_OLDER_DISKS,
        /// Only people know of it. They restore the last moment before it that `snapshots` offers.
        WRONG_VALUE,
        /// The same, and then they see that another wrong value is older.
        OLDER_WRONG_VALUE;

        /// Those after which somebody can bring the data back without the bot.
        private static final Set<Kind> OF_ALL_DISKS = EnumSet.of(DISKS_LOST, EMPTIED, MOVED_ASIDE, OLDER_DISKS);

        private static final Set<Kind> OF_MAJORITY =
                EnumSet.of(MOST_DISKS_LOST, NEWEST_DISKS_LOST, MOST_EMPTIED, MOST_OLDER_DISKS);
    }

    /// Who brings the data back. After a repair by hand, people still do what the bot says.
    enum Repair {
        ADVICE,
        /// A backup from the moment of the accident is restored by hand, under a new cluster id.
        RESTORE_BY_HAND,
        /// The disks return as they were at the accident.
        DISKS_RETURN
    }

    /// `meanwhile` happens between the accident and the first question.
    record Accident(List<Step> before, Kind kind, List<Step> meanwhile, Repair repair) {
        @Override
        public String toString() {
            return before + ", " + kind + ", " + meanwhile + ", " + repair;
        }
    }

    static DataNight draw(long seed) {
        // A generator of its own keeps the accidents of each seed as they are.
        var random = new SplittableRandom(seed).split();
        var plain = drawWithoutWork(seed);
        var isOrdinary = seed >= FIRST_ORDINARY_SEED;
        var accidents = plain.accidents.stream()
                .map(one -> isOrdinary ? toOrdinaryWork(one, random) : addWork(one, random))
                .toList();
        var schedule = plain.isAsShipped() ? Nights.SHIPPED_SNAPSHOTS : plain.schedule;
        var isWatched = isOrdinary || plain.isAsShipped() || plain.isWatched;
        return new DataNight(seed, plain.cluster, schedule, isWatched, accidents, plain.aftermath);
    }

    boolean isAsShipped() {
        return seed >= FIRST_SHIPPED_SEED && seed < FIRST_ORDINARY_SEED;
    }

    private static Accident addWork(Accident plain, RandomGenerator random) {
        var meanwhile = new ArrayList<>(plain.meanwhile());
        if (List.of(Kind.ALL_KEYS_DELETED, Kind.PREFIX_DELETED).contains(plain.kind()) && random.nextInt(3) == 0) {
            meanwhile.add(Night.pick(random, List.of(Step.DISKS_DIE, Step.DISKS_EMPTIED)));
        }
        var before = insert(plain.before(), drawSteps(random, WORK, random.nextInt(2)), random);
        return new Accident(before, plain.kind(), meanwhile, plain.repair());
    }

    private static Accident toOrdinaryWork(Accident plain, RandomGenerator random) {
        var work = new ArrayList<>(drawSteps(random, WORK, random.nextInt(1, 3)));
        work.add(Step.RESTART);
        return new Accident(insert(plain.before(), work, random), Kind.NONE, plain.meanwhile(), Repair.ADVICE);
    }

    private static List<Step> insert(List<Step> steps, List<Step> more, RandomGenerator random) {
        var all = new ArrayList<>(steps);
        more.forEach(step -> all.add(random.nextInt(all.size() + 1), step));
        return all;
    }

    /// Draws only the accidents, and the small writes between them.
    static DataNight drawWithoutWork(long seed) {
        var random = new SplittableRandom(seed);
        var cluster = new Cluster(
                Night.pick(random, List.of(1, 1, 3, 3, 3, 3, 5)),
                Night.pick(random, Cluster.VERSIONS.subList(0, Cluster.VERSIONS.size() - 1)),
                random.nextInt(5) == 0,
                false,
                false);
        var schedule = new SnapshotSchedule(
                Duration.ofHours(Night.pick(random, List.of(1, 1, 6))),
                Night.pick(random, RETENTIONS),
                random.nextInt(3) > 0 ? Optional.of(ChangeLogSettings.DEFAULT) : Optional.empty());
        var accidents = List.of(drawAccident(random, cluster), drawAccident(random, cluster));
        return new DataNight(seed, cluster, schedule, random.nextBoolean(), accidents, Night.pick(random, AFTERMATHS));
    }

    private static Accident drawAccident(RandomGenerator random, Cluster cluster) {
        var kinds = Stream.concat(Stream.of(Kind.values()), COMMON.stream())
                .filter(kind -> kind != Kind.NONE)
                .filter(kind -> cluster.members() > 1 || !Kind.OF_MAJORITY.contains(kind))
                .toList();
        var kind = Night.pick(random, kinds);
        var repair = Kind.OF_ALL_DISKS.contains(kind) && random.nextInt(3) == 0
                ? Night.pick(random, List.of(Repair.RESTORE_BY_HAND, Repair.DISKS_RETURN))
                : Repair.ADVICE;
        var before = new ArrayList<>(drawSteps(random, BEFORE, random.nextInt(5)));
        before.add(Step.WRITE);
        return new Accident(before, kind, drawSteps(random, MEANWHILE, random.nextInt(3)), repair);
    }

    private static List<Step> drawSteps(RandomGenerator random, List<Step> steps, int count) {
        return Stream.generate(() -> Night.pick(random, steps)).limit(count).toList();
    }

    @Override
    public String summarize() {
        return cluster + "; "
                + accidents.stream().map(one -> one.kind().toString()).collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        var lines = new ArrayList<String>();
        lines.add("night " + seed + ": " + cluster + (isWatched ? ", watched" : ""));
        lines.add("snapshots every " + schedule.every().toHours() + " h, keeping "
                + schedule.keep().describe() + (schedule.changeLog().isPresent() ? ", with" : ", without")
                + " a change log");
        accidents.forEach(accident -> lines.add(accident.toString()));
        lines.add("then " + aftermath.toHours() + " h pass");
        return String.join("\n  ", lines);
    }
}
