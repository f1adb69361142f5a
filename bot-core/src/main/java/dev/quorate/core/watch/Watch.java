package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Past;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.AuditRecord;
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
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes each cluster every few seconds, on a thread of its own, so that a slow one delays no other.
public final class Watch implements Board, Alerts, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

    /// A crash loses no more of a history's figures than this, unless the bot watches hundreds of clusters.
    private static final Duration BETWEEN_SAVED_HISTORIES = Duration.ofMinutes(1);

    /// What the cluster watches share.
    record Common(
            WatchSettings settings,
            Surroundings around,
            Quiets quiets,
            IncidentRecorder recorder,
            HistoryStore histories,
            Pacing pacing,
            ExecutorService threads,
            Set<ClusterName> withRoommates) {

        Duration every() {
            return settings.every();
        }

        Clock clock() {
            return around.clock();
        }

        boolean isLeader() {
            return around.notebook().outbox().isLeader();
        }

        boolean isCrowded() {
            return settings.onCall().size() > 1;
        }

        boolean sharesRoom(ClusterName cluster) {
            return withRoommates.contains(cluster);
        }
    }

    private final Common common;
    private final AlertOwners owners;
    private final OwnNetwork network;
    private final List<OwnTroubles> botHealth;
    private final List<PagerFeed> pagers;
    private final Optional<HeartbeatFeed> heartbeat;
    private final Map<ClusterName, Lookout> watches = new LinkedHashMap<>();
    private final Map<ClusterName, Loop> loops = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    public Watch(
            List<? extends ClusterReader> clusters,
            WatchSettings settings,
            Surroundings around,
            Quiets quiets,
            IncidentRecorder recorder,
            Paging paging) {
        var inventories = clusters.stream().map(ClusterReader::inventory).toList();
        var watched = clusters.stream()
                .filter(cluster -> settings.looksAt(cluster.inventory().name()))
                .toList();
        var endpoints = watched.stream()
                .mapToLong(cluster -> cluster.inventory().endpoints().size())
                .sum();

        var rooms = WatchedRoom.of(inventories, settings);
        var pacing = new Pacing(endpoints, settings.every(), around.clock());
        var histories = new HistoryStore(
                around.notebook(),
                around.clock(),
                Collections.max(List.of(BETWEEN_SAVED_HISTORIES, pacing.betweenSamples())));
        common = new Common(settings, around, quiets, recorder, histories, pacing, threads, withRoommates(inventories));
        network = new OwnNetwork(rooms, common);
        botHealth = rooms.stream().map(room -> new OwnTroubles(room, common)).toList();
        pagers = paging.pagers().stream()
                .map(pager -> new PagerFeed(pager, paging.webPage(), common))
                .toList();
        heartbeat = paging.heartbeat()
                .map(receiver -> new HeartbeatFeed(receiver, watches.values(), this::isLateFor, common));
        owners = new AlertOwners(watched);
        for (var cluster : watched) {
            var firstSample = common.pacing().firstSample(watches.size(), watched.size());
            watches.put(cluster.inventory().name(), new Lookout(cluster, common, network, firstSample));
        }
    }

    private static Set<ClusterName> withRoommates(List<Inventory> clusters) {
        var counts = clusters.stream()
                .flatMap(cluster -> cluster.rooms().stream())
                .collect(Collectors.groupingBy(room -> room, Collectors.counting()));
        return clusters.stream()
                .filter(cluster -> cluster.rooms().stream().anyMatch(room -> counts.getOrDefault(room, 0L) > 1))
                .map(Inventory::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Continues the incidents of the last bot. Those of clusters and rooms that are no longer watched end here, so
    /// that their alerts do.
    public void resumeIncidents() {
        var recorder = common.recorder();
        recorder.load();
        var sources = Stream.concat(
                        watches.keySet().stream().map(ClusterName::value),
                        botHealth.stream().map(OwnTroubles::room))
                .collect(Collectors.toSet());
        var ended = new IncidentEvent.Closed(
                common.clock().now(), "It is no longer watched, because my configuration has changed.");
        for (var incident : recorder.recent()) {
            var isWatched = sources.contains(IncidentRecorder.source(incident.opened()));
            recorder.add(incident.id(), isWatched ? new IncidentEvent.Continued() : ended);
        }
        recorder.store();
    }

    public IncidentRecorder incidents() {
        return common.recorder();
    }

    /// Lets the notice of this cluster show a new owner now, and not at the next regular observation.
    public void lookSoon(ClusterName cluster) {
        Optional.ofNullable(loops.get(cluster)).ifPresent(Loop::wake);
    }

    /// The clusters' polls are spread evenly over the time between two of them.
    public void start() {
        var every = common.every();
        for (var watch : watches.values()) {
            var loop = new Loop(
                    watch.name().value(),
                    watch::round,
                    every.multipliedBy(loops.size()).dividedBy(watches.size()),
                    common);
            loops.put(watch.name(), loop);
            watch.onDisconnect(loop::wake);
            threads.execute(loop);
        }
        if (!botHealth.isEmpty()) {
            Loop.Round own = () -> {
                lookAtBot();
                return every.dividedBy(5);
            };
            threads.execute(new Loop("myself", own, Duration.ZERO, common));
        }
        if (!watches.isEmpty()) {
            Loop.Round saving = () -> {
                common.histories().saveDue();
                return every;
            };
            threads.execute(new Loop("the histories", saving, every, common));
        }
        for (var pager : pagers) {
            var loop = new Loop("the pager", pager::round, Duration.ZERO, common);
            common.recorder().onChange(loop::wake);
            threads.execute(loop);
        }
        heartbeat.ifPresent(feed -> threads.execute(new Loop("the heartbeat", feed::round, every, common)));
    }

    /// Observes every cluster once, on this thread. For whoever does not `start` the watch. Returns how soon the
    /// next observation is due.
    public Duration lookOnce() throws InterruptedException {
        var due = new ArrayList<>(List.of(common.every()));
        for (var watch : watches.values()) {
            due.add(watch.round());
        }
        lookAtBot();
        common.histories().saveDue();
        for (var pager : pagers) {
            var _ = pager.round();
        }
        if (heartbeat.isPresent()) {
            var _ = heartbeat.get().round();
        }
        return Collections.min(due);
    }

    private void lookAtBot() throws InterruptedException {
        network.round();
        for (var room : botHealth) {
            room.round(this::isLateFor, pagers);
        }
    }

    public boolean hasPagers() {
        return !pagers.isEmpty();
    }

    /// For `status`: which pagers fail, and why no heartbeat is sent.
    public List<String> pagingTroubles() {
        var undelivered = pagers.stream()
                .flatMap(pager -> pager.status().flatMap(PagerFeed.Status::failure).stream())
                .map(why -> "My alerts are not delivered: " + why + ".");
        var silent = heartbeat.flatMap(HeartbeatFeed::obstacle).map(why -> "I send no heartbeat: " + why + ".");
        return Stream.concat(undelivered, silent.stream()).toList();
    }

    private boolean isLateFor(ClusterName cluster) {
        return Objects.requireNonNull(watches.get(cluster)).hasMissedMember()
                || Optional.ofNullable(loops.get(cluster)).filter(Loop::isLate).isPresent();
    }

    /// For `status`: what was told of this cluster and is not over, and whether it is kept quiet.
    public List<String> remarks(ClusterName cluster) {
        var watch = watches.get(cluster);
        if (watch == null) {
            return List.of();
        }
        var remarks = new ArrayList<>(watch.openMessages());
        common.quiets()
                .until(cluster)
                .ifPresent(until -> remarks.add("I keep quiet about " + cluster + " until " + Utc.day(until) + "."));
        return remarks;
    }

    /// When each quiet ends. Answers from memory.
    public Map<ClusterName, Instant> quiets() {
        return common.quiets().known();
    }

    public Past past(ClusterName cluster) {
        return Optional.ofNullable(watches.get(cluster)).map(Lookout::past).orElse(Past.NONE);
    }

    @Override
    public List<ClusterView> clusters() {
        return watches.values().stream().map(Lookout::view).toList();
    }

    @Override
    public Optional<ClusterView> cluster(ClusterName name) {
        return Optional.ofNullable(watches.get(name)).map(Lookout::view);
    }

    @Override
    public Duration lag() {
        return loops.values().stream()
                .map(Loop::lag)
                .filter(Duration::isPositive)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    @Override
    public Taken take(Optional<ClusterName> cluster, List<Alert> alerts) {
        var finder = owners.finder(cluster);
        var byCluster = new LinkedHashMap<ClusterName, List<Alert>>();
        alerts.forEach(alert -> finder.apply(alert)
                .ifPresent(name ->
                        byCluster.computeIfAbsent(name, _ -> new ArrayList<>()).add(alert)));
        var failures = new ArrayList<AuditRecord.StoreException>();
        byCluster.forEach((name, own) -> {
            try {
                if (Objects.requireNonNull(watches.get(name)).take(own)) {
                    lookSoon(name);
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
        return new Taken(known, alerts.size() - known);
    }

    /// Waits a little for the rounds, so that none uses the store when that is closed next.
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("an observation of the watch is still under way while I close");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (common.isLeader()) {
            common.recorder().store();
            common.histories().saveAll();
        }
    }
}
