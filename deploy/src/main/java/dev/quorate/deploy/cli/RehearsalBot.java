package dev.quorate.deploy.cli;

import dev.quorate.chat.console.ConsoleChat;
import dev.quorate.chat.console.ListenException;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.EngineParts;
import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.rehearsal.RehearsalCluster;
import dev.quorate.core.rehearsal.RehearsalKeysCluster;
import dev.quorate.core.rehearsal.RehearsalValues;
import dev.quorate.core.runner.ManagedCluster;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.snapshot.SnapshotSource;
import dev.quorate.core.watch.PagingTargets;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.deploy.record.PageRunTexts;
import dev.quorate.etcd.snapshot.SnapshotDirectory;
import dev.quorate.http.AllowedHostNames;
import dev.quorate.http.HttpListener;
import dev.quorate.http.Routes;
import dev.quorate.http.page.PageSessions;
import dev.quorate.http.page.WebSite;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.snapshot.EtcdPrograms;
import dev.quorate.snapshot.LocalRestoreTester;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The bot of `quorate rehearse`: the real engine, watch, console and page, on a cluster in memory.
final class RehearsalBot implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RehearsalBot.class);
    static final ClusterName NAME = new ClusterName("rehearsal");
    private static final String ROOM = "console:ops";
    static final String GROUP = "etcd-oncall";

    /// Faster than the real watch, so that nobody waits for the story to begin.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    static final String REQUEST = "replace member 10.0.1.2 because its disk was wiped";
    static final List<String> QUESTIONS = List.of("why is etcd down?", "can I reboot 10.0.1.1?");
    static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final Clock clock;
    private final RehearsalKeysCluster cluster;
    private final Engine engine;
    private final ConsoleChat console;
    private final AtomicReference<Routes> routes = new AtomicReference<>(Routes.NONE);
    private final Optional<HttpListener> listener;
    private final Optional<WebSite> site;

    RehearsalBot(Path socket, Store store, Clock clock) {
        this.clock = clock;
        cluster = new RehearsalKeysCluster(NAME, 3, clock);
        var inventory = cluster.inventory(List.of(ROOM));
        var people = new MemoryPeople(Stream.of("alice", "bob", "carol")
                .collect(Collectors.toMap(RehearsalBot::account, name -> new Person(name, Set.of(GROUP)))));
        engine = createEngine(cluster, inventory, people, store, clock);
        listener = listenOnLoopback();
        var address = listener.map(open -> new WebPageAddress("http://127.0.0.1:" + open.port()));
        site = address.map(at -> new WebSite(
                new WebSite.Settings(at, people, List.of(inventory), Optional.empty()),
                new WebSite.Sources(
                        engine.watch(), store.auditRecord(), new PageRunTexts(store), new Redactor(), clock),
                new PageSessions(clock)));
        console = new ConsoleChat(
                new ConsoleChat.Settings(
                        socket,
                        List.of(ROOM),
                        ConsoleChat.AllowAs.OWNER,
                        people,
                        UnaryOperator.identity(),
                        address,
                        Optional.empty()),
                engine::complete,
                clock);
    }

    /// Creates the engine and its watch, without a console or a page.
    static Engine createEngine(RehearsalCluster cluster, Inventory inventory, People people, Store store, Clock clock) {
        var ports = List.of(ManagedCluster.of(inventory, cluster, cluster));
        return new Engine(
                new EngineParts(
                        ports,
                        Runbooks.all(),
                        ApprovalPolicy.defaults(),
                        people,
                        store,
                        CheckpointRecipients.NOBODY,
                        clock,
                        RateLimit.standard()),
                WatchSettings.of(Map.of(NAME, Set.of(GROUP)), true, POLL_INTERVAL),
                PagingTargets.OFF);
    }

    /// Lets a member die before the eyes of the watch. The console opens once the room has been told.
    void start() throws ListenException, InterruptedException {
        connect();
        cluster.wipeMemberData(2);
        engine.watch().start();
        var deadline = clock.elapsed().plus(MAX_WAIT);
        while (engine.watch().statusRemarks(NAME).isEmpty() && clock.elapsed().compareTo(deadline) < 0) {
            clock.pause(POLL_INTERVAL.dividedBy(20));
        }
        console.listen(engine);
    }

    /// Leaves the cluster healthy, and returns its keys. The plans keep their copies of keys in `folder`.
    RehearsalValues startWithKeys(Path folder) throws ListenException, InterruptedException {
        var ports = new SnapshotPorts(
                NAME,
                Optional.empty(),
                new SnapshotSource(cluster, cluster.inventory(List.of(ROOM))::endpoints),
                new SnapshotDirectory(folder),
                new LocalRestoreTester(folder, new EtcdPrograms(List.of()), clock, Path.of("/")),
                Optional.empty(),
                Optional.empty());
        engine.attachSnapshots(
                context -> new SnapshotScheduler(List.of(ports), context, () -> true, clock, Runnable::run));
        connect();
        console.listen(engine);
        return cluster.values();
    }

    private void connect() throws InterruptedException {
        site.map(WebSite::routes).ifPresent(routes::set);
        site.map(WebSite::signInLinks).ifPresent(engine::connect);
        engine.connect(List.of(console));
        engine.recover();
        engine.watch().runOneRound();
    }

    /// A new link that signs alice in. Empty if there is no page.
    Optional<String> signInLink() {
        return site.map(page -> page.signInLinks().createLink(account("alice"), ROOM));
    }

    /// A sandbox may forbid ports, and the story can do without the page.
    private Optional<HttpListener> listenOnLoopback() {
        try {
            return Optional.of(HttpListener.open(
                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
                    () -> new AllowedHostNames(List.of()),
                    routes::get,
                    HttpListener.Limits.STANDARD));
        } catch (IOException e) {
            LOG.warn("the rehearsal has no web page, because it cannot listen on loopback: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static People.Account account(String person) {
        return People.Account.ofId("unix", person);
    }

    @Override
    public void close() {
        listener.ifPresent(HttpListener::close);
        console.close();
        engine.close();
    }
}
