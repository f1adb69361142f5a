package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Past;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.observe.ClusterReader;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.Journal;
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
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks at each cluster every few seconds, on a thread of its own, so that a slow one delays no other.
public final class Watch implements Board, Alerts, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

    /// Alerts and broken connections bring a look forward, but no closer to the last one.
    private static final Duration LEAST_PAUSE = Duration.ofMillis(500);

    /// A look that is overdue by this much is told. The first ones have their handshakes to make.
    private static final Duration LATE = Duration.ofSeconds(30);

    private static final Duration LATE_AT_FIRST = Duration.ofMinutes(2);

    /// A crash loses no more of a history's figures than this, unless the bot watches hundreds of clusters.
    private static final Duration BETWEEN_SAVED_HISTORIES = Duration.ofMinutes(1);

    /// What the lookouts share.
    record Common(
            WatchSettings settings,
            Surroundings around,
            Quiets quiets,
            IncidentRecorder recorder,
            HistoryStore histories,
            Pacing pacing,
            Executor threads,
            Set<ClusterName> withRoommates) {

        boolean isCrowded() {
            return settings.onCall().size() > 1;
        }

        boolean sharesRoom(ClusterName cluster) {
            return withRoommates.contains(cluster);
        }
    }

    private interface Round {
        /// Returns how soon after its beginning the next is due.
        Duration play() throws InterruptedException;
    }

    private final Common common;
    private final AlertOwners owners;
    private final OwnNetwork network;
    private final List<OwnTroubles> ownTroubles;
    private final List<PagerFeed> pagers;
    private final Optional<HeartbeatFeed> heartbeat;
    private final Map<ClusterName, Lookout> lookouts = new LinkedHashMap<>();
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
        ownTroubles = rooms.stream().map(room -> new OwnTroubles(room, common)).toList();
        pagers = paging.pagers().stream()
                .map(pager -> new PagerFeed(pager, paging.webPage(), common))
                .toList();
        heartbeat = paging.heartbeat()
                .map(receiver -> new HeartbeatFeed(receiver, this::whyNotObserving, settings.every()));
        owners = new AlertOwners(watched);
        for (var cluster : watched) {
            var firstSample = common.pacing().firstSample(lookouts.size(), watched.size());
            lookouts.put(cluster.inventory().name(), new Lookout(cluster, common, network, firstSample));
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
                        lookouts.keySet().stream().map(ClusterName::value),
                        ownTroubles.stream().map(OwnTroubles::room))
                .collect(Collectors.toSet());
        var ended =
                new IncidentEvent.Ended(common.around().clock().now(), "My configuration no longer has me watch this.");
        for (var incident : recorder.recent()) {
            var isWatched = sources.contains(IncidentRecorder.source(incident.opened()));
            recorder.add(incident.id(), isWatched ? new IncidentEvent.Continued() : ended);
        }
        recorder.store();
    }

    public IncidentRecorder incidents() {
        return common.recorder();
    }

    /// Lets the message of this cluster show a new owner now, and not at the next regular look.
    public void lookSoon(ClusterName cluster) {
        Optional.ofNullable(loops.get(cluster)).ifPresent(loop -> loop.woken.release());
    }

    /// The clusters' looks are spread evenly over the time between two of them.
    public void start() {
        var every = common.settings().every();
        for (var lookout : lookouts.values()) {
            var loop = new Loop(
                    lookout.name().value(),
                    lookout::round,
                    every.multipliedBy(loops.size()).dividedBy(lookouts.size()));
            loops.put(lookout.name(), loop);
            lookout.onDisconnect(loop.woken::release);
            threads.execute(loop);
        }
        if (!ownTroubles.isEmpty()) {
            Round own = () -> {
                lookAtBot();
                return every.dividedBy(5);
            };
            threads.execute(new Loop("myself", own, Duration.ZERO));
        }
        if (!lookouts.isEmpty()) {
            Round saving = () -> {
                common.histories().saveDue();
                return every;
            };
            threads.execute(new Loop("the histories", saving, every));
        }
        for (var pager : pagers) {
            var loop = new Loop("the pager", pager::round, Duration.ZERO);
            common.recorder().onChange(loop.woken::release);
            threads.execute(loop);
        }
        heartbeat.ifPresent(feed -> threads.execute(new Loop("the heartbeat", feed::round, every)));
    }

    /// Looks at every cluster once, on this thread. For whoever does not `start` the watch. Returns how soon the next
    /// look is due.
    public Duration lookOnce() throws InterruptedException {
        var due = new ArrayList<>(List.of(common.settings().every()));
        for (var lookout : lookouts.values()) {
            due.add(lookout.round());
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
        for (var room : ownTroubles) {
            room.round(this::isLateFor, pagers);
        }
    }

    /// Returns why the watch might miss an outage now. One cluster that is out of sight has its own call, so that
    /// counts only if all are.
    private Optional<String> whyNotObserving() {
        var watched = lookouts.values().stream()
                .filter(lookout -> common.settings().speaksOf(lookout.name()))
                .toList();
        if (!common.around().notebook().outbox().isOurs()) {
            return Optional.of("I do not lead");
        }
        if (watched.isEmpty()) {
            return Optional.of("no cluster has `watch: true`");
        }
        if (watched.stream().anyMatch(lookout -> !lookout.hasLooked() || isLateFor(lookout.name()))) {
            return Optional.of("I have not looked at every cluster in time");
        }
        return watched.stream().anyMatch(Lookout::seesCluster)
                        || watched.stream().allMatch(Lookout::isQuiet)
                ? Optional.empty()
                : Optional.of("I cannot see any cluster");
    }

    public boolean hasPagers() {
        return !pagers.isEmpty();
    }

    /// For `status`: which pagers fail, and why no heartbeat is sent.
    public List<String> pagingTroubles() {
        return Stream.concat(
                        pagers.stream()
                                .flatMap(pager -> pager.status().flatMap(PagerFeed.Status::failure).stream())
                                .map(why -> "My alerts are not delivered: " + why + "."),
                        heartbeat
                                .flatMap(HeartbeatFeed::obstacle)
                                .map(why -> "I send no heartbeat: " + why + ".")
                                .stream())
                .toList();
    }

    private boolean isLateFor(ClusterName cluster) {
        return Objects.requireNonNull(lookouts.get(cluster)).hasMissedMember()
                || Optional.ofNullable(loops.get(cluster)).filter(Loop::isLate).isPresent();
    }

    /// For `status`: what was told of this cluster and is not over, and whether it is kept quiet.
    public List<String> remarks(ClusterName cluster) {
        return Optional.ofNullable(lookouts.get(cluster)).stream()
                .flatMap(lookout -> Stream.concat(
                        lookout.openMessages().stream(),
                        common
                                .quiets()
                                .until(cluster)
                                .map(until -> "I keep quiet about " + cluster + " until " + Utc.day(until) + ".")
                                .stream()))
                .toList();
    }

    /// When each quiet ends. Answers from memory.
    public Map<ClusterName, Instant> quiets() {
        return common.quiets().known();
    }

    public Past past(ClusterName cluster) {
        return Optional.ofNullable(lookouts.get(cluster)).map(Lookout::past).orElse(Past.NONE);
    }

    @Override
    public List<ClusterView> clusters() {
        return lookouts.values().stream().map(Lookout::view).toList();
    }

    @Override
    public Optional<ClusterView> cluster(ClusterName name) {
        return Optional.ofNullable(lookouts.get(name)).map(Lookout::view);
    }

    @Override
    public Duration lag() {
        var now = common.around().clock().elapsed();
        return loops.values().stream()
                .map(loop -> now.minus(loop.unseenSince))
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
        var failures = new ArrayList<Journal.JournalException>();
        byCluster.forEach((name, own) -> {
            try {
                if (Objects.requireNonNull(lookouts.get(name)).take(own)) {
                    lookSoon(name);
                }
            } catch (Journal.JournalException e) {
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
                LOG.warn("a look of the watch is still under way while I close");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (common.around().notebook().outbox().isOurs()) {
            common.recorder().store();
            common.histories().saveAll();
        }
    }

    private final class Loop implements Runnable {
        private final String name;
        private final Round round;
        private final Semaphore woken = new Semaphore(0);
        private Duration due;
        /// When the oldest round that has not ended well was due. So a round that keeps failing shows as lag.
        private volatile Duration unseenSince;

        private volatile Duration allowance = LATE_AT_FIRST;

        Loop(String name, Round round, Duration first) {
            this.name = name;
            this.round = round;
            due = common.around().clock().elapsed().plus(first);
            unseenSince = due;
        }

        boolean isLate() {
            return common.around().clock().elapsed().minus(unseenSince).compareTo(allowance) > 0;
        }

        @Override
        public void run() {
            var clock = common.around().clock();
            try {
                while (!threads.isShutdown()) {
                    if (woken.tryAcquire(due.minus(clock.elapsed()).toNanos(), TimeUnit.NANOSECONDS)) {
                        woken.drainPermits();
                    }
                    play(clock.elapsed());
                    clock.pause(Collections.min(
                            List.of(LEAST_PAUSE, common.settings().every().dividedBy(10))));
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        private void play(Duration began) throws InterruptedException {
            var failedBefore = !due.equals(unseenSince);
            try {
                due = Collections.max(List.of(
                        began.plus(round.play()), common.around().clock().elapsed()));
                unseenSince = due;
                allowance = LATE;
            } catch (RuntimeException e) {
                due = began.plus(common.settings().every());
                if (!failedBefore && !threads.isShutdown()) {
                    LOG.error("the watch of {} fails, and tries again", name, e);
                }
            }
        }
    }
}
