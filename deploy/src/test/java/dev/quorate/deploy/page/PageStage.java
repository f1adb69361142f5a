package dev.quorate.deploy.page;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.SignInLinks;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.core.watch.WatchStatus;
import dev.quorate.deploy.forgery.HeldCluster;
import dev.quorate.deploy.record.PageRunTexts;
import dev.quorate.http.AllowedHostNames;
import dev.quorate.http.HttpListener;
import dev.quorate.http.Routes;
import dev.quorate.http.page.PageSessions;
import dev.quorate.http.page.ProxyLogin;
import dev.quorate.http.page.WebSite;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The page on loopback, over an engine with simulated clusters. A test says what the board shows.
final class PageStage implements WatchStatus, AutoCloseable {
    static final String OPS = "console:ops";
    static final String LAB = "console:lab";

    /// A secret of the bot's own.
    static final String SECRET = "marmalade-on-toast";

    final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T03:04:00Z"));
    final Store store = new MemoryAuditRecord().toStore();

    private final Map<String, HeldCluster> clusters = new LinkedHashMap<>();
    private final Map<String, Inventory> inventories = new LinkedHashMap<>();
    private final Map<ClusterName, ClusterStatus> views = Collections.synchronizedMap(new LinkedHashMap<>());
    private final ScriptedChat chat = new ScriptedChat("console");
    private final PageSessions sessions = new PageSessions(clock);
    private final Engine engine;
    private final HttpListener listener;
    private volatile Routes routes = Routes.NONE;
    private volatile SignInLinks signInLinks = (_, _) -> "";
    private AuditRecord auditRecord = store.auditRecord();
    volatile Duration lag = Duration.ZERO;

    /// Each cluster has three members, and is bound to the room given here.
    PageStage(Map<String, String> rooms) {
        this(rooms, (name, time) -> new SimulatedCluster(name, 3, time));
    }

    PageStage(Map<String, String> rooms, BiFunction<ClusterName, SettableClock, SimulatedCluster> simulation) {
        new TreeMap<>(rooms).forEach((name, room) -> {
            var cluster = simulation.apply(new ClusterName(name), clock);
            clusters.put(name, new HeldCluster(cluster));
            inventories.put(name, cluster.inventory(List.of(room)));
        });
        engine = TestBot.builder(clock, store)
                .clusters(clusters.keySet().stream().map(this::watched).toList())
                .people(people("alice", "bob", "carol"))
                .withoutRateLimit()
                .watch(WatchSettings.of(Map.of(), true, WatchSettings.DEFAULT_INTERVAL))
                .build();
        engine.connect(List.of(chat));
        engine.recover();
        try {
            listener = HttpListener.open(
                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
                    () -> new AllowedHostNames(List.of("scraped.example")),
                    () -> routes,
                    HttpListener.Limits.STANDARD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        clusters.keySet().forEach(this::look);
        configure(people("alice", "bob"), Optional.empty());
    }

    static MemoryPeople people(String... names) {
        return new MemoryPeople(Stream.of(names)
                .collect(Collectors.toMap(
                        PageStage::account, name -> new Person(name, Set.of("etcd-oncall", "only-" + name)))));
    }

    private static People.Account account(String person) {
        return People.Account.ofId("unix", person);
    }

    void configure(People people, Optional<ProxyLogin> proxy) {
        configure(people, proxy, base());
    }

    /// As a reload does.
    void configure(People people, Optional<ProxyLogin> proxy, String url) {
        var redaction = new Redactor();
        redaction.addSecrets(List.of(SECRET));
        var site = new WebSite(
                new WebSite.Settings(new WebPageAddress(url), people, List.copyOf(inventories.values()), proxy),
                new WebSite.Sources(this, auditRecord, new PageRunTexts(store), redaction, clock),
                sessions);
        signInLinks = site.signInLinks();
        routes = site.routes();
    }

    /// From now on the page cannot read the runs.
    void cutOffStore() {
        auditRecord = (AuditRecord)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {AuditRecord.class}, (_, _, _) -> {
                    throw new AuditRecord.StoreException("the database is down");
                });
        configure(people("alice", "bob"), Optional.empty());
    }

    void standBy() {
        routes = WebSite.standbyRoutes();
    }

    String base() {
        return "http://127.0.0.1:" + listener.port();
    }

    String link(String person, String room) {
        return signInLinks.createLink(account(person), room);
    }

    Visitor signedIn(String person, String room) {
        var visitor = new Visitor(base());
        visitor.signIn(link(person, room));
        return visitor;
    }

    HeldCluster held(String name) {
        return Objects.requireNonNull(clusters.get(name));
    }

    SimulatedCluster cluster(String name) {
        return held(name).cluster();
    }

    private TestCluster watched(String name) {
        return new TestCluster(Objects.requireNonNull(inventories.get(name)), held(name), held(name));
    }

    /// Puts the cluster on the board as it is now.
    ClusterStatus look(String name) {
        try {
            var seen = new Observer(clock)
                    .observe(
                            watched(name).reader(),
                            new Purpose.ForAnswer(List.of(), same -> same),
                            Set.of(Detail.CAUSES));
            var findings = Findings.detect(seen);
            return show(new ClusterStatus(
                    watched(name).inventory(),
                    true,
                    Optional.of(seen),
                    StatusHeadline.of(seen, findings),
                    new Advisor(Planner.NONE, seen).adviseOn(findings),
                    Past.NONE,
                    Optional.empty(),
                    Map.of()));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    ClusterStatus show(ClusterStatus view) {
        inventories.put(view.inventory().name().value(), view.inventory());
        views.put(view.inventory().name(), view);
        return view;
    }

    ClusterStatus showWithPast(ClusterStatus view, Past past) {
        return show(new ClusterStatus(
                view.inventory(), true, view.seen(), view.headline(), view.advice(), past, Optional.empty(), Map.of()));
    }

    /// Shows one more cluster that is like this one, from the next `configure` on.
    void twin(ClusterStatus of, String name) {
        var like = of.inventory();
        show(new ClusterStatus(
                Inventory.of(new ClusterName(name), like.endpoints(), like.moreHosts(), like.rooms()),
                true,
                of.seen(),
                of.headline().replace(like.name().value(), name),
                of.advice(),
                of.past(),
                of.quietUntil(),
                Map.of()));
    }

    /// Alice asks, and her plan waits.
    RunId ask(String cluster, String words, String reason) {
        var before = store.auditRecord().runs().size();
        clock.advance(Duration.ofSeconds(1));
        say("alice", cluster, words + " on " + cluster + " because " + reason);
        await(() -> store.auditRecord().runs().size() > before);
        return store.auditRecord().runs().getFirst();
    }

    /// `order` has `%s` for the plan.
    void decide(String person, RunId run, String order) {
        var now = progress(run);
        say(
                person,
                now.request().plan().ask().cluster().value(),
                order.formatted(now.digest().brief()));
    }

    void await(RunId run, RunState state) {
        await(() -> progress(run).state() == state);
    }

    void await(BooleanSupplier sign) {
        try {
            Await.until("the engine", sign::getAsBoolean);
        } catch (AssertionError e) {
            throw new AssertionError(String.join("\n", chat.transcript()), e);
        }
    }

    RunProgress progress(RunId run) {
        return RunProgress.of(store.auditRecord().entries(run));
    }

    /// Records an incident for which people were called. An empty `cluster` stands for the bot's own network.
    IncidentId openIncident(String cluster, String room, String headline, String cause) {
        var id = IncidentId.of(clock.now(), cluster + headline);
        record(id, new IncidentEvent.Opened(cluster, "members", List.of(room), clock.now()));
        record(id, new IncidentEvent.Diagnosed(headline, cause, "", headline));
        record(id, new IncidentEvent.Called("message", Urgency.CRITICAL, List.of("alice", "bob")));
        return id;
    }

    void record(IncidentId id, IncidentEvent event) {
        store.incidents()
                .append(new IncidentEntry(id, store.incidents().entries(id).size() + 1L, clock.now(), event));
    }

    void recordPlan(IncidentId id, RunId run) {
        var asked = progress(run);
        record(
                id,
                new IncidentEvent.PlanAsked(
                        run,
                        asked.digest().brief(),
                        asked.plan().title(),
                        asked.request().asker()));
    }

    /// Records the events of this run once more, under another id.
    void copy(RunId run, RunId as, UnaryOperator<RunEvent> change) {
        store.auditRecord()
                .entries(run)
                .forEach(entry ->
                        store.auditRecord().append(as, entry.sequence() - 1, entry.at(), change.apply(entry.event())));
    }

    private void say(String person, String cluster, String text) {
        engine.handle(IncomingMessage.addressed(
                account(person), new Place(watched(cluster).inventory().rooms().getFirst(), "t"), text));
    }

    @Override
    public List<ClusterStatus> clusters() {
        return List.copyOf(views.values());
    }

    @Override
    public Duration lag() {
        return lag;
    }

    @Override
    public void close() {
        listener.close();
        clusters.values().forEach(HeldCluster::release);
        engine.close();
    }
}
