package dev.quorate.runbooks.promise;

import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// The random events that one seed produces for one cluster, on the real engine with the rehearsal ports.
final class History implements AutoCloseable {
    private static final Duration EXPIRES = Duration.ofMinutes(15);
    private static final List<String> HUMANS = List.of("alice", "bob", "carol", "dave");
    private static final Map<String, String> ROOMS = Map.of("slack", "slack:C1", "unix", "console:ops");

    private final Random random;
    private final int approvals;
    private final Machines machines = new Machines();
    private final SimulatedCluster cluster;
    private final MemoryAuditRecord journal = new MemoryAuditRecord();
    private final Store store = journal.toStore();
    private final LossyChat slack = new LossyChat();
    private final Map<RunId, ApprovalModel> promises = new HashMap<>();
    private final Map<RunId, RunProgress> folded = new HashMap<>();
    private final List<String> told = new ArrayList<>();
    private PeopleConfiguration configuration = new PeopleConfiguration(
            Map.of("alice", "alice", "bob", "bob", "carol", "carol", "dave", "dave"),
            Set.of("alice", "bob", "carol"),
            false);
    private PeopleConfiguration read = configuration;
    private int machine;
    private int said;
    private Engine engine;
    private int changes;
    /// Who last spoke about a plan, and whether root did so for them. Many configuration edits target this person.
    private String spoke = "alice";
    private boolean spokeMasked;
    /// Whether the bot began to shut down during a run.
    private volatile boolean down;
    private volatile Optional<String> broken = Optional.empty();

    History(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        approvals = is(0.5) ? 2 : 1;
        cluster = new SimulatedCluster(new ClusterName("prod-eu"), 1, machines.clock(0));
        configuration = new PeopleConfiguration(configuration.names(), configuration.oncall(), is(0.5));
        engine = begun();
    }

    /// Plays the history and returns how many changes got through.
    int lived() {
        asks();
        for (var turn = 4 + random.nextInt(9); turn > 0 && broken.isEmpty(); turn--) {
            happens();
        }
        broken.ifPresent(why -> {
            throw new IllegalStateException(why + "\n" + String.join("\n", told));
        });
        return changes;
    }

    private boolean is(double chance) {
        return random.nextDouble() < chance;
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private void happens() {
        machines.advance(Duration.ofSeconds(1));
        var open = open();
        if (open.isEmpty()) {
            asks();
            return;
        }
        var run = open.get();
        var waits = run.state() == RunState.WAITING;
        // Little can happen any more to a plan that has begun to change something.
        if (run.hasChangedAnything() && is(0.4)) {
            says(oneOf(HUMANS), "unix", false, "abort " + brief(run));
            return;
        }
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3, 4 -> {
                if (waits) {
                    votes(run);
                } else {
                    orders(run, run.state() == RunState.STOPPED ? "resume" : "retry");
                }
            }
            case 5, 6 -> {
                edits();
                if (is(0.9)) {
                    startsAgain();
                    votesOn();
                }
            }
            case 7 -> rootHelps();
            case 8 -> startsAgain();
            case 9 -> passes();
            case 10 -> card(run);
            case 11 -> sets(run);
            case 12, 13 -> wakesInThePast(run);
            case 14 -> {
                if (!waits) {
                    orders(run, "stop");
                }
            }
            default -> {
                if (is(0.2)) {
                    says(
                            oneOf(HUMANS),
                            "unix",
                            false,
                            (waits ? "deny " : "abort ") + brief(run) + (waits ? " because no" : ""));
                }
            }
        }
    }

    private void asks() {
        var who = oneOf(HUMANS);
        var chat = chat();
        var masked = masked(chat);
        var before = journal.runs().size();
        var at = machines.time();
        says(who, chat, masked, "mend it because it is time");
        if (journal.runs().size() > before) {
            var run = journal.runs().getFirst();
            if (is(0.8)) {
                slack.shows(run);
            }
            promises.put(
                    run,
                    new ApprovalModel(new ApprovalModel.Word(who, true, masked, true, false, at), EXPIRES, approvals));
        }
    }

    private void votes(RunProgress run) {
        var chat = chat();
        votes(run, chat, masked(chat));
    }

    private void votes(RunProgress run, String chat, boolean masked) {
        var cluster = is(0.1) ? " on prod-us" : is(0.1) ? " on prod-eu" : "";
        var who = voter(run);
        // A command that names another cluster applies to no plan of this cluster.
        if (cluster.equals(" on prod-us")) {
            says(who, chat, masked, "approve " + brief(run) + cluster);
            return;
        }
        hears(run, who, chat, masked, true, false);
        says(who, chat, masked, "approve " + brief(run) + cluster);
    }

    /// Mostly somebody whose vote is likely to count.
    private String voter(RunProgress run) {
        var fresh = HUMANS.stream()
                .filter(configuration.oncall()::contains)
                .filter(human -> !promises.get(run.run()).hasHeard(human))
                .toList();
        return fresh.isEmpty() || is(0.3) ? oneOf(HUMANS) : oneOf(fresh);
    }

    private void orders(RunProgress run, String word) {
        var chat = chat();
        var who = oneOf(HUMANS);
        var masked = masked(chat);
        hears(run, who, chat, masked, !word.equals("stop"), true);
        says(who, chat, masked, word + " " + brief(run));
    }

    /// Updates the model before the engine gets the command, because a change may follow immediately.
    private void hears(RunProgress run, String who, String chat, boolean masked, boolean yes, boolean again) {
        spoke = who;
        spokeMasked = masked;
        var canRead = !chat.equals("slack") || slack.checkPlanShown(run.run(), false) instanceof PlanCheck.Shown;
        if (masked && !read.allowAs()) {
            return;
        }
        Optional.ofNullable(promises.get(run.run()))
                .ifPresent(promise ->
                        promise.hears(new ApprovalModel.Word(who, yes, masked, canRead, again, machines.time())));
    }

    private String chat() {
        return is(0.5) ? "slack" : "unix";
    }

    private boolean masked(String chat) {
        return chat.equals("unix") && is(read.allowAs() ? 0.7 : 0.2);
    }

    private void edits() {
        var who = is(0.5) ? spoke : oneOf(HUMANS);
        // After root has spoken for somebody, that permission is often withdrawn soon.
        switch (spokeMasked && is(0.5) ? 5 : random.nextInt(6)) {
            case 0 -> configuration = configuration.naming(who, who + ".smith");
            case 1 -> configuration = configuration.naming(who, "");
            case 2 -> configuration = configuration.naming(who, who);
            case 3 -> {
                var oncall = new java.util.TreeSet<>(configuration.oncall());
                if (!oncall.remove(who)) {
                    oncall.add(who);
                }
                configuration = new PeopleConfiguration(configuration.names(), oncall, configuration.allowAs());
            }
            default ->
                configuration = new PeopleConfiguration(
                        configuration.names(), configuration.oncall(), !configuration.allowAs());
        }
        note("the configuration says " + configuration);
    }

    /// Restarts the bot, or lets another machine take over. Machines whose clocks differ cannot know a plan's age.
    private void startsAgain() {
        ends();
        if (!machines.isSet() && is(0.3)) {
            machine++;
        }
        begins();
    }

    private void begins() {
        note("a bot begins on machine " + machine);
        engine = begun();
        engine.recover();
        settles();
        ticks();
    }

    /// Runs the tick that the bot runs every second.
    private void ticks() {
        engine.runPeriodicTasks();
        settles();
    }

    /// No bot runs for a while, and then the clock is behind: it was set back, or the machine lost power and starts at
    /// a time long before any plan. Then somebody approves the plan that they still see.
    private void wakesInThePast(RunProgress run) {
        ends();
        machines.advance(Duration.ofSeconds(random.nextInt(1800)));
        if (machines.isSet() || (isOurs(run) && is(0.5))) {
            setsBy(-random.nextInt(1800), run);
        } else {
            machines.loseTime(++machine);
            note("a machine has lost the time");
        }
        begins();
        votesOn();
    }

    /// Allows root to speak for others for one vote only. Then somebody else approves too.
    private void rootHelps() {
        allows(true);
        waiting().ifPresent(run -> votes(run, "unix", true));
        allows(false);
        votesOn();
    }

    private void allows(boolean as) {
        if (configuration.allowAs() != as) {
            configuration = new PeopleConfiguration(configuration.names(), configuration.oncall(), as);
            note("the configuration says " + configuration);
            startsAgain();
        }
    }

    private void votesOn() {
        waiting().ifPresent(this::votes);
    }

    private Optional<RunProgress> waiting() {
        return open().filter(run -> run.state() == RunState.WAITING);
    }

    private void ends() {
        if (!engine.parkRunsForShutdown(Await.DEADLINE)) {
            throw new IllegalStateException("it does not end");
        }
        engine.close();
    }

    private void passes() {
        machines.advance(Duration.ofSeconds(is(0.2) ? 21 * 86_400 : random.nextInt(700)));
        note("time passes");
        ticks();
    }

    private void card(RunProgress run) {
        if (is(0.5)) {
            slack.loses(run.run());
        } else {
            slack.shows(run.run());
        }
        note("slack shows it: " + slack.checkPlanShown(run.run(), false));
    }

    private void sets(RunProgress run) {
        if (is(0.5)) {
            setsBy(random.nextInt(7200) - 5400, run);
        }
    }

    /// Sets the clock, unless the open plan was posted on another machine: its age could not be known then.
    private void setsBy(int seconds, RunProgress run) {
        if (isOurs(run)) {
            machines.set(Duration.ofSeconds(seconds));
            note("somebody sets the clock");
        }
    }

    private boolean isOurs(RunProgress run) {
        return run.request().origin().boot().equals(machines.clock(machine).bootId());
    }

    /// Plays events during the snapshot, which changes nothing yet.
    private Optional<CallOutcome> saving() {
        var run = open().orElseThrow();
        if (is(0.35)) {
            var who = oneOf(HUMANS);
            hears(run, who, "unix", false, false, true);
            var stop = handle(who, "unix", false, "stop " + brief(run));
            await(() -> store.inbox().unfinished(machines.clock(machine).now()).stream()
                    .noneMatch(unfinishedMessage -> unfinishedMessage.incoming().equals(stop)));
        }
        // By this point, a machine that had lost the time has it again.
        machines.findTime();
        if (is(0.3)) {
            note("the bot goes down");
            down = true;
            // Must return immediately, because the run is waiting for this call.
            var _ = engine.parkRunsForShutdown(Duration.ZERO);
        }
        return is(0.15) ? Optional.of(new CallOutcome.Refused("the disk is full")) : Optional.empty();
    }

    private void changing() {
        var run = open().orElseThrow();
        changes++;
        note("a change is made for " + brief(run));
        var promise = Optional.ofNullable(promises.get(run.run())).orElseThrow();
        var why = run.begun() > 2 || isLater(run) ? promise.brokenLater() : promise.broken(read, true);
        broken = broken.or(() -> why);
    }

    private boolean isLater(RunProgress run) {
        return journal.entries(run.run()).stream()
                        .filter(entry -> entry.event() instanceof dev.quorate.core.run.RunEvent.Intended(var mark)
                                && mark.step() > 1)
                        .count()
                > 1;
    }

    private Optional<RunProgress> open() {
        return journal.openRuns().stream()
                .map(this::progress)
                .reduce((one, other) ->
                        other.state().isUnderWay() || !one.state().isUnderWay() ? other : one);
    }

    /// Folds only the new entries, because computing a plan's digest is slow.
    private synchronized RunProgress progress(RunId run) {
        var entries = journal.entries(run);
        var known = folded.get(run);
        var now = known == null ? RunProgress.of(entries) : known;
        for (var entry : entries.subList((int) now.sequence(), entries.size())) {
            now = now.withEntry(entry);
        }
        folded.put(run, now);
        return now;
    }

    private static String brief(RunProgress run) {
        return run.request().digest().brief();
    }

    private void says(String who, String chat, boolean masked, String text) {
        handle(who, chat, masked, text);
        settles();
    }

    private IncomingMessage handle(String who, String chat, boolean masked, String text) {
        var account = new Account(chat, who, masked ? Optional.of("root") : Optional.empty(), Optional.empty());
        var id = "d" + ++said;
        note(account + " says " + text);
        var place = new Place(Optional.ofNullable(ROOMS.get(chat)).orElseThrow(), id);
        var incoming = new IncomingMessage(account, place, text, Addressing.ADDRESSED, Optional.of(id));
        engine.handle(incoming);
        return incoming;
    }

    private void settles() {
        await(() -> store.inbox().unfinished(machines.clock(machine).now()).isEmpty()
                && journal.openRuns().stream().noneMatch(run -> progress(run).state() == RunState.RUNNING));
        if (down) {
            down = false;
            if (is(0.8)) {
                edits();
            }
            startsAgain();
        }
    }

    /// Polls a hundred times as often as Await does, because every move of every history waits here.
    private void await(BooleanSupplier isSo) {
        var began = System.nanoTime();
        while (!isSo.getAsBoolean()) {
            if (System.nanoTime() - began > Await.DEADLINE.toNanos()) {
                throw new IllegalStateException("it does not come to rest\n" + String.join("\n", told));
            }
            LockSupport.parkNanos(20_000);
        }
    }

    private void note(String what) {
        synchronized (told) {
            told.add(machines.time() + " " + what);
        }
    }

    private Engine begun() {
        read = configuration;
        var rule = new Rule(approvals, Set.of("etcd-oncall"), EXPIRES, false, false, false, false);
        var interceptor = new ActionInterceptor(cluster, this::saving, this::changing);
        var made = TestBot.builder(machines.clock(machine), store)
                .cluster(cluster.inventory(List.copyOf(ROOMS.values())), interceptor)
                .runbooks(List.of(new MinimalRunbook()))
                .rule(rule)
                .people(read)
                .build();
        made.connect(List.of(slack, new ScriptedChat("console", "unix")));
        return made;
    }

    @Override
    public void close() {
        engine.close();
    }
}
