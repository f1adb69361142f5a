package dev.quorate.runbooks.simulation;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.runbooks.stage.Story;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The whole simulation of one seed, from the ask to the last message.
final class World {
    static final Duration TICK = Duration.ofSeconds(20);
    private static final Duration TROUBLE = Duration.ofMinutes(25);
    private static final Duration GRACE = Duration.ofSeconds(20);
    private static final Duration END = Duration.ofMinutes(60);

    final SeedVersion draw;
    final Random random;
    final FaultOdds odds;
    final Time time = new Time();
    final Store memory = new MemoryAuditRecord().toStore();
    final SimulatedCluster cluster;
    final Latencies latencies;
    final InvariantChecker checker = new InvariantChecker(this);
    final GroundTruth truth = new GroundTruth(this);
    final SimulatedPeople people = new SimulatedPeople(this);
    /// The number of faults in the cluster so far.
    int faults;

    private final Story story;
    private final List<String> record = new ArrayList<>();
    private final Map<RunId, RunProgress> runs = new TreeMap<>();
    private final Map<String, FaultyChat> posts = new TreeMap<>();
    private final FaultInjector injector;
    private Optional<InvariantViolation> broken = Optional.empty();
    private SimulatedProcess process;
    private boolean broughtBackSoon;
    private final RestartAudit restartAudit = new RestartAudit();
    /// Whether somebody sets the clock whenever it may do harm.
    private final boolean isRestless;

    World(SeedVersion draw, long seed) {
        this.draw = draw;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        odds = new FaultOdds(random);
        story = odds.oneOf(Story.values());
        latencies = new Latencies(odds, draw);
        isRestless = draw.isCrowded() && odds.is(0.3);
        cluster = new SimulatedCluster(
                new ClusterName("prod-eu"),
                story.size(),
                Version.parse(story.version()).orElseThrow(),
                new TrueClock());
        story.inject(cluster);
        posts.put("slack", new FaultyChat(this, "slack"));
        posts.put("discord", new FaultyChat(this, "discord"));
        injector = new FaultInjector(this, story.size().members());
        process = begun();
    }

    /// Runs the simulation and returns its log lines. Throws the first broken promise.
    List<String> lived() {
        note(story.name());
        if (draw.isCrowded()) {
            people.askers.ask(story, leading());
        } else {
            ask();
        }
        injector.begin();
        time.in(TICK, this::tick);
        time.in(TROUBLE, this::calm);
        do {
            settle();
        } while (time.elapsed().compareTo(END) < 0 && time.goOn());
        ended();
        return record;
    }

    private void ask() {
        var ask = story.ask(leading()) + " because it is time";
        people.asks("alice", ask, Duration.ofSeconds(1));
        if (odds.is(0.2)) {
            people.asks("carol", ask, odds.seconds(1, 200));
        }
        people.asks("carol", ask, odds.seconds(400, 1200));
    }

    private void settle() {
        while (process.takesTurn()) {
            fail();
        }
        fail();
    }

    private void fail() {
        if (broken.isPresent()) {
            throw broken.get();
        }
    }

    private int leading() {
        return IntStream.rangeClosed(1, story.size().members())
                .filter(number -> cluster.memberOn(number).equals(cluster.leader()))
                .findFirst()
                .orElse(0);
    }

    private TestCluster watchedBy(SimulatedProcess bot) {
        var inventory = cluster.inventory(List.of("slack:C1", "discord:1"));
        var network = new FaultyNetwork(this, bot);
        var early = new EarlyNetwork(network);
        return draw.triesHosts()
                ? new TestCluster(inventory, network, network)
                : new TestCluster(inventory, early, early);
    }

    private SimulatedProcess begun() {
        var made = new SimulatedProcess(
                this,
                self -> TestBot.builder(self, new FaultyStore(this, self).store())
                        .clusters(List.of(watchedBy(self)))
                        .people(SimulatedPeople.roster())
                        .build());
        truth.begins();
        if (draw.isCrowded()) {
            restartAudit.begins(memory.auditRecord().openRuns());
            time.in(RestartAudit.AT_MOST, () -> {
                if (made.lives()) {
                    keeps(restartAudit::hasSpoken);
                }
            });
        }
        made.handle("main", engine -> {
            engine.connect(List.copyOf(posts.values()));
            if (unlessTheStoreFails(engine::recover)) {
                made.hasRecovered();
            } else if (draw.isCrowded()) {
                kill();
            }
        });
        return made;
    }

    private void tick() {
        if (process.listens()) {
            process.handle("tick", engine -> {
                var _ = unlessTheStoreFails(engine::runPeriodicTasks);
            });
        }
        time.in(TICK, this::tick);
    }

    /// A bot that cannot read its record at the start exits; one that cannot write goes on and says so.
    private boolean unlessTheStoreFails(Runnable work) {
        try {
            work.run();
            return true;
        } catch (AuditRecord.StoreException e) {
            note("the store failed: " + e.getMessage());
            return false;
        }
    }

    /// Ends all faults and restarts the bot, so that work that reported a standstill continues.
    private void calm() {
        note("calm");
        injector.end();
        restart();
    }

    boolean isCalm() {
        return time.elapsed().compareTo(TROUBLE) >= 0;
    }

    void kill() {
        process.die();
        bringBackLater();
    }

    /// SIGTERM: what is under way is finished or parked in time, and then the bot ends.
    void stop() {
        note("the bot is told to stop");
        var late = time.elapsed().plus(GRACE).plusSeconds(1);
        process.handle("stop", engine -> {
            var _ = unlessTheStoreFails(() -> engine.parkRunsForShutdown(GRACE));
            keeps(() -> {
                if (time.elapsed().compareTo(late) > 0) {
                    throw new InvariantViolation("a stop took until " + time.elapsed());
                }
            });
            kill();
        });
    }

    /// Schedules a restart, as the supervisor or a person who reads of the standstill would.
    void bringBackLater() {
        if (!broughtBackSoon) {
            broughtBackSoon = true;
            time.in(odds.seconds(1, 90), this::restart);
        }
    }

    private void restart() {
        process.die();
        broughtBackSoon = false;
        note("the bot begins");
        process = begun();
        posts.values().forEach(FaultyChat::wakeSender);
    }

    @Nullable
    Failure expectMishap() {
        var mishap = isCalm() ? null : odds.mishap();
        if (mishap != null) {
            note("mishap " + mishap);
            cluster.inject(mishap);
        }
        return mishap;
    }

    /// May set the wall clock while the outcome of an action is unknown.
    void clockMayJump() {
        if (isRestless && !isCalm()) {
            time.in(odds.seconds(0, 3), () -> {
                time.skew = time.skew.plus(
                        odds.is(0.7)
                                ? odds.seconds(5, 600)
                                : odds.seconds(5, 600).negated());
                note("the wall clock jumps to " + time.skew);
            });
        }
    }

    boolean isCutOff(Address address) {
        return injector.isCutOff(address);
    }

    void recorded(RunEntry entry, List<Outgoing> outboxEntries) {
        note(entry.run() + " " + entry.sequence() + " "
                + entry.event().getClass().getSimpleName());
        if (checker.noteOwedStop(entry)) {
            return;
        }
        runs.compute(
                entry.run(), (_, before) -> before == null ? RunProgress.of(List.of(entry)) : before.withEntry(entry));
        var run = Optional.ofNullable(runs.get(entry.run())).orElseThrow();
        posts.values().forEach(faultyChat -> faultyChat.written(outboxEntries));
        keeps(() -> checker.recorded(entry));
        keeps(() -> FaultyChat.told(entry, run, outboxEntries));
        keeps(() -> people.said.recorded(entry, run));
        keeps(() -> truth.recorded(entry, run));
        keeps(() -> restartAudit.recorded(entry, time.elapsed()));
    }

    /// Stores a broken promise so that the bot cannot catch it. It then ends the simulation.
    void keeps(Runnable promise) {
        try {
            promise.run();
        } catch (InvariantViolation e) {
            broken = broken.or(() -> Optional.of(e));
        }
    }

    void note(String what) {
        record.add(time.elapsed().toMillis() + " " + what);
    }

    SimulatedProcess process() {
        return process;
    }

    FaultyChat post(String chat) {
        return Optional.ofNullable(posts.get(chat)).orElseThrow();
    }

    Collection<RunProgress> runs() {
        return runs.values();
    }

    List<Url> endpoints() {
        return cluster.inventory(List.of()).endpoints();
    }

    private void ended() {
        for (var run : runs.values()) {
            note(run.run() + " ends " + run.state());
            restartAudit.ended(run, time.elapsed());
        }
        checker.noLateAct();
        posts.values().forEach(FaultyChat::promisesKept);
        people.said.ended();
    }

    /// The cluster's clock, which is independent of the clock on the bot's machine.
    private final class TrueClock implements Clock {
        @Override
        public Instant now() {
            return time.truth();
        }

        @Override
        public void pause(Duration wait) {
            throw new IllegalStateException("a cluster waits for nobody");
        }
    }
}
