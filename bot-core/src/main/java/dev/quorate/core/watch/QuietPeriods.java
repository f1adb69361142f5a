package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.watch.polling.WatchStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The quiet periods, in which no new notice about a cluster is posted. Only the active bot writes them, so it reads
/// each entry once.
public final class QuietPeriods {

    /// The runbook that the audit record names for a `quiet`.
    public static final String RUNBOOK = "quiet";

    public static final Duration MAX_DURATION = Duration.ofDays(7);

    private final WatchStore watchStore;
    private final Clock clock;
    private final Map<ClusterName, Instant> endsByCluster = new ConcurrentHashMap<>();

    public QuietPeriods(WatchStore watchStore, Clock clock) {
        this.watchStore = watchStore;
        this.clock = clock;
    }

    public Optional<Instant> quietUntil(ClusterName cluster) {
        return Optional.of(endsByCluster.computeIfAbsent(cluster, this::readEnd))
                .filter(clock.now()::isBefore);
    }

    /// The ends that are known without a read of the store.
    Map<ClusterName, Instant> cachedEnds() {
        return Map.copyOf(endsByCluster);
    }

    /// A time that has come ends the quiet.
    public void set(ClusterName cluster, Instant until) {
        watchStore.write(storeKey(cluster), List.of(List.of(until.toString())));
        endsByCluster.put(cluster, until);
    }

    private Instant readEnd(ClusterName cluster) {
        return watchStore.read(storeKey(cluster)).stream()
                .map(row -> Instant.parse(row.getFirst()))
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    private static String storeKey(ClusterName cluster) {
        return "quiet/" + cluster;
    }
}
