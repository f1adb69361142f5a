package dev.quorate.runbooks.stage;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.EngineParts;
import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.PagingTargets;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.Runbooks;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The bot of all tests: the real engine on a simulated cluster, with its audit record in memory and people who talk
/// to it at a console. A test that brings its own clock, store and chats takes only the engine, from `builder`.
public sealed class TestBot implements AutoCloseable permits OutboxBot, PodBot, ThreeChatBot {
    public static final Instant START = Instant.parse("2026-11-22T02:11:40Z");
    public static final String CONSOLE_ROOM = "console:ops";
    private static final Set<String> ON_CALL = Set.of("etcd-oncall");
    private static final String ETCD_VERSION = "3.4.23";
    private static final RunState[] AT_REST = {
        RunState.STOPPED, RunState.NEEDS_PERSON, RunState.DONE, RunState.FAILED, RunState.VOID
    };

    public final SettableClock clock;
    public final SimulatedCluster cluster;
    public final PortInterceptor interceptor;
    public final MemoryAuditRecord journal = new MemoryAuditRecord();

    /// Takes effect at the next start, like the fields below it. Its clusters come from `entries`.
    public final Builder configuration;

    /// Makes the entries of the configuration from the cluster.
    public Function<TestCluster, List<TestCluster>> entries = List::of;

    public List<String> rooms = List.of(CONSOLE_ROOM);
    public Optional<Distribution> manager = Optional.empty();

    /// The `cluster-id` of the configuration.
    public Optional<ClusterId> pinned = Optional.empty();

    /// The console.
    public ScriptedChat chat = new ScriptedChat("console");

    public List<ChatPort> otherChats = List.of();

    private final SimulatedCluster.Size size;
    private @Nullable Engine engine;
    private int messages;
    /// The extra text that an approver of the newest plan must type.
    private String typed = "";

    public TestBot(int size) {
        this(new SimulatedCluster.Size(size, 0, 0));
    }

    public TestBot(SimulatedCluster.Size size) {
        this(size, ETCD_VERSION);
    }

    /// Starts a bot whose cluster runs this etcd version.
    public TestBot(SimulatedCluster.Size size, String version) {
        this("prod-eu", size, version, START);
        start();
    }

    TestBot(String name, Instant now) {
        this(name, new SimulatedCluster.Size(3, 0, 0), ETCD_VERSION, now);
    }

    private TestBot(String name, SimulatedCluster.Size size, String version, Instant now) {
        this(
                size,
                now,
                clock -> new SimulatedCluster(
                        new ClusterName(name), size, Version.parse(version).orElseThrow(), clock));
    }

    TestBot(SimulatedCluster.Size size, Instant now, Function<Clock, SimulatedCluster> clusters) {
        this.size = size;
        clock = new SettableClock(now);
        cluster = clusters.apply(clock);
        interceptor = new PortInterceptor(cluster);
        configuration = builder(clock, journal.toStore());
    }

    public static TestBot unstarted(String clusterName, int members, Instant now) {
        return new TestBot(clusterName, new SimulatedCluster.Size(members, 0, 0), ETCD_VERSION, now);
    }

    public static TestBot unstarted(int members, Function<Clock, SimulatedCluster> cluster) {
        return new TestBot(new SimulatedCluster.Size(members, 0, 0), START, cluster);
    }

    /// Creates a bot with a cluster of three members. Configure it, then call `start`.
    public static TestBot unstarted(String clusterName, Instant now) {
        return new TestBot(clusterName, now);
    }

    public static Builder builder(Clock clock, Store store) {
        return new Builder(clock, store);
    }

    /// The configuration of an engine. It begins with all runbooks and the standard policy. Alice, bob and carol are
    /// on call, and dave is in no group.
    public static final class Builder {
        private final Clock clock;
        private Store store;
        private List<TestCluster> clusters = List.of();
        private List<Runbook> runbooks = Runbooks.all();
        private ApprovalPolicy policy = ApprovalPolicy.defaults();
        private People people = new MemoryPeople(Map.of(
                Account.ofId("unix", "alice"), new Person("alice", ON_CALL),
                Account.ofId("slack", "U1"), new Person("alice", ON_CALL),
                Account.ofId("unix", "bob"), new Person("bob", ON_CALL),
                Account.ofId("unix", "carol"), new Person("carol", ON_CALL),
                Account.ofId("unix", "dave"), new Person("dave", Set.of())));
        private CheckpointRecipients recipients = CheckpointRecipients.NOBODY;
        private RateLimit rateLimit = RateLimit.standard();
        private WatchSettings watch = WatchSettings.of(Map.of(), false, WatchSettings.DEFAULT_INTERVAL);
        private PagingTargets paging = PagingTargets.OFF;

        private Builder(Clock clock, Store store) {
            this.clock = clock;
            this.store = store;
        }

        public Builder store(Store store) {
            this.store = store;
            return this;
        }

        public Builder clusters(List<TestCluster> clusters) {
            this.clusters = clusters;
            return this;
        }

        public Builder runbooks(List<Runbook> runbooks) {
            this.runbooks = runbooks;
            return this;
        }

        public Builder policy(ApprovalPolicy policy) {
            this.policy = policy;
            return this;
        }

        public Builder people(People people) {
            this.people = people;
            return this;
        }

        public Builder witness(CheckpointRecipients recipients) {
            this.recipients = recipients;
            return this;
        }

        public Builder watch(WatchSettings watch) {
            this.watch = watch;
            return this;
        }

        public Builder paging(PagingTargets paging) {
            this.paging = paging;
            return this;
        }

        /// Sets the only cluster. `ports` are its etcd and its hosts.
        public <P extends EtcdPort & HostPort> Builder cluster(Inventory inventory, P ports) {
            return clusters(List.of(new TestCluster(inventory, ports, ports)));
        }

        /// Sets one rule for every risk.
        public Builder rule(Rule rule) {
            return policy(new ApprovalPolicy(
                    Map.of(Risk.CHANGING, rule, Risk.DESTRUCTIVE, rule, Risk.DISASTER, rule), Map.of()));
        }

        /// Makes these logins the only people. All are on call.
        public Builder onCall(String... logins) {
            return people(roster(List.of("unix"), logins));
        }

        public Builder withoutRateLimit() {
            rateLimit = new RateLimit(1_000_000, Duration.ofSeconds(1));
            return this;
        }

        /// Returns an engine that has no chats yet, and has not recovered. [PermitAudit] checks each of its actions.
        public Engine build() {
            var audit = new PermitAudit();
            var audited = new Store(
                    audit.wrap(store.auditRecord()),
                    store.outbox(),
                    store.inbox(),
                    store.disk(),
                    store.spool(),
                    store.revisions(),
                    store.incidents());
            var ports =
                    clusters.stream().map(cluster -> cluster.auditedBy(audit)).toList();
            return new Engine(
                    new EngineParts(ports, runbooks, policy, people, audited, recipients, clock, rateLimit),
                    watch,
                    paging);
        }
    }

    /// A rule that asks only for this many approvals from those on call.
    public static Rule approvals(int count) {
        return new Rule(count, ON_CALL, Duration.ofMinutes(15), false, false, false, false);
    }

    /// People who are on call, and have an account of their name in each of these chats.
    public static MemoryPeople roster(List<String> chats, String... names) {
        var people = new HashMap<Account, Person>();
        for (var name : names) {
            chats.forEach(kind -> people.put(Account.ofId(kind, name), new Person(name, ON_CALL)));
        }
        return new MemoryPeople(people);
    }

    public TestCluster watched() {
        return new TestCluster(inventory(), interceptor, interceptor);
    }

    /// Starts a new engine on the same audit record.
    public void start() {
        connect().recover();
    }

    /// Like `start`, but does not recover.
    final Engine connect() {
        var made = configuration.clusters(entries.apply(watched())).build();
        engine = made;
        made.connect(chats());
        return made;
    }

    List<ChatPort> chats() {
        return Stream.concat(otherChats.stream(), Stream.of(chat)).toList();
    }

    /// Where people talk unless they name a room.
    String room() {
        return CONSOLE_ROOM;
    }

    public Engine engine() {
        return Objects.requireNonNull(engine, "the bot was not started");
    }

    /// Kills the bot without notice and restarts it.
    public void dieAndReturn() {
        engine().close();
        chat = new ScriptedChat("console");
        start();
    }

    /// Sends the text in a new thread, and returns that. `who` is a login, or `bob, logged in as alice`.
    public Place says(String who, String text) {
        return says(room(), who, text);
    }

    public Place says(String room, String who, String text) {
        var place = newThread(room);
        var kind = place.chat().equals("console") ? "unix" : place.chat();
        engine().handle(IncomingMessage.addressed(Account.of(kind, who), place, text));
        return place;
    }

    public void says(Account account, String text) {
        engine().handle(IncomingMessage.addressed(account, newThread(room()), text));
    }

    public Place newThread(String room) {
        return new Place(room, "t" + ++messages);
    }

    /// Sends the text and returns the first notice in the same thread.
    public Notice reply(String who, String text) throws InterruptedException {
        var place = says(who, text);
        awaitNotice(_ -> !told(place).isEmpty());
        return told(place).getFirst();
    }

    /// Returns the first notice that fits, in the chat where people talk.
    public Notice awaitNotice(Predicate<Notice> fits) throws InterruptedException {
        return chat.await(fits, Await.DEADLINE);
    }

    /// Everything that was posted in one chat, in order. For any chat but the console, that is what the outbox holds.
    public List<Outgoing> told(String chatName) {
        return chatName.equals("console")
                ? chat.told().stream()
                        .map(told -> new Outgoing(told.place(), told.notice()))
                        .toList()
                : journal.toStore().outbox().pending(chatName, 0, 10_000).stream()
                        .map(OutboxEntry::outgoing)
                        .toList();
    }

    public List<Notice> told(Place place) {
        return told(place.chat()).stream()
                .filter(told -> told.place().equals(place))
                .map(Outgoing::notice)
                .toList();
    }

    /// The number of notices so far, in the chat where people talk.
    public int told() {
        return posted().size();
    }

    final List<Outgoing> posted() {
        return told(new Place(room(), "").chat());
    }

    public Card card(String who, String ask) throws InterruptedException {
        var notice = reply(who, ask);
        if (notice instanceof Notice.CardShown(var card)) {
            return card;
        }
        throw new IllegalStateException("no plan: " + notice.text());
    }

    /// Returns the short ID of the plan.
    public String plan(String who, String ask) throws InterruptedException {
        return prepareApproval(card(who, ask));
    }

    private String prepareApproval(Card card) {
        var request = card.request();
        typed = request.rule().typeClusterName() ? " on " + inventory().name() + " because it is time" : "";
        return request.digest().brief();
    }

    public String plan(String ask) throws InterruptedException {
        return plan("alice", ask);
    }

    /// Asks, and has it approved by as many as it takes.
    public void runs(String ask) throws InterruptedException {
        approve(plan(ask + " because it is time"));
    }

    public void approve(Card card) throws InterruptedException {
        approve(prepareApproval(card));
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
        return awaitNotice(found -> isInState(found, wanted));
    }

    /// Like `awaits`, but skips the first `told` notices.
    public Notice awaitsAfter(int told, RunState... states) throws InterruptedException {
        var wanted = Set.of(states);
        awaitNotice(_ -> after(told, wanted).isPresent());
        return after(told, wanted).orElseThrow();
    }

    /// The acknowledgment of an order carries the state at that moment, which no test waits for.
    private static boolean isInState(Notice found, Set<RunState> wanted) {
        return found instanceof Notice.RunChanged run
                && wanted.contains(run.state())
                && !run.text().startsWith("heard: ");
    }

    private Optional<Notice> after(int told, Set<RunState> states) {
        return posted().stream()
                .skip(told)
                .map(Outgoing::notice)
                .filter(found -> isInState(found, states))
                .findFirst();
    }

    /// Sends `stop` and waits until it is recorded. Use it while the bot is held up.
    public void stops(String who) throws InterruptedException {
        says(who, "stop");
        awaitNotice(found -> found.text().contains("asked to stop"));
    }

    public void tick() {
        engine().runPeriodicTasks();
    }

    public RunProgress newestRun() {
        return RunProgress.of(journal.entries(journal.runs().getFirst()));
    }

    /// What the newest run has on record.
    public List<RunEvent> record() {
        return journal.entries(journal.runs().getFirst()).stream()
                .map(RunEntry::event)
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
        engine().close();
        PermitAudit.assertNoViolation();
    }

    private Inventory inventory() {
        var own = cluster.inventory(rooms);
        return new Inventory(
                own.name(),
                own.endpoints(),
                own.moreHosts(),
                own.rooms(),
                pinned,
                manager,
                Optional.empty(),
                own.isStatefulSet());
    }
}
