package dev.quorate.runbooks.night;

import dev.quorate.core.engine.Engine;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.simulation.SeededScheduler;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/// One process of the bot, with a console. Its threads run only when they are given a turn, so dropping it is a kill.
final class MemoryBot implements ChatPort.Live {
    static final String THREAD = "night";
    static final String WATCH = "watch";
    static final String SNAPSHOTS = "snapshots";

    private static final String ROOM = "console:ops";
    /// The thread of what the bot says unasked about its snapshots.
    private static final String ANNOUNCEMENT = "announcement";

    private static final int BRIEF = 8;

    private final SeededScheduler scheduler = new SeededScheduler();
    private final Engine engine;
    private final Optional<Clock> watching;
    private final Consumer<Line> room;
    private final Set<String> shownCards = new HashSet<>();
    private Optional<SnapshotScheduler> snapshots = Optional.empty();

    MemoryBot(
            SimulatedCluster cluster,
            EtcdPort etcd,
            HostPort hosts,
            Store store,
            Clock clock,
            boolean isWatched,
            Consumer<Line> room) {
        watching = Optional.of(clock).filter(_ -> isWatched);
        this.room = room;
        var own = cluster.inventory(List.of(ROOM));
        var inventory = new Inventory(
                own.name(),
                own.endpoints(),
                own.moreHosts(),
                own.rooms(),
                own.id(),
                own.manager(),
                Optional.of("renew-etcd"),
                own.isStatefulSet());
        engine = TestBot.builder(clock, store)
                .clusters(List.of(new TestCluster(inventory, etcd, hosts)))
                .onCall("alice", "bob", "carol")
                .watch(
                        isWatched
                                ? new WatchSettings(
                                        Map.of(inventory.name(), Set.of("etcd-oncall")),
                                        false,
                                        WatchSettings.DEFAULT_INTERVAL,
                                        Map.of(),
                                        Map.of(inventory.name(), WatchSettings.DEFAULT_HOST_CHECK_INTERVAL),
                                        true)
                                : WatchSettings.of(Map.of(), false, WatchSettings.DEFAULT_INTERVAL))
                .build();
    }

    /// Call it before `start`, and then `tickSnapshots` now and then.
    SnapshotProvider keepSnapshots(SnapshotPorts ports, Clock clock) {
        snapshots = Optional.of(engine.attachSnapshots(context -> new SnapshotScheduler(
                List.of(ports), context, () -> true, clock, task -> scheduler.begin(SNAPSHOTS, task))));
        return snapshots.get();
    }

    void tickSnapshots() {
        snapshots.ifPresent(schedule -> run(schedule::tick));
    }

    void start() {
        engine.connect(List.of(this));
        run(() -> {
            engine.recover();
            watching.ifPresent(clock -> scheduler.begin(WATCH, () -> watch(clock)));
        });
    }

    /// No broken connection brings a look forward, as with frozen hosts.
    private void watch(Clock clock) {
        try {
            while (true) {
                clock.pause(engine.watch().runOneRound());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void tick() {
        run(engine::runPeriodicTasks);
    }

    void handle(String person, String words) {
        run(() ->
                engine.handle(IncomingMessage.addressed(Account.ofId("unix", person), new Place(ROOM, THREAD), words)));
    }

    void run(Runnable work) {
        scheduler.begin("work", () -> {
            try {
                work.run();
            } catch (AuditRecord.StoreException e) {
                post("error", "", "", "the store failed: " + e.getMessage());
            }
        });
    }

    /// Returns false if all threads wait.
    boolean takeTurn(Random random) {
        return scheduler.takeYieldedFirst(random) || (scheduler.awaitMonitors() && scheduler.takeYieldedFirst(random));
    }

    @Override
    public String chat() {
        return "console";
    }

    @Override
    public boolean ownsAccounts(String accounts) {
        return true;
    }

    /// Ends the thread's turn, so that the operator can react to the line before the run goes on.
    @Override
    @SuppressWarnings("ThreadPriorityCheck")
    public void showNotice(Place place, Notice notice) {
        if (notice instanceof Notice.Incident incident) {
            Contradictions.findIn(incident.report()).ifPresent(this::postContradiction);
        }
        if (place.thread().equals(ANNOUNCEMENT)) {
            post(ANNOUNCEMENT, "", "", notice.text());
        } else {
            post(notice);
        }
        Thread.yield();
    }

    /// Leaves out the kinds that the operator does not read.
    private void post(Notice notice) {
        switch (notice) {
            case Notice.CardShown(var card) -> {
                var plan = card.request().plan();
                if (card.state() == RunState.WAITING
                        && shownCards.add(card.run().value())) {
                    var id = card.digest().brief();
                    room.accept(new Line(
                            "plan",
                            THREAD,
                            id,
                            0,
                            "waiting",
                            plan.title(),
                            plan.steps().size(),
                            card.request().rule().approvals(),
                            plan.remarkTexts()));
                }
            }
            case Notice.StepChanged(_, var plan, var mark, var state, var text) ->
                room.accept(new Line("step", THREAD, brief(plan), mark.step(), state.label(), text, 0, 0, List.of()));
            case Notice.RunChanged(_, var plan, var state, var text, _) ->
                post("run", plan, state.label(), text);
            case Notice.VoteCast vote ->
                post("vote", vote.plan(), vote.counted() ? "counted" : "not-counted", vote.text());
            case Notice.Refused refused -> {
                Contradictions.findIn(refused).ifPresent(this::postContradiction);
                post("refusal", "", "", refused.text());
            }
            case Notice.Reported(_, var report, _) -> post(report);
            case Notice.HealthSeen(var run, var isHealthy, var text) -> post("health", run, word(isHealthy), text);
            case Notice.Broken(_, var text) -> post("error", "", "", text);
            case Notice.Abridged(var whole, _) -> post(whole);
            case Notice.Timed(var answer, _) -> post(answer);
            case Notice.Answered _, Notice.Offered _, Notice.AlreadyAsked _ -> post("answer", "", "", notice.text());
            case Notice.Incident told
            when told.stage() == Notice.Incident.Stage.BEGUN && !told.calls().isEmpty() ->
                post("call", "", "", told.text());
            case Notice.Incident told
            when told.stage() == Notice.Incident.Stage.OVER -> post("resolved", "", "", told.text());
            case Notice.PlanPreviewed _,
                    Notice.QuorumShown _,
                    Notice.PlanAttached _,
                    Notice.HostLines _,
                    Notice.HostSpill _,
                    Notice.Incident _ -> {}
        }
    }

    private void postContradiction(String words) {
        post(Room.CONTRADICTION, "", "", words);
    }

    private void post(Report report) {
        Contradictions.findIn(report).ifPresent(this::postContradiction);
        var state = Optional.of(report.verdict())
                .filter(verdict -> verdict != Report.Verdict.NONE)
                .map(verdict -> word(verdict == Report.Verdict.HEALTHY));
        post(state.isPresent() ? "health" : "answer", "", state.orElse(""), report.text());
    }

    private void post(String kind, String plan, String state, String text) {
        room.accept(new Line(kind, THREAD, brief(plan), 0, state, text, 0, 0, List.of()));
    }

    private static String word(boolean isHealthy) {
        return isHealthy ? "healthy" : "unhealthy";
    }

    private static String brief(String plan) {
        return plan.substring(0, Math.min(BRIEF, plan.length()));
    }
}
