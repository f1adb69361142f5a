package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.alert.AlertReceiver;
import dev.quorate.core.watch.alert.AlertRouter;
import dev.quorate.core.watch.alert.IncomingAlert;
import dev.quorate.core.watch.polling.HistoryStore;
import dev.quorate.core.watch.polling.PollScheduler;
import dev.quorate.core.watch.polling.WatchEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes each cluster every few seconds, on a thread of its own, so that a slow one delays no other.
public final class Watch implements WatchStatus, AlertReceiver, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /// A crash loses no more of a history's figures than this, unless the bot watches hundreds of clusters.
    private static final Duration HISTORY_SAVE_INTERVAL = Duration.ofMinutes(1);

    /// What the cluster watches share.
    record SharedParts(
            WatchSettings settings,
            WatchEnvironment around,
            QuietPeriods quiets,
            IncidentRecorder recorder,
            HistoryStore histories,
            PollScheduler pacing,
            ExecutorService threads,
            Set<ClusterName> withRoommates) {

        Duration pollInterval() {
            return settings.every();
        }

        Clock clock() {
            return around.clock();
        }

        boolean isLeadingBot() {
            return around.store().outbox().isLeader();
        }

        boolean watchesSeveral() {
            return settings.onCall().size() > 1;
        }

        boolean sharesRoom(ClusterName cluster) {
            return withRoommates.contains(cluster);
        }
    }

    private final SharedParts sharedParts;
    private final AlertRouter alertRouter;
    private final BotNetworkWatch network;
    private final List<BotHealthWatch> botHealth;
    private final List<PagerSender> pagers;
    private final Optional<HeartbeatSender> heartbeat;
    private final Map<ClusterName, ClusterWatch> watches = new LinkedHashMap<>();
    private final Map<ClusterName, WatchLoop> loops = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    public Watch(
            List<? extends ClusterReader> clusters,
            WatchSettings settings,
            WatchEnvironment around,
            QuietPeriods quiets,
            IncidentRecorder recorder,
            PagingTargets paging) {
        var inventories = clusters.stream().map(ClusterReader::inventory).toList();
        var watched = clusters.stream()
                .filter(cluster -> settings.observes(cluster.inventory().name()))
                .toList();
        var endpoints = watched.stream()
                .mapToLong(cluster -> cluster.inventory().endpoints().size())
                .sum();

        var rooms = WatchedRoom.of(inventories, settings);
        var pollScheduler = new PollScheduler(watched.size(), endpoints, settings.every(), around.clock());
        var betweenSaves = Comparators.max(HISTORY_SAVE_INTERVAL, pollScheduler.sampleInterval());
        var histories = new HistoryStore(around.store(), around.clock(), betweenSaves);
        sharedParts = new SharedParts(
                settings, around, quiets, recorder, histories, pollScheduler, threads, findRoomSharers(inventories));
        network = new BotNetworkWatch(rooms, sharedParts);
        botHealth = rooms.stream()
                .map(room -> new BotHealthWatch(room, sharedParts))
                .toList();
        pagers = paging.pagers().stream()
                .map(pager -> new PagerSender(pager, paging.webPage(), sharedParts))
                .toList();
        heartbeat = paging.heartbeat()
                .map(receiver -> new HeartbeatSender(receiver, watches.values(), this::isLateFor, sharedParts));
        alertRouter = new AlertRouter(watched);
        for (var cluster : watched) {
            var firstSample = sharedParts.pacing().firstSampleDelay(watches.size(), watched.size());
            watches.put(
                    cluster.inventory().name(),
                    new ClusterWatch(
                            cluster, sharedParts, network, firstSample, (double) watches.size() / watched.size()));
        }
    }

    private static Set<ClusterName> findRoomSharers(List<Inventory> clusters) {
        var counts = clusters.stream()
                .flatMap(cluster -> cluster.rooms().stream())
                .collect(Collectors.groupingBy(room -> room, Collectors.counting()));
        return clusters.stream()
                .filter(cluster -> cluster.rooms().stream().anyMatch(room -> counts.getOrDefault(room, 0L) > 1))
                .map(Inventory::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Continues the incidents of the last bot. Those of clusters and rooms that are no longer watched end here, so
    /// that their alerts do. So do any about housekeeping, without a word in the rooms.
    public void resumeIncidents() {
        var recorder = sharedParts.recorder();
        recorder.load();
        var sources = Stream.concat(
                        watches.keySet().stream().map(ClusterName::value),
                        botHealth.stream().map(BotHealthWatch::room))
                .collect(Collectors.toSet());
        var ended = new IncidentEvent.Closed(
                sharedParts.clock().now(), "It is no longer watched, because my configuration has changed.");
        var chore = new IncidentEvent.Closed(
                sharedParts.clock().now(), "It is only my own housekeeping, which `status` shows while it lasts.");
        for (var incident : recorder.recentIncidents()) {
            var isWatched = sources.contains(IncidentRecorder.sourceOf(incident.opened()));
            var next = isWatched ? new IncidentEvent.Continued() : ended;
            recorder.addEvent(incident.id(), incident.topic().isHousekeeping() ? chore : next);
        }
        recorder.flush();
    }

    public IncidentRecorder incidents() {
        return sharedParts.recorder();
    }

    /// Lets the notice of this cluster show a new owner now, and not at the next regular observation.
    public void pollSoon(ClusterName cluster) {
        Optional.ofNullable(loops.get(cluster)).ifPresent(WatchLoop::wake);
    }

    /// The clusters' polls are spread evenly over the time between two of them.
    public void start() {
        var every = sharedParts.pollInterval();
        for (var watch : watches.values()) {
            var first = every.multipliedBy(loops.size()).dividedBy(watches.size());
            var loop = newLoop(watch.name().value(), watch::runRound, first);
            loops.put(watch.name(), loop);
            watch.onDisconnect(loop::wake);
            threads.execute(loop);
        }
        if (!botHealth.isEmpty()) {
            WatchLoop.Round own = () -> {
                checkBotHealth();
                return every.dividedBy(5);
            };
            threads.execute(newLoop("myself", own, Duration.ZERO));
        }
        if (!watches.isEmpty()) {
            WatchLoop.Round saving = () -> {
                sharedParts.histories().saveDue();
                return every;
            };
            threads.execute(newLoop("the histories", saving, every));
        }
        for (var pager : pagers) {
            var loop = newLoop("the pager", pager::runRound, Duration.ZERO);
            sharedParts.recorder().onChange(loop::wake);
            threads.execute(loop);
        }
        heartbeat.ifPresent(feed -> threads.execute(newLoop("the heartbeat", feed::runRound, every)));
    }

    private WatchLoop newLoop(String name, WatchLoop.Round round, Duration first) {
        return new WatchLoop(name, round, first, sharedParts.pollInterval(), sharedParts.clock(), threads::isShutdown);
    }

    /// Observes every cluster once, on this thread. For whoever does not `start` the watch. Returns how soon the
    /// next observation is due.
    public Duration runOneRound() throws InterruptedException {
        var due = new ArrayList<>(List.of(sharedParts.pollInterval()));
        for (var watch : watches.values()) {
            due.add(watch.runRound());
        }
        checkBotHealth();
        sharedParts.histories().saveDue();
        for (var pager : pagers) {
            var _ = pager.runRound();
        }
        if (heartbeat.isPresent()) {
            var _ = heartbeat.get().runRound();
        }
        return Collections.min(due);
    }

    private void checkBotHealth() throws InterruptedException {
        network.runRound();
        for (var room : botHealth) {
            room.runRound(this::isLateFor, pagers);
        }
    }

    public boolean hasPagers() {
        return !pagers.isEmpty();
    }

    /// For `status`: which pagers fail, and why no heartbeat is sent.
    public List<String> pagingFailures() {
        var undelivered = pagers.stream()
                .flatMap(pager -> pager.status().flatMap(PagerSender.Status::failure).stream())
                .map(why -> "My alerts are not delivered: " + why + ".");
        var silent = heartbeat.flatMap(HeartbeatSender::lastFailure).map(why -> "I send no heartbeat: " + why + ".");
        return Stream.concat(undelivered, silent.stream()).toList();
    }

    private boolean isLateFor(ClusterName cluster) {
        var loop = loops.get(cluster);
        return Objects.requireNonNull(watches.get(cluster)).wasBotTooSlow() || (loop != null && loop.isLate());
    }

    /// For `status`: what was told of this cluster and is not over, and whether it is kept quiet.
    public List<String> statusRemarks(ClusterName cluster) {
        var watch = watches.get(cluster);
        if (watch == null) {
            return List.of();
        }
        var remarks = new ArrayList<>(watch.describeOpenNotices());
        var quietUntil = sharedParts.quiets().quietUntil(cluster);
        quietUntil.ifPresent(
                until -> remarks.add("My calls about " + cluster + " are muted until " + Utc.day(until) + "."));
        sharedParts
                .quiets()
                .quietMembers(cluster)
                .forEach((host, until) -> remarks.add("My calls about the member " + host + " of " + cluster
                        + " are muted until " + Utc.day(until) + "."));
        return remarks;
    }

    /// For `status`: the bot's own chores that the latest poll shows.
    public List<String> describeHousekeeping(ClusterName name) {
        return cluster(name).stream()
                .flatMap(status -> status.findings().stream())
                .filter(finding -> finding.code().isHousekeeping())
                .map(finding -> "For information: " + finding.summary())
                .toList();
    }

    /// Says how an open incident stands by the latest poll, or else what was last reported, and when.
    public String describeNow(Incident incident) {
        return watches.values().stream()
                .filter(watch -> watch.name().value().equals(incident.opened().cluster()) && watch.hasObserved())
                .map(watch -> watch.describeNow(incident.topic()))
                .findFirst()
                .orElseGet(incident::describeLastReport);
    }

    /// When each quiet ends. Answers from memory.
    public Map<ClusterName, QuietPeriods.Ends> quietEnds() {
        return sharedParts.quiets().cachedEnds();
    }

    /// Returns the last revision that the watch has noted by this time, which must be recent.
    public Optional<ChangeLogState.Position> findRevisionAt(ClusterName cluster, Instant time) {
        return Optional.ofNullable(watches.get(cluster)).flatMap(watch -> watch.findRevisionAt(time));
    }

    public Past past(ClusterName cluster) {
        return Optional.ofNullable(watches.get(cluster)).map(ClusterWatch::past).orElse(Past.NONE);
    }

    /// Adds what was last read of the members that are down, and remembers what this observation has read of them.
    public ClusterState addHostReadings(ClusterState seen) {
        var watch = watches.get(seen.name());
        return watch == null ? seen : watch.addHostReadings(seen);
    }

    @Override
    public List<ClusterStatus> clusters() {
        return watches.values().stream().map(ClusterWatch::status).toList();
    }

    @Override
    public Optional<ClusterStatus> cluster(ClusterName name) {
        return Optional.ofNullable(watches.get(name)).map(ClusterWatch::status);
    }

    @Override
    public Duration lag() {
        return loops.values().stream()
                .map(WatchLoop::lag)
                .filter(Duration::isPositive)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    @Override
    public Receipt receive(Optional<ClusterName> cluster, List<IncomingAlert> alerts) {
        var finder = alertRouter.clusterFinder(cluster);
        var byCluster = new LinkedHashMap<ClusterName, List<IncomingAlert>>();
        alerts.forEach(alert -> finder.apply(alert)
                .ifPresent(name ->
                        byCluster.computeIfAbsent(name, _ -> new ArrayList<>()).add(alert)));
        var failures = new ArrayList<AuditRecord.StoreException>();
        byCluster.forEach((name, own) -> {
            try {
                if (Objects.requireNonNull(watches.get(name)).receiveAlerts(own)) {
                    pollSoon(name);
                }
            } catch (AuditRecord.StoreException e) {
                failures.add(e);
            }
        });
        // All are kept in memory all the same.
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        var known = byCluster.values().stream().mapToInt(List::size).sum();
        return new Receipt(known, alerts.size() - known);
    }

    /// Waits a little for the rounds, so that none uses the store when that is closed next.
    @Override
    public void close() {
        threads.shutdownNow();
        if (!Deadline.after(CLOSE_TIMEOUT).awaitTermination(threads)) {
            LOG.warn("an observation of the watch is still under way while I close");
        }
        if (sharedParts.isLeadingBot()) {
            sharedParts.recorder().flush();
            sharedParts.histories().saveAll();
        }
    }
}
