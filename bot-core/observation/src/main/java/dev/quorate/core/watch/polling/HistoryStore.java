package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the clusters' histories in the store, for the next bot. A history is an aid: one that cannot be read or
/// written holds nothing up.
public final class HistoryStore {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryStore.class);

    /// About a megabyte, so that no other write waits long.
    private static final int CLUSTERS_IN_ONE_WRITE = 50;

    /// `events`: how many the history had noted when it was saved.
    private record SavedHistory(ClusterHistory history, long events, Duration at) {}

    private final Map<ClusterName, SavedHistory> saved = new ConcurrentHashMap<>();
    private final WatchStore watchStore;
    private final Clock clock;
    private final Duration interval;

    public HistoryStore(WatchStore watchStore, Clock clock, Duration interval) {
        this.watchStore = watchStore;
        this.clock = clock;
        this.interval = interval;
    }

    /// Fills the history from the store at the first call, and saves it from then on.
    public void restoreOnce(ClusterName cluster, ClusterHistory history) {
        if (saved.containsKey(cluster)) {
            return;
        }
        try {
            history.restore(HistoryRows.fromRows(watchStore.read(storeKey(cluster))), clock.now());
        } catch (RuntimeException e) {
            LOG.warn("the stored history of {} cannot be read, so I begin a new one", cluster, e);
        }
        saved.put(cluster, new SavedHistory(history, history.eventCount(), clock.elapsed()));
    }

    /// Saves the histories that have a new event, or were not saved for the interval.
    public void saveDue() {
        var oldest = clock.elapsed().minus(interval);
        save(last -> last.events() != last.history().eventCount() || last.at().compareTo(oldest) <= 0);
    }

    public void saveAll() {
        save(_ -> true);
    }

    private void save(Predicate<SavedHistory> isDue) {
        try {
            saved.entrySet().stream()
                    .filter(cluster -> isDue.test(cluster.getValue()))
                    .gather(Gatherers.windowFixed(CLUSTERS_IN_ONE_WRITE))
                    .forEach(this::write);
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the histories are not stored: {}", e.getMessage());
        }
    }

    private void write(List<Map.Entry<ClusterName, SavedHistory>> clusters) {
        var pages = new HashMap<String, List<List<String>>>();
        var written = new HashMap<ClusterName, SavedHistory>();
        for (var cluster : clusters) {
            var history = cluster.getValue().history();
            written.put(cluster.getKey(), new SavedHistory(history, history.eventCount(), clock.elapsed()));
            pages.put(storeKey(cluster.getKey()), history.toRows().toRows());
        }
        watchStore.write(pages);
        saved.putAll(written);
    }

    private static String storeKey(ClusterName cluster) {
        return "history/" + cluster;
    }
}
