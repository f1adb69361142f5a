package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.EngineParts;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.recording.KnownMembersStore;
import dev.quorate.core.run.Place;
import dev.quorate.core.runner.ManagedCluster;
import dev.quorate.core.watch.QuietPeriods;
import dev.quorate.core.watch.polling.WatchStore;
import dev.quorate.deploy.chats.ChatService.Dependencies;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.PagingWiring;
import dev.quorate.deploy.wiring.SystemResolver;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.store.file.RevisionFiles;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the clusters while the database is unreachable and no bot can lead. A database under Patroni fails exactly
/// when etcd loses its quorum. This watch takes no commands, can change nothing, and posts only critical incidents.
final class StorelessWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StorelessWatch.class);
    private static final String NO_COMMANDS_NOTE =
            "My own database is unreachable too. Until it is back I cannot accept commands, but `quorate diagnose`"
                    + " works on my machine. I will not update this message afterwards.";

    /// Longer than any lease. After this time another bot has led, and has its own incidents.
    private static final Duration HANDOVER_WINDOW = Duration.ofMinutes(6);

    private static final Duration MEMBERS_INTERVAL = Duration.ofSeconds(30);

    private final Configuration configuration;
    private final RevisionStore folder;
    private final ClusterConnector clusterConnector;
    private final Clock clock;
    private final Deque<AutoCloseable> openResources = new ArrayDeque<>();
    private Map<ClusterName, QuietPeriods.Ends> quietUntil = Map.of();
    private IncidentRecord incidents = IncidentRecord.NONE;
    private Duration membersDueAt = Duration.ZERO;
    private Duration closedAt = Duration.ZERO;
    private Map<String, BiConsumer<Place, Notice>> senders = Map.of();
    private boolean isRunning;

    StorelessWatch(Configuration configuration, ClusterConnector clusterConnector, Clock clock) {
        this.configuration = configuration;
        this.clusterConnector = clusterConnector;
        this.clock = clock;
        folder = RevisionFiles.inFolder(configuration.store().folder());
    }

    /// Copies the members that the leader has seen into this bot's folder, from time to time.
    synchronized void copyMembers(Outbox database) {
        if (clock.elapsed().compareTo(membersDueAt) >= 0) {
            membersDueAt = clock.elapsed().plus(MEMBERS_INTERVAL);
            var members = new KnownMembersStore(database, folder);
            for (var cluster : configuration.inventories()) {
                var _ = members.copyToFolder(cluster.name());
            }
        }
    }

    /// Keeps the periods that people set with `quiet` while this bot was the leader.
    synchronized void keepQuietPeriods(Map<ClusterName, QuietPeriods.Ends> ends) {
        quietUntil = Map.copyOf(ends);
    }

    /// Returns the critical incidents since the last `start`, and forgets them. Call it after `close`.
    synchronized List<Incident> takeIncidents() {
        var seen = clock.elapsed().minus(closedAt).compareTo(HANDOVER_WINDOW) < 0 ? incidents : IncidentRecord.NONE;
        incidents = IncidentRecord.NONE;
        return seen.all().reversed().stream()
                .map(id -> new Incident(seen.entries(id)))
                .filter(incident -> incident.eventsOf(IncidentEvent.Called.class).stream()
                        .anyMatch(call -> call.event().urgency().compareTo(Urgency.CRITICAL) >= 0))
                .toList();
    }

    /// Does nothing if it is on already. A failure is only logged, so that the bot still leads when it can.
    synchronized void start(List<ChatPort.Live> consoles) {
        if (isRunning) {
            return;
        }
        isRunning = true;
        try {
            startWatching(consoles);
        } catch (ConnectionBlocked | RuntimeException e) {
            LOG.error("I cannot watch the clusters without the store", e);
        }
    }

    private void startWatching(List<ChatPort.Live> consoles) throws ConnectionBlocked {
        var store = new MemoryAuditRecord().toStore();
        incidents = store.incidents();
        for (var cluster : configuration.inventories()) {
            folder.members(cluster.name()).ifPresent(text -> store.revisions().saveMembers(cluster.name(), text));
        }
        var paging = new PagingWiring(configuration.paging());
        openResources.push(paging);
        quietUntil.forEach(new QuietPeriods(new WatchStore(store.outbox()), clock)::setAll);
        var clusters =
                configuration.clusters().stream().map(this::connectReadOnly).toList();
        var engine = new Engine(
                new EngineParts(
                        clusters,
                        Runbooks.all(),
                        configuration.policy(),
                        configuration.people(),
                        store,
                        CheckpointRecipients.NOBODY,
                        clock,
                        RateLimit.standard()),
                configuration.watch().withoutStore(),
                paging.toPaging(configuration.page()).withoutHeartbeat());
        openResources.push(engine);
        var chats = new ArrayList<CriticalOnlyChat>();
        consoles.forEach(console -> chats.add(new CriticalOnlyChat(console.chat(), console::showNotice)));
        var dependencies = new Dependencies(
                store,
                configuration.people()::approvers,
                engine::chooseEndpoint,
                clock,
                Optional.empty(),
                ChatDecorator.NONE);
        for (var service : new ChatConnectionFactory(configuration.chats().services(), dependencies)
                .createForLeader(() -> engine)) {
            openResources.addLast(service);
            if (service.chat() instanceof ChatPort.Queued chat) {
                chats.add(new CriticalOnlyChat(chat.chat(), chat::tellUnstored));
            }
        }
        engine.connect(List.<ChatPort>copyOf(chats));
        senders = chats.stream().collect(Collectors.toMap(ChatPort::chat, CriticalOnlyChat::room));
        if (!configuration.watch().onCall().isEmpty()) {
            LOG.warn("the store is unreachable, so I watch the clusters without it");
            engine.watch().start();
        }
    }

    /// Call it after `start`.
    synchronized void tell(Place place, Notice notice) {
        Optional.ofNullable(senders.get(place.chat())).ifPresent(sender -> sender.accept(place, notice));
    }

    private ManagedCluster connectReadOnly(ClusterSettings cluster) {
        var ports = clusterConnector.connect(cluster);
        ports.open().forEach(openResources::push);
        return ManagedCluster.of(
                cluster.inventory(),
                new LeaderOnlyEtcd(ports.etcd(), () -> false),
                new LeaderOnlyHosts(ports.hosts(), () -> false),
                new SystemResolver());
    }

    /// It can be started again.
    @Override
    public synchronized void close() {
        closedAt = isRunning ? clock.elapsed() : closedAt;
        isRunning = false;
        while (!openResources.isEmpty()) {
            try {
                openResources.pop().close();
            } catch (Exception e) {
                LOG.warn("a part of the watch did not close", e);
            }
        }
    }

    /// Without the store it is unknown what people have been told, so lesser incidents would be repeated.
    private record CriticalOnlyChat(String chat, BiConsumer<Place, Notice> room, Set<String> passed)
            implements ChatPort.Live {
        CriticalOnlyChat(String chat, BiConsumer<Place, Notice> room) {
            this(chat, room, ConcurrentHashMap.newKeySet());
        }

        @Override
        public void showNotice(Place place, Notice notice) {
            if (notice instanceof Notice.Incident incident
                    && (passed.contains(incident.alarm()) || isCritical(incident))) {
                passed.add(incident.alarm());
                var rows = new ArrayList<>(incident.report().rows());
                rows.add(1, Report.Row.text(NO_COMMANDS_NOTE));
                room.accept(
                        place,
                        incident.withReport(
                                Report.of(rows).about(incident.report().findings())));
            }
        }

        private static boolean isCritical(Notice.Incident incident) {
            return (incident.cluster().isEmpty() && !incident.calls().isEmpty())
                    || incident.report().findings().stream()
                            .anyMatch(finding -> finding.severity() == Severity.CRITICAL);
        }
    }
}
