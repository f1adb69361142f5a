package dev.quorate.runbooks.night;

import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedAdministrator;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.rehearsal.SimulatedStatefulSet;
import dev.quorate.runbooks.simulation.Time;
import dev.quorate.runbooks.stage.FailingStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The simulated cluster and a whole bot, in simulated time and on the caller's thread. The seed decides the order of
/// the bot's threads, so a night repeats exactly.
class MemoryStage implements Stage {
    private static final String NAME = "prod-eu";
    private static final String UNIT = "etcd2.service";
    private static final String DATA = "/var/lib/etcd2";
    private static final long MIB = 1 << 20;
    private static final long DATABASE = 20 * MIB;
    private static final long FREE_PAGES = 200 * MIB;
    /// The default of etcd.
    private static final long QUOTA = 2048 * MIB;

    private static final Duration WRITES = Duration.ofSeconds(4);
    private static final Duration COMPACTIONS = Duration.ofSeconds(60);
    private static final Duration TICKS = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);
    /// No client catches up with the jump of a restore.
    private static final long LONGEST_BURST = 1000;

    /// How long a fault takes to have its effect.
    private static final Duration EFFECT = Duration.ofSeconds(4);

    /// How fast they write to a cluster that has lost data.
    enum Clients {
        SLOW,
        BUSY,
        BUSY_AND_COMPACTING
    }

    private final Cluster shape;
    private final Clients clients;
    private final Random random;
    final Time time = new Time();
    private final Clock clock = time.clock(this::stretch);
    final SimulatedCluster cluster;
    final SimulatedMachines machines;
    final SimulatedAdministrator administrator;
    private final HostPort hosts;
    private final Store memory = new MemoryAuditRecord().toStore();
    private final FailingStore disk = new FailingStore(memory, Integer.MAX_VALUE, FailingStore.Manner.LOST_FOR_GOOD);
    private final Queue<Line> room = new ArrayDeque<>();
    private final BitSet acknowledged = new BitSet();
    private final boolean isWatched;
    private RevisionStore revisions = memory.revisions();
    private MemoryBot bot;
    private long highestRevision;
    private Duration lastNews = Duration.ZERO;

    MemoryStage(Night night) {
        this(night, false);
    }

    MemoryStage(Night night, boolean isWatched) {
        this(night, isWatched, Clients.values()[(int) (night.seed() % Clients.values().length)]);
    }

    MemoryStage(Night night, boolean isWatched, Clients clients) {
        this.clients = clients;
        this.isWatched = isWatched;
        shape = night.cluster();
        random = new Random(night.seed() * 0x9E3779B97F4A7C15L);
        var name = new ClusterName(NAME);
        var version = Version.parse(shape.version()).orElseThrow();
        cluster = shape.isStatefulSet()
                ? new SimulatedStatefulSet(name, shape.members(), version, clock)
                : new SimulatedCluster(name, new SimulatedCluster.Size(shape.members(), 0, 1), version, clock);
        machines = new SimulatedMachines(cluster, clock);
        administrator = new SimulatedAdministrator(cluster, clock);
        hosts = night.task().operation() == Operation.RENEW ? new HostsWithCertificates(cluster, clock) : cluster;
        if (!shape.usesDiscovery() && !shape.isStatefulSet()) {
            machines.useStaticList();
        }
        if (random.nextBoolean()) {
            machines.assumeWorst();
        }
        cluster.databases().fill(DATABASE, 0, FREE_PAGES, QUOTA);
        // Not drawn from `random`, whose next numbers decide the order of the threads.
        // A pod that outgrows its quota as it joins only halts the run, and nobody here can compact a Raft log.
        if (night.seed() % 4 == 3 && !shape.isStatefulSet()) {
            cluster.databases().keepInLogs(QUOTA);
        }
        IntStream.rangeClosed(1, cluster.inventory(List.of()).hosts().size())
                .forEach(host -> cluster.leaveFree(host, 16 * QUOTA));
        bot = startBot();
        repeat(WRITES, this::write);
        repeat(COMPACTIONS, machines::compact);
        repeat(TICKS, () -> bot.tick());
    }

    static MemoryStage of(Night night) {
        return night.cluster().isStatefulSet() ? new PodStage(night) : new MemoryStage(night);
    }

    private MemoryBot startBot() {
        var store = new Store(disk, disk, disk, Disk.UNLIMITED, HostOutputSpool.NONE, revisions, disk);
        var started = new MemoryBot(cluster, cluster, hosts, store, clock, isWatched, line -> {
            noteLine(line);
            room.add(line);
        });
        started.start();
        return started;
    }

    /// Starts a bot that remembers only revisions, as one does that cannot read the keys.
    void forgetHistory() {
        revisions = new WithoutMarks(revisions);
        bot = startBot();
    }

    private record WithoutMarks(RevisionStore store) implements RevisionStore {
        @Override
        public Optional<Sighting> last(ClusterName cluster) {
            return store.last(cluster);
        }

        @Override
        public Optional<Sighting> highest(ClusterName cluster) {
            return store.highest(cluster);
        }

        @Override
        public void save(ClusterName cluster, Sighting seen) {
            store.save(cluster, seen);
        }

        @Override
        public Optional<String> mark(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public void saveMark(ClusterName cluster, String text) {}

        @Override
        public Optional<String> members(ClusterName cluster) {
            return store.members(cluster);
        }

        @Override
        public void saveMembers(ClusterName cluster, String text) {
            store.saveMembers(cluster, text);
        }
    }

    /// Runs when the bot posts a line.
    void noteLine(Line line) {}

    /// Runs after a time in which the bot could have run.
    void noteIdle(Duration idle) {}

    /// Nothing changes while a step waits in vain, so its pauses grow. Otherwise polling would be most of a night's
    /// cost.
    private Duration stretch(Duration pause) {
        if (Thread.currentThread().getName().equals(MemoryBot.WATCH)) {
            return pause;
        }
        var idle = time.elapsed().minus(lastNews);
        return Collections.max(List.of(pause, Collections.min(List.of(idle.multipliedBy(3), LONGEST_PAUSE))));
    }

    final void repeat(Duration period, Runnable work) {
        time.in(period, () -> {
            work.run();
            repeat(period, work);
        });
    }

    private void write() {
        machines.write().forEach(acknowledged::set);
    }

    @Override
    public String clusterName() {
        return NAME;
    }

    @Override
    public String say(String person, String words) {
        bot.handle(person, words);
        return MemoryBot.THREAD;
    }

    @Override
    public Optional<Line> hearUnread(Duration simulatedPause) {
        return hear(simulatedPause);
    }

    /// A simulated step takes no time, so the client also writes at each line.
    @Override
    public Optional<Line> hear(Duration patience) {
        var deadline = time.elapsed().plus(patience);
        while (room.isEmpty()) {
            var before = time.elapsed();
            var goesOn = bot.takeTurn(random) || time.goOn(deadline);
            noteIdle(time.elapsed().minus(before));
            if (!goesOn) {
                return Optional.empty();
            }
        }
        write();
        var line = room.remove();
        lastNews = line.state().equals("waiting") ? lastNews : time.elapsed();
        return Optional.of(line);
    }

    @Override
    public void copyDisks() {
        machines.copyDisks();
    }

    @Override
    public boolean inject(Fault fault) {
        if (!canHappen(fault)) {
            return false;
        }
        highestRevision =
                Math.max(highestRevision, machines.servedRevisions().max().orElse(0));
        strike(fault.kind(), fault.host());
        awaitEffect();
        overtake();
        return true;
    }

    /// Busy clients write a cluster that has lost data past its old revision before the bot looks.
    private void overtake() {
        var missing = highestRevision - machines.servedRevisions().min().orElse(Long.MAX_VALUE);
        if (clients != Clients.SLOW && missing > 0 && missing < LONGEST_BURST) {
            LongStream.rangeClosed(0, missing).forEach(_ -> write());
            if (clients == Clients.BUSY_AND_COMPACTING) {
                machines.compact();
            }
        }
    }

    private boolean canHappen(Fault fault) {
        var host = fault.host();
        return switch (fault.kind()) {
            case PLAYBOOK -> true;
            case DAMAGE, REMOVE_MEMBER, EVICT, NEW_TEMPLATE, BAD_TEMPLATE, API_AWAY -> false;
            case BOT_RESTART, BOT_DISK_FULL -> !disk.isBroken();
            case STALE_DISK -> isUp(host) && machines.hasData(host) && machines.hasOldDisk(host);
            case WIPE, LOSE_DISK, WRONG_OWNER, UNMOUNT_DISK -> isUp(host) && machines.hasData(host);
            case KILL, POWER_OFF, REBOOT, PARTITION, LOW_QUOTA, NEWER_ETCD, NO_SPACE -> isUp(host);
        };
    }

    private boolean isUp(int host) {
        return !machines.isCutOff(host);
    }

    private void strike(Fault.Kind kind, int host) {
        switch (kind) {
            case KILL -> cluster.kill(host);
            case POWER_OFF -> {
                cluster.powerOff(host);
                machines.cutOff(host);
            }
            case REBOOT -> {
                cluster.powerOff(host);
                cluster.powerOn(host);
            }
            case WIPE -> {
                machines.emptyDisk(host);
                cluster.revive(host);
            }
            case LOSE_DISK -> machines.emptyDisk(host);
            case STALE_DISK -> {
                machines.putOldDiskBack(host);
                cluster.revive(host);
            }
            case PARTITION -> machines.cutOff(host);
            case WRONG_OWNER -> cluster.giveToRoot(host);
            case UNMOUNT_DISK -> cluster.unmount(host);
            case LOW_QUOTA -> machines.setQuota(host, DATABASE / 2);
            case NEWER_ETCD ->
                cluster.install(host, Version.parse(shape.newerVersion()).orElseThrow());
            case NO_SPACE -> cluster.databases().fill(DATABASE, QUOTA, 0, QUOTA);
            case PLAYBOOK ->
                IntStream.rangeClosed(1, shape.spare())
                        .filter(number -> isUp(number) && (number < shape.spare() || machines.hasEverHadData(number)))
                        .forEach(machines::runPlaybook);
            case DAMAGE, REMOVE_MEMBER, EVICT, NEW_TEMPLATE, BAD_TEMPLATE, API_AWAY ->
                throw new IllegalArgumentException("this stage has no pods");
            case BOT_RESTART -> bot = startBot();
            case BOT_DISK_FULL -> disk.breakDown();
        }
    }

    @Override
    public void mend(Fault fault) {
        if (fault.kind().hitsBot()) {
            disk.repair();
        } else {
            machines.reconnect(fault.host());
            if (!machines.hasPower(fault.host())) {
                cluster.powerOn(fault.host());
            }
        }
        awaitEffect();
    }

    @Override
    public void runOn(int host, String line) {
        runOn(cluster, host, line);
        awaitEffect();
    }

    static void runOn(SimulatedCluster cluster, int host, String line) {
        var at = new Address(Cluster.address(host));
        var words = line.split("[ ;]+", -1);
        var action = switch (words[0]) {
            case "mv" ->
                words[3].endsWith("/member")
                        ? new Action.PutBack(at, DATA, words[2].substring(words[2].lastIndexOf('.') + 1))
                        : new Action.SetAside(at, DATA, words[3].substring(words[3].lastIndexOf('.') + 1));
            case "rm" -> new Action.UnmaskAndReload(at, UNIT);
            case "printf" -> new Action.LockStart(at, UNIT, StartLock.Reason.UNSAFE);
            case "chown" -> new Action.ChangeOwner(at, DATA, "etcd");
            case "mount" -> new Action.Mount(at, DATA, false);
            default -> {
                if (words[1].equals("stop")) {
                    cluster.kill(host);
                }
                yield words[1].equals("start") ? new Action.Mount(at, DATA, true) : new Action.Reload(at, UNIT);
            }
        };
        var _ = cluster.execute(action, EFFECT);
    }

    @Override
    public void setQuota(int host, long bytes) {
        machines.setQuota(host, bytes);
    }

    @Override
    public void install(int host, String version) {
        cluster.install(host, Version.parse(version).orElseThrow());
        awaitEffect();
    }

    @Override
    public Set<Integer> hostsIfAllServe() {
        return machines.hostsIfAllServe();
    }

    /// Each fault has had all its effects before the operator goes on.
    @Override
    public boolean changesByItself() {
        return false;
    }

    /// The bot gets no turn meanwhile, so that whatever follows from a fault is not mixed with its acts.
    private void awaitEffect() {
        pass(EFFECT);
    }

    final void pass(Duration duration) {
        var deadline = time.elapsed().plus(duration);
        var isDue = true;
        while (isDue) {
            isDue = time.goOn(deadline);
        }
    }

    @Override
    public Truth inspect() {
        var disks = new HashMap<String, Writes>();
        machines.disks().forEach((name, changes) -> disks.put(name, Writes.of(Arrays.stream(changes))));
        return new Truth(
                Writes.of(acknowledged.stream()),
                disks,
                machines.served().stream()
                        .map(changes -> Writes.of(Arrays.stream(changes)))
                        .reduce(Writes::within),
                machines.clusterVersion().map(VersionStep::line),
                machines.hasAlarm());
    }

    /// The bot's threads get no more turns, and are garbage.
    @Override
    public void close() {
        room.clear();
    }
}
