package dev.quorate.deploy.serve;

import dev.quorate.chat.console.ConsoleChat;
import dev.quorate.chat.console.ListenException;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.StandbyRelay;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.EngineParts;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.recording.RetentionClock;
import dev.quorate.core.runner.ManagedCluster;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.watch.PagingTargets;
import dev.quorate.core.watch.QuietPeriods;
import dev.quorate.deploy.chats.ChatService.Connection;
import dev.quorate.deploy.chats.ChatService.Dependencies;
import dev.quorate.deploy.config.ChatSettings;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.HttpSettings;
import dev.quorate.deploy.record.PageRunTexts;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.deploy.store.StoreRollbackCheck;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.PagingWiring;
import dev.quorate.deploy.wiring.SystemResolver;
import dev.quorate.http.Routes;
import dev.quorate.http.monitoring.LeaderResources;
import dev.quorate.http.monitoring.LoopHeartbeat;
import dev.quorate.http.page.WebSite;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.store.LeaderLease;
import dev.quorate.store.SqliteAuditRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The fully wired engine and its life cycle, from first reading the audit record to the last message in the rooms.
final class Bot {
    private static final Logger LOG = LoggerFactory.getLogger(Bot.class);

    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    /// The interval for polling messages that other bots stored. A user who clicked waits this long.
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final int MAX_CONNECT_POLLS = 100;
    private static final int MAX_OBSERVED_AT_START = 3;
    private static final Duration BACKLOG_INTERVAL = Duration.ofSeconds(5);
    private static final Duration STORE_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofMinutes(1);

    /// The limit of open resources. A bot has two for each cluster, plus a few.
    private static final int MAX_RESOURCES = 100_000;

    /// The resources to close at the end, in reverse order. A signal may close them while we are still opening more.
    private final Deque<AutoCloseable> openResources = new LinkedBlockingDeque<>(MAX_RESOURCES);

    private final Configuration configuration;
    private final OpenStore store;
    private final RetentionClock clock;
    private final Engine engine;
    private final ClusterConnector clusterConnector;
    private final WebServer web;
    private final Optional<WebSite> site;
    private final ReloadTracker reloads;
    private final AuditRecordTakeover takeover;
    private final SnapshotThread snapshots;
    private volatile boolean closed;
    private final List<ConsoleChat> consoles;
    private volatile boolean keepsChats;
    private List<Connection> services = List.of();

    /// Wires everything around the store, which is closed with the bot. Sends no messages yet.
    Bot(
            Configuration configuration,
            OpenStore store,
            ClusterConnector clusterConnector,
            Clock systemClock,
            WebServer web,
            ReloadTracker reloads) {
        this.web = web;
        this.reloads = reloads;
        this.configuration = configuration;
        this.store = store;
        this.clusterConnector = clusterConnector;
        closeOnStop(store.auditRecord());
        takeover = closeOnStop(new AuditRecordTakeover(
                store.auditRecord(), StoreRollbackCheck.bookmarkFor(configuration.store()), reloads));
        var kept = store.store();
        clock = new RetentionClock(
                systemClock, store.auditRecord(), findLastSighting(kept).orElseGet(systemClock::now));
        var clusters =
                configuration.clusters().stream().map(this::connectCluster).toList();
        var parts = new EngineParts(
                clusters,
                Runbooks.all(),
                configuration.policy(),
                configuration.people(),
                kept,
                connectWitnesses(),
                clock,
                RateLimit.standard());
        engine = closeOnStop(new Engine(parts, configuration.watch(), openPaging()));
        site = configuration.page().map(this::createSite);
        site.map(WebSite::signInLinks).ifPresent(engine::connect);
        snapshots = new SnapshotThread(
                configuration,
                clusters.stream().map(ManagedCluster::reader).toList(),
                engine,
                this::mayChangeClusters,
                clock);
        consoles = configuration.chats().console().stream()
                .map(console ->
                        closeOnStop(new ConsoleWiring(configuration, clock).createChat(console, engine::complete)))
                .toList();
        engine.connect(reloads.outage());
    }

    /// A store without a retention clock still shows when its bot last ran.
    private Optional<Instant> findLastSighting(Store kept) {
        return configuration.inventories().stream()
                .flatMap(cluster -> kept.revisions().last(cluster.name()).stream())
                .map(Sighting::at)
                .max(Instant::compareTo);
    }

    /// Resumes the open runs and starts listening to the chats. Closes everything if it throws.
    ///
    /// - `beforeListening`: stops whatever has been listening in this bot's place
    void start(Runnable beforeListening) throws ListenException {
        try {
            startServices(beforeListening);
        } catch (ListenException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void startServices(Runnable beforeListening) throws ListenException {
        attachChats();
        var chats = new ArrayList<ChatPort>();
        // With several bots, people use the other bots' consoles too. A single bot needs no outbox entries for that.
        consoles.forEach(console -> chats.add(store.lease().isPresent() ? new ChatPort.Shared(console) : console));
        services.forEach(service -> chats.add(service.chat()));
        engine.connect(chats);
        // Open runs do not wait until a hundred other clusters have been observed.
        if (configuration.clusters().size() <= MAX_OBSERVED_AT_START) {
            observeAtStart();
        } else if (!configuration.clusters().stream()
                .allMatch(cluster ->
                        configuration.watch().observes(cluster.inventory().name()))) {
            openResources.push(Thread.ofVirtual().name("first observation").start(this::observeAtStart)::interrupt);
        }
        recover();
        engine.addStatusWarning(reloads::statusWarning);
        runPeriodically(HOUSEKEEPING_INTERVAL, "idle connections", clusterConnector::closeIdle);
        var heartbeat = new LoopHeartbeat(clock);
        runPeriodically(TICK_INTERVAL, "expiry", () -> heartbeat.runRound(engine::runPeriodicTasks));
        var forgeries = new ForgeryMonitor(store.auditRecord(), engine::announce, clock);
        runWhileLeading(TICK_INTERVAL, "forged deliveries", forgeries::checkForgedMessages);
        runWhileLeading(HOUSEKEEPING_INTERVAL, "forged events", forgeries::checkForgedEvents);
        runWhileLeading(HOUSEKEEPING_INTERVAL, "old events", forgeries::checkOldEvents);
        clock.save();
        runWhileLeading(HOUSEKEEPING_INTERVAL, "retention clock", clock::save);
        if (store.lease().isPresent()) {
            runWhileLeading(POLL_INTERVAL, "what others kept", engine::handleStoredMessages);
            consoles.forEach(console -> runWhileLeading(
                    HOUSEKEEPING_INTERVAL,
                    "old lines for other consoles",
                    () -> StandbyRelay.dropOldEntries(store.auditRecord().outbox(), console.chat())));
        }
        closeOnStop(web.addLeaderRoutes(site.map(WebSite::routes).orElse(Routes.NONE)));
        beforeListening.run();
        for (var console : consoles) {
            console.listen(engine);
        }
        reloads.chats().listen(engine);
        engine.checkStore();
        runWhileLeading(STORE_CHECK_INTERVAL, "store check", engine::checkStore);
        awaitConnected();
        runWhileLeading(
                TICK_INTERVAL, "reloads", () -> reloads.takeAnnouncement().ifPresent(engine::announce));
        if (configuration.chats().console().map(ChatSettings.Console::allowAs).orElse(false)) {
            engine.announce(
                    "Drill: `allow-as` is on, so root can speak as anybody in the terminal chat, and approve a plan"
                            + " alone.");
        }
        for (var cluster : configuration.clusters()) {
            cluster.snapshots()
                    .ifPresent(snapshots -> snapshots
                            .ambiguity()
                            .ifPresent(why -> LOG.warn(
                                    "I save a snapshot of {} every {}. In `snapshots.every`, {}",
                                    cluster.inventory().name(),
                                    Amounts.inWords(snapshots.schedule().every()),
                                    why)));
        }
        var housekeeping =
                new Housekeeping(store, services.stream().map(Connection::chat).toList(), clock);
        runWhileLeading(TICK_INTERVAL, "housekeeping", housekeeping::runIfDue);
        engine.watch().start();
        closeOnStop(web.processHealth().markLeading(createLeaderResources(heartbeat)));
        closeOnStop(snapshots).start();
    }

    private void attachChats() {
        var chats = reloads.chats();
        openResources.push(() -> {
            if (keepsChats) {
                chats.detach();
            } else {
                chats.close();
            }
        });
        var dependencies = new Dependencies(
                store.store(),
                configuration.people()::approvers,
                engine::chooseEndpoint,
                clock,
                configuration.page(),
                ChatDecorator.NONE);
        services = chats.attach(
                configuration.chats().services(),
                dependencies,
                engine,
                store.lease().map(LeaderLease::epoch));
    }

    /// A lone bot that cannot record its start still answers questions. It writes nothing until it has started again.
    private void recover() {
        var outbox = store.auditRecord().outbox();
        var _ = reloads.outage().recheck(outbox);
        try {
            takeover.recover(engine, clock);
        } catch (StoreException e) {
            if (!(store.auditRecord() instanceof SqliteAuditRecord file)) {
                throw e;
            }
            file.refuseWrites(reloads.outage().probe(outbox).orElseThrow(() -> e));
        }
    }

    private LeaderResources createLeaderResources(LoopHeartbeat heartbeat) {
        var backlogs =
                new ChatBacklogCounter(services.stream().map(Connection::chat).toList(), store.auditRecord());
        if (configuration.http().isPresent()) {
            runWhileLeading(BACKLOG_INTERVAL, "backlogs", backlogs::refresh);
        }
        return new LeaderResources(engine.watch(), engine.watch(), engine::activity, backlogs::latestCounts, heartbeat);
    }

    private WebSite createSite(WebPageAddress address) {
        var proxy = configuration.http().flatMap(HttpSettings::proxy);
        var texts = new PageRunTexts(store.auditRecord().store());
        return new WebSite(
                new WebSite.Settings(address, configuration.people(), configuration.inventories(), proxy),
                new WebSite.Sources(engine.watch(), store.auditRecord(), texts, clusterConnector.redaction(), clock),
                web.sessions(clock));
    }

    /// Waits for the chats to connect, because "ready" means listening. A chat that is down delays this only briefly.
    private void awaitConnected() {
        try {
            for (var tenths = 0; tenths < MAX_CONNECT_POLLS && !closed && !isConnected(); tenths++) {
                Thread.sleep(100);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        services.forEach(service -> service.chat()
                .receiveFailure()
                .ifPresent(why -> LOG.warn("not connected to {} yet: {}", service.title(), why)));
    }

    private boolean isConnected() {
        return services.stream()
                .allMatch(service -> service.chat().receiveFailure().isEmpty());
    }

    /// Only logs a failure, because a bot that cannot start would not serve the other clusters either.
    private void observeAtStart() {
        try {
            engine.observeAtStart().forEach(LOG::info);
        } catch (RuntimeException e) {
            LOG.error("the first observation of the clusters failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Runs `work` periodically, such as expiring undecided plans or processing messages that arrived at other bots.
    /// An error skips only one round, and a vote checks the expiry time itself.
    private void runPeriodically(Duration pause, String name, Runnable work) {
        var thread = Thread.ofVirtual().name(name).start(() -> {
            try {
                while (true) {
                    Thread.sleep(pause);
                    try {
                        work.run();
                    } catch (RuntimeException e) {
                        LOG.error("the periodic task '{}' failed, and will run again", name, e);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        openResources.push(thread::interrupt);
    }

    private void runWhileLeading(Duration pause, String name, Runnable work) {
        runPeriodically(pause, name, () -> {
            if (store.mayChangeClusters()) {
                try {
                    work.run();
                } catch (StoreException e) {
                    LOG.debug("left out, for the store is away", e);
                }
            }
        });
    }

    /// Records the incidents that this process has seen while the store was away.
    void adoptIncidents(List<Incident> incidents) {
        engine.watch().incidents().importIncidents(incidents);
    }

    Map<ClusterName, QuietPeriods.Ends> quietPeriods() {
        return engine.watch().quietEnds();
    }

    /// Leaves the chats connected for the next bot of this process.
    void keepChatsOnStop() {
        keepsChats = true;
    }

    /// Lets each run finish its action, notifies the rooms and closes everything. Returns true if nothing was cut off.
    boolean stop(Duration within) {
        var parked = engine.parkRunsForShutdown(within);
        close();
        return parked;
    }

    private ManagedCluster connectCluster(ClusterSettings cluster) {
        var ports = clusterConnector.connect(cluster);
        ports.open().forEach(openResources::push);
        return ManagedCluster.of(
                cluster.inventory(),
                new LeaderOnlyEtcd(ports.etcd(), this::mayChangeClusters),
                new LeaderOnlyHosts(ports.hosts(), this::mayChangeClusters),
                new SystemResolver());
    }

    private PagingTargets openPaging() {
        try {
            return closeOnStop(new PagingWiring(configuration.paging())).toPaging(configuration.page());
        } catch (ConnectionBlocked e) {
            throw new StartupException("paging: " + e.getMessage() + "; " + e.advice(), e);
        }
    }

    /// Also writes the line to our own log. If systemd's journal is forwarded, that is another witness.
    private CheckpointRecipients connectWitnesses() {
        var witnesses = configuration.witnesses();
        var syslog = witnesses.syslog().map(at -> closeOnStop(new SyslogSender(at)));
        return new CheckpointRecipients(witnesses.rooms(), line -> {
            LOG.info("{}", line);
            syslog.ifPresent(log -> log.send(line));
        });
    }

    private <T extends AutoCloseable> T closeOnStop(T part) {
        openResources.push(part);
        return part;
    }

    /// Also checks `closed`, because after a reload the thread of a run that was cut off may still be alive.
    private boolean mayChangeClusters() {
        return !closed && store.mayChangeClusters();
    }

    private void close() {
        closed = true;
        while (!openResources.isEmpty()) {
            var part = openResources.pop();
            try {
                part.close();
            } catch (Exception e) {
                LOG.warn("{} did not close", part.getClass().getSimpleName(), e);
            }
        }
    }
}
