package dev.quorate.runbooks.stage;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Policy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Distribution;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.Parts;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.People.Account;
import dev.quorate.core.rehearsal.MemoryJournal;
import dev.quorate.core.rehearsal.Roster;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.Runbooks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A whole bot on the rehearsal ports, and people who talk to it.
public final class RehearsalBot implements AutoCloseable {
    public static final Instant START = Instant.parse("2026-11-22T02:11:40Z");
    private static final RunState[] AT_REST = {
        RunState.STOPPED, RunState.NEEDS_PERSON, RunState.DONE, RunState.FAILED, RunState.VOID
    };

    public final SettableClock clock = new SettableClock(START);
    public final SimulatedCluster cluster;
    public final PortInterceptor interceptor;
    public final MemoryJournal journal;
    /// Takes effect at the next start.
    public Optional<Distribution> manager = Optional.empty();

    /// Makes the entries of the configuration from the cluster. Takes effect at the next start.
    public Function<Watched, List<Watched>> entries = List::of;

    /// The `cluster-id` of the configuration. Takes effect at the next start.
    public Optional<ClusterId> pinned = Optional.empty();

    public ScriptedChat chat = new ScriptedChat("console");
    private final SimulatedCluster.Size size;
    private Engine engine;
    private int said;
    /// The extra text that an approver of the newest plan must type.
    private String typed = "";

    public RehearsalBot(int size) {
        this(new SimulatedCluster.Size(size, 0, 0));
    }

    public RehearsalBot(SimulatedCluster.Size size) {
        this(size, "3.4.23");
    }

    /// Creates a bot whose cluster runs this etcd version.
    public RehearsalBot(SimulatedCluster.Size size, String version) {
        this.size = size;
        cluster = new SimulatedCluster(
                new ClusterName("prod-eu"), size, Version.parse(version).orElseThrow(), clock);
        interceptor = new PortInterceptor(cluster);
        journal = new MemoryJournal();
        engine = open();
    }

    public Watched watched() {
        return new Watched(inventory(), interceptor, interceptor);
    }

    private Engine open() {
        var on = new Rule(1, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false);
        var destructive = new Rule(1, Set.of("etcd-oncall"), Duration.ofMinutes(15), true, false);
        var disaster = new Rule(2, Set.of("etcd-oncall"), Duration.ofMinutes(15), true, true);
        var made = new Engine(new Parts(
                entries.apply(watched()),
                Runbooks.all(),
                new Policy(Map.of(Risk.CHANGING, on, Risk.DESTRUCTIVE, destructive, Risk.DISASTER, disaster)),
                new Roster(Map.of(
                        new Account("unix", "alice"), new Person("alice", Set.of("etcd-oncall")),
                        new Account("slack", "U1"), new Person("alice", Set.of("etcd-oncall")),
                        new Account("unix", "bob"), new Person("bob", Set.of("etcd-oncall")),
                        new Account("unix", "carol"), new Person("carol", Set.of("etcd-oncall")),
                        new Account("unix", "dave"), new Person("dave", Set.of()))),
                journal.store(),
                clock));
        made.connect(List.of(chat));
        made.recover();
        return made;
    }

    /// Kills the bot without notice and restarts it.
    public void dieAndReturn() {
        engine.close();
        chat = new ScriptedChat("console");
        engine = open();
    }

    public void says(String who, String text) {
        says(new Account("unix", who), text);
    }

    public void says(Account account, String text) {
        engine.handle(new Incoming(account, new Place("console:ops", "t" + ++said), text));
    }

    /// Sends the text and returns the first notice in the same thread.
    public Notice reply(String who, String text) throws InterruptedException {
        says(who, text);
        var thread = "t" + said;
        chat.await(_ -> firstIn(thread).isPresent(), Await.DEADLINE);
        return firstIn(thread).orElseThrow();
    }

    private Optional<Notice> firstIn(String thread) {
        return chat.told().stream()
                .filter(told -> told.place().thread().equals(thread))
                .map(ScriptedChat.Told::notice)
                .findFirst();
    }

    public String plan(String ask) throws InterruptedException {
        var notice = reply("alice", ask);
        if (notice instanceof Notice.CardShown(var card)) {
            typed = card.request().rule().typeClusterName() ? " on prod-eu because it is time" : "";
            return card.request().plan().digest().brief();
        }
        throw new IllegalStateException("no plan: " + notice.text());
    }

    /// Asks, and has it approved by as many as it takes.
    public void runs(String ask) throws InterruptedException {
        approve(plan(ask + " because it is time"));
    }

    public void approve(String plan) throws InterruptedException {
        says("bob", "approve " + plan + typed);
        if (!typed.isEmpty()) {
            says("carol", "approve " + plan + typed);
        }
    }

    public String refusal(String who, String text) throws InterruptedException {
        var notice = reply(who, text);
        if (notice instanceof Notice.Refused(var refusal, _, _)) {
            return refusal.text();
        }
        throw new IllegalStateException("not refused: " + notice.text());
    }

    /// Waits for the first state in which the run has halted or ended, successfully or not.
    public Notice outcome() throws InterruptedException {
        return awaits(AT_REST);
    }

    /// Like `outcome`, but skips the first `told` notices.
    public Notice outcomeAfter(int told) throws InterruptedException {
        return awaitsAfter(told, AT_REST);
    }

    public Notice awaits(RunState... states) throws InterruptedException {
        var wanted = Set.of(states);
        return chat.await(found -> isInState(found, wanted), Await.DEADLINE);
    }

    /// Like `awaits`, but skips the first `told` notices.
    public Notice awaitsAfter(int told, RunState... states) throws InterruptedException {
        var wanted = Set.of(states);
        chat.await(_ -> after(told, wanted).isPresent(), Await.DEADLINE);
        return after(told, wanted).orElseThrow();
    }

    /// The acknowledgment of an order carries the state at that moment, which no test waits for.
    private static boolean isInState(Notice found, Set<RunState> wanted) {
        return found instanceof Notice.RunChanged run
                && wanted.contains(run.state())
                && !run.text().startsWith("heard: ");
    }

    private Optional<Notice> after(int told, Set<RunState> states) {
        return chat.told().stream()
                .skip(told)
                .map(ScriptedChat.Told::notice)
                .filter(found -> isInState(found, states))
                .findFirst();
    }

    public int told() {
        return chat.told().size();
    }

    /// Sends `stop` and waits until it is recorded. Use it while the bot is held up.
    public void stops(String who) throws InterruptedException {
        says(who, "stop");
        chat.await(found -> found.text().contains("asked to stop"), Await.DEADLINE);
    }

    public void tick() {
        engine.tick();
    }

    /// What the newest run has on record.
    public List<RunEvent> record() {
        return journal.entries(journal.runs().getFirst()).stream()
                .map(Entry::event)
                .toList();
    }

    /// The number of the host whose member leads.
    public int leading() {
        return IntStream.rangeClosed(1, size.members())
                .filter(number -> cluster.memberOn(number).equals(cluster.leader()))
                .findFirst()
                .orElse(0);
    }

    /// Returns the number of a host whose member does not lead.
    public int following() {
        return leading() == 1 ? 2 : 1;
    }

    /// Moves the leadership to the member on this host, without the bot's knowledge.
    public void leads(int number) {
        var from = cluster.inventory(List.of()).endpoints().get(leading() - 1);
        var _ = cluster.call(new EtcdCall.MoveLeader(cluster.memberOn(number)), from, Await.DEADLINE);
    }

    /// Returns the actions that took effect, without members and hosts: `Fence RemoveMember AddLearner`.
    public String kinds() {
        return cluster.acts().stream().map(act -> act.split("[ \\[]", 2)[0]).collect(Collectors.joining(" "));
    }

    public String answer(String who, String question) throws InterruptedException {
        return reply(who, question).text();
    }

    @Override
    public void close() {
        engine.close();
    }

    private Inventory inventory() {
        var own = cluster.inventory(List.of("console:ops"));
        return new Inventory(own.name(), own.endpoints(), own.moreHosts(), own.rooms(), pinned, manager);
    }
}
