package dev.quorate.deploy.forgery;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The engine with its record and a console, on clusters in memory that each lost a member. Their clock is turned by
/// hand.
public final class ForgeryStage implements AutoCloseable {
    public static final String CONSOLE = "console:ops";

    /// The nine-member cluster that has lost its quorum. Its recovery plan fits on no card.
    public static final String LOST = "lost";

    /// The cluster whose policy demands an approval from the terminal.
    public static final String GUARDED = "guarded";

    private static final Duration LIFE_OF_A_PLAN = Duration.ofMinutes(15);

    private final SettableClock clock =
            new SettableClock(Instant.now().minus(LIFE_OF_A_PLAN).minusSeconds(60));
    private final KeptOutbox outbox;
    private final Store store;
    private final Map<String, HeldCluster> clusters = new LinkedHashMap<>();
    private final ScriptedChat console = new ScriptedChat("console", "unix");
    private final Engine engine;

    /// - `rooms`: the rooms of each cluster
    public ForgeryStage(MemoryPeople memoryPeople, Map<String, List<String>> rooms) {
        var memory = new MemoryAuditRecord().toStore();
        outbox = new KeptOutbox(memory.outbox());
        store = Store.of(memory.auditRecord(), outbox, memory.inbox());
        rooms.keySet().forEach(name -> clusters.put(name, new HeldCluster(cluster(name, clock))));
        var watched = clusters.entrySet().stream()
                .map(entry -> watched(entry.getValue(), rooms.getOrDefault(entry.getKey(), List.of())))
                .toList();
        // A forger makes a thousand attempts, and each must be refused for its own reason, not by the rate limit.
        engine = TestBot.builder(clock, store)
                .clusters(watched)
                .people(memoryPeople)
                .policy(policy())
                .withoutRateLimit()
                .build();
    }

    private static ApprovalPolicy policy() {
        var rule = new Rule(1, Set.of("etcd-oncall"), LIFE_OF_A_PLAN, true, false, true, false);
        var guarded =
                new ApprovalPolicy(Map.of(Risk.CHANGING, rule, Risk.DESTRUCTIVE, rule, Risk.DISASTER, rule), Map.of());
        return new ApprovalPolicy(ApprovalPolicy.defaults().rules(), Map.of(new ClusterName(GUARDED), guarded));
    }

    private static SimulatedCluster cluster(String name, SettableClock clock) {
        var isLost = name.equals(LOST);
        var cluster = new SimulatedCluster(new ClusterName(name), isLost ? 9 : 3, clock);
        if (isLost) {
            IntStream.rangeClosed(2, 9).forEach(cluster::wipeMemberData);
            cluster.kill(1);
        } else {
            cluster.wipeMemberData(2);
        }
        return cluster;
    }

    private static TestCluster watched(HeldCluster held, List<String> rooms) {
        return new TestCluster(held.cluster().inventory(rooms), held, held);
    }

    public Engine engine() {
        return engine;
    }

    public Store store() {
        return store;
    }

    public HeldCluster cluster(String name) {
        return Optional.ofNullable(clusters.get(name)).orElseThrow();
    }

    /// Connects this chat in addition to the console.
    public void connect(ChatPort chat) {
        engine.connect(List.of(chat, console));
        engine.recover();
    }

    /// Types at the console, with the person's name as the login.
    public void says(String person, String text) {
        engine.handle(
                IncomingMessage.addressed(Account.ofId("unix", person), new Place(CONSOLE, "said by " + person), text));
    }

    /// Waits until the run is in this state, and returns the notices shown at the console.
    public List<Notice> atTheConsole(RunState state) throws InterruptedException {
        console.await(told -> told instanceof Notice.CardShown(var card) && card.state() == state, Await.DEADLINE);
        return console.told().stream()
                .filter(told -> told.place().room().equals(CONSOLE))
                .map(ScriptedChat.Told::notice)
                .toList();
    }

    /// Waits until a console message contains these words.
    public void awaitAtTheConsole(String words) throws InterruptedException {
        console.await(told -> told.text().contains(words), Await.DEADLINE);
    }

    public Optional<RunProgress> run(String cluster) {
        return runs().stream()
                .map(this::progress)
                .filter(run -> run.request().plan().ask().cluster().value().equals(cluster))
                .findFirst();
    }

    /// Returns the metadata that this chat's sender keeps for a message, without the leading channel.
    public Optional<String> metadata(String chat, String key) {
        return store.outbox().metadata(chat, key).map(posted -> posted.substring(posted.indexOf(' ') + 1));
    }

    /// Advances the clock until the plan has expired.
    public void letExpire(OpenPlan plan) {
        clock.advance(LIFE_OF_A_PLAN.plusSeconds(1));
        engine.runPeriodicTasks();
        awaits(plan, RunState.EXPIRED);
    }

    public void awaits(OpenPlan plan, RunState state) {
        Await.until(plan.cluster() + " to be " + state.label(), () -> state(plan) == state);
    }

    /// Waits until every stored incoming message has been processed.
    public void settle() {
        Await.until(
                "an effect of everything",
                () -> store.inbox().unfinished(clock.now()).isEmpty());
    }

    public List<RunEvent> events(OpenPlan plan) {
        return store.auditRecord().entries(plan.run()).stream()
                .map(entry -> entry.event())
                .toList();
    }

    public RunState state(OpenPlan plan) {
        return progress(plan.run()).state();
    }

    /// Returns the actions performed on all clusters.
    public List<String> acts() {
        return clusters.values().stream()
                .flatMap(held -> held.cluster().acts().stream())
                .toList();
    }

    public List<RunId> runs() {
        return store.auditRecord().runs();
    }

    /// Returns the messages that were posted without an event, in order.
    public List<Outgoing> told() {
        return List.copyOf(outbox.kept());
    }

    private RunProgress progress(RunId run) {
        return RunProgress.of(store.auditRecord().entries(run));
    }

    @Override
    public void close() {
        clusters.values().forEach(HeldCluster::release);
        engine.close();
    }

    /// Advances the clock to real time. It starts in the past, and the chat mentions nobody for so old a plan.
    public void catchUp() {
        clock.advance(Duration.between(clock.now(), Instant.now()));
    }

    public void advance(Duration time) {
        clock.advance(time);
    }
}
