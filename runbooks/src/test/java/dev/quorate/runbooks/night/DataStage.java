package dev.quorate.runbooks.night;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.runbooks.simulation.Time;
import dev.quorate.runbooks.snapshot.ModelCluster;
import dev.quorate.runbooks.snapshot.ModelData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;

/// Where a [DataNight] is played: a simulated cluster with values, and a whole bot with its schedule of snapshots, in
/// simulated time and on the caller's thread. Clients write only when they are told to.
final class DataStage implements Console {
    /// Long enough for the bot to log a change, and to take and test a snapshot that is due.
    static final Duration MOMENT = Duration.ofSeconds(20);

    private static final ClusterName NAME = new ClusterName("prod-eu");
    private static final long FREE_BYTES = 64L << 30;
    /// The change log waits for its disk after each write.
    private static final Path MEMORY_DISK = Path.of("/dev/shm");

    private static final Duration TICKS = Duration.ofSeconds(5);
    private static final Duration SHORTEST_POLL = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);

    private final Time time = new Time();
    final Clock clock = time.clock(this::stretch);
    final SimulatedCluster cluster;
    final SimulatedMachines machines;
    final ModelCluster etcd;

    private final DataNight night;
    private final Random random;
    private final Path disk = createDisk();
    private final Store store = new MemoryAuditRecord().toStore();
    private final Queue<Line> room = new ArrayDeque<>();
    private Optional<MemoryBot> bot = Optional.empty();
    private SnapshotProvider snapshots = SnapshotProvider.NONE;
    private Duration lastNews = Duration.ZERO;
    private Duration leapEnd = Duration.ZERO;

    DataStage(DataNight night) {
        this.night = night;
        random = new Random(night.seed() * 0x9E3779B97F4A7C15L);
        var shape = night.cluster();
        cluster = new SimulatedCluster(
                NAME,
                new SimulatedCluster.Size(shape.members(), 0, 0),
                Version.parse(shape.version()).orElseThrow(),
                clock);
        machines = new SimulatedMachines(cluster, clock);
        if (!shape.usesDiscovery()) {
            machines.useStaticList();
        }
        if (random.nextBoolean()) {
            machines.assumeWorst();
        }
        shape.memberHosts().forEach(host -> cluster.leaveFree(host, FREE_BYTES));
        etcd = new ModelCluster(cluster, disk, clock);
        tick();
    }

    private static Path createDisk() {
        try {
            var parent = Files.isWritable(MEMORY_DISK) ? MEMORY_DISK : Path.of(System.getProperty("java.io.tmpdir"));
            return Files.createTempDirectory(parent, "quorate-night");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Kills the bot that runs, if there is one.
    void startBot() {
        var started = new MemoryBot(cluster, etcd, cluster, store, clock, night.isWatched(), room::add);
        snapshots = started.keepSnapshots(etcd.openSnapshotPorts(night.schedule(), !night.isAsShipped()), clock);
        started.start();
        bot = Optional.of(started);
    }

    private void tick() {
        bot.ifPresent(MemoryBot::tick);
        bot.ifPresent(MemoryBot::tickSnapshots);
        time.in(afterLeap(TICKS), this::tick);
    }

    /// Polling would be most of a night's cost, so the bot's loops pause longer, and so does a step that waits in vain.
    private Duration stretch(Duration pause) {
        return switch (Thread.currentThread().getName()) {
            case MemoryBot.WATCH -> afterLeap(pause);
            case MemoryBot.SNAPSHOTS ->
                afterLeap(pause.compareTo(SHORTEST_POLL) < 0 ? SHORTEST_POLL : longer(pause, TICKS));
            default ->
                longer(
                        pause,
                        Collections.min(List.of(time.elapsed().minus(lastNews).multipliedBy(3), LONGEST_PAUSE)));
        };
    }

    /// The shortest pauses end first, so the change log has caught up before anybody asks whether it is behind.
    private Duration afterLeap(Duration pause) {
        return longer(Duration.ZERO, leapEnd.minus(time.elapsed())).plus(pause);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /// Lets the bot work.
    void pass(Duration duration) {
        var deadline = time.elapsed().plus(duration);
        var goesOn = true;
        while (goesOn) {
            goesOn = goOn(deadline);
        }
    }

    /// Lets a long time pass in which the bot does nothing. At its end, it takes at most one snapshot.
    void leap(Duration duration) {
        pass(MOMENT);
        leapEnd = time.elapsed().plus(duration);
        pass(duration.plus(MOMENT));
    }

    private boolean goOn(Duration deadline) {
        return bot.orElseThrow().takeTurn(random) || time.goOn(deadline);
    }

    /// The stretches of the change log that `snapshots` offers.
    List<ChangeLogState.Span> listSpans() {
        return snapshots.scheduleState(NAME).changeLog().spans();
    }

    /// Returns the data that `restore cluster from WORD` would restore, and saves the time of a plan. A refusal
    /// goes into the transcript.
    Optional<ModelData> obtain(String word) {
        var results = new ArrayList<SnapshotProvider.Result>();
        bot.orElseThrow().run(() -> {
            try {
                results.add(snapshots.obtain(NAME, word, _ -> {}));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        var deadline = time.elapsed().plus(Runs.ANSWER);
        var goesOn = true;
        while (results.isEmpty() && goesOn) {
            goesOn = goOn(deadline);
        }
        if (!results.isEmpty() && results.getFirst() instanceof SnapshotProvider.Failed(var refusal)) {
            room.add(new Line("refusal of " + word, "", "", 0, "", refusal.text(), 0, 0, List.of()));
        }
        return !results.isEmpty() && results.getFirst() instanceof SnapshotProvider.Ready ready
                ? Optional.ofNullable(etcd.readSnapshots().get(ready.fileName().orElse(word)))
                : Optional.empty();
    }

    @Override
    public String clusterName() {
        return NAME.value();
    }

    @Override
    public String say(String person, String words) {
        lastNews = time.elapsed();
        bot.orElseThrow().handle(person, words);
        return MemoryBot.THREAD;
    }

    @Override
    public Optional<Line> hearUnread(Duration simulatedPause) {
        return hear(simulatedPause);
    }

    @Override
    public Optional<Line> hear(Duration patience) {
        var deadline = time.elapsed().plus(patience);
        while (room.isEmpty()) {
            if (!goOn(deadline)) {
                return Optional.empty();
            }
        }
        var line = room.remove();
        lastNews = line.state().equals("waiting") ? lastNews : time.elapsed();
        return Optional.of(line);
    }

    /// The bot's threads get no more turns, and are garbage.
    @Override
    public void close() {
        try (var files = Files.walk(disk)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
