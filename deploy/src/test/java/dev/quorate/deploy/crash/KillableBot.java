package dev.quorate.deploy.crash;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.kept.KeptCluster;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.store.SqliteAuditRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// A process to be killed: a whole bot with the real record, on a rehearsal cluster that survives. On an
/// empty record it asks for what its incident calls for; on any other it recovers. A plan that waits for votes
/// gets as many as it takes.
final class KillableBot {
    private static final String WHY = " because it is time";

    private final Halts halts;
    private final HaltingJournal journal;
    private final ScriptedChat chat = new ScriptedChat("console");
    private final Engine engine;
    private final Operation incident;

    private KillableBot(
            Operation incident,
            Halts halts,
            HaltingJournal journal,
            Store store,
            KeptCluster kept,
            SettableClock clock) {
        var cluster = new HaltingCluster(kept.ports(), clock, halts);
        this.incident = incident;
        this.halts = halts;
        this.journal = journal;
        var one = TestBot.approvals(1);
        var two = new Rule(2, Set.of("etcd-oncall"), Duration.ofMinutes(15), true, true, false, false);
        engine = TestBot.builder(
                        clock,
                        new Store(
                                journal,
                                store.outbox(),
                                store.inbox(),
                                store.disk(),
                                HostOutputSpool.NONE,
                                RevisionStore.NONE,
                                IncidentRecord.NONE))
                .cluster(kept.simulated().inventory(List.of("console:ops")), cluster)
                .policy(new ApprovalPolicy(
                        Map.of(Risk.CHANGING, one, Risk.DESTRUCTIVE, one, Risk.DISASTER, two), Map.of()))
                .onCall("alice", "bob", "carol")
                .build();
        engine.connect(List.of(chat));
        halts.onPark(this::park);
        halts.onLate(() -> kept.inject(SimulatedCluster.Failure.LATE));
    }

    public static void main(String[] arguments) throws Exception {
        var halts = new Halts(System.out);
        System.setOut(System.err);
        var incident = Operation.valueOf(arguments[1]);
        var folder = new StateFolder(Path.of(arguments[0]), incident);
        try (var record = SqliteAuditRecord.open(folder.record())) {
            var clock = new SettableClock(folder.after(Duration.parse(arguments[2]), StateFolder.entries(record)));
            var isNew = !Files.exists(folder.world());
            var cluster = folder.cluster(clock);
            if (isNew) {
                incident.inject(cluster);
            }
            new KillableBot(incident, halts, new HaltingJournal(record, halts), record.store(), cluster, clock).live();
        }
        Runtime.getRuntime().exit(0);
    }

    private void live() {
        engine.recover();
        engine.runPeriodicTasks();
        if (journal.runs().isEmpty()) {
            says("alice", incident.ask() + WHY);
            await("a plan", _ -> true);
        }
        vote();
        await("a run at rest", run -> rests(run.state()));
        var state = journal.newest().orElseThrow().state();
        engine.parkRunsForShutdown(Await.DEADLINE);
        halts.say("told "
                + chat.told().stream()
                        .map(told -> told.notice().text())
                        .findFirst()
                        .orElse(""));
        halts.say("end " + state.label());
    }

    /// Approves as each person who has not voted yet, one after the other.
    private void vote() {
        for (var who : List.of("bob", "carol")) {
            var found = journal.newest().orElseThrow();
            var needed = found.request().rule().approvals();
            if (found.state() == RunState.WAITING
                    && found.votes().size() < needed
                    && found.votes().stream().noneMatch(vote -> vote.person().equals(who))) {
                var counted = found.votes().size();
                says(who, "approve " + found.request().digest().brief() + " on prod-eu" + WHY);
                await("the vote of " + who, run -> run.votes().size() > counted || rests(run.state()));
            }
        }
    }

    private void await(String what, Predicate<RunProgress> fits) {
        Await.until(what, () -> journal.newest().filter(fits).isPresent());
    }

    private static boolean rests(RunState state) {
        return state != RunState.WAITING && state != RunState.RUNNING;
    }

    private void says(String who, String text) {
        engine.handle(IncomingMessage.addressed(Account.ofId("unix", who), new Place("console:ops", "t1"), text));
    }

    /// Parks the engine on another thread, as SIGTERM does. Returns once the engine waits for its runs.
    private void park() {
        var parking = Thread.ofPlatform().daemon().start(() -> engine.parkRunsForShutdown(Await.DEADLINE));
        Await.until(
                "an engine that parks", () -> parking.getState() == Thread.State.TIMED_WAITING || !parking.isAlive());
    }
}
