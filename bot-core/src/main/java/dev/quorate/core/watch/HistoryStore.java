package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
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
final class HistoryStore {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryStore.class);

    /// About a megabyte, so that no other write waits long.
    private static final int CLUSTERS_IN_ONE_WRITE = 50;

    /// `events`: how many the history had noted when it was saved.
    private record Saved(History history, long events, Duration at) {}

    private final Map<ClusterName, Saved> saved = new ConcurrentHashMap<>();
    private final Notebook notebook;
    private final Clock clock;
    private final Duration interval;

    HistoryStore(Notebook notebook, Clock clock, Duration interval) {
        this.notebook = notebook;
        this.clock = clock;
        this.interval = interval;
    }

    /// Fills the history from the store at the first call, and saves it from then on.
    void restoreOnce(ClusterName cluster, History history) {
        if (saved.containsKey(cluster)) {
            return;
        }
        try {
            history.restore(HistoryRows.of(notebook.read(page(cluster))), clock.now());
        } catch (RuntimeException e) {
            LOG.warn("the stored history of {} cannot be read, so I begin a new one", cluster, e);
        }
        saved.put(cluster, new Saved(history, history.eventsNoted(), clock.elapsed()));
    }

    /// Saves the histories that have a new event, or were not saved for the interval.
    void saveDue() {
        var oldest = clock.elapsed().minus(interval);
        save(last -> last.events() != last.history().eventsNoted() || last.at().compareTo(oldest) <= 0);
    }

    void saveAll() {
        save(_ -> true);
    }

    private void save(Predicate<Saved> isDue) {
        try {
            saved.entrySet().stream()
                    .filter(cluster -> isDue.test(cluster.getValue()))
                    .gather(Gatherers.windowFixed(CLUSTERS_IN_ONE_WRITE))
                    .forEach(this::write);
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the histories are not stored: {}", e.getMessage());
        }
    }

    private void write(List<Map.Entry<ClusterName, Saved>> clusters) {
        var pages = new HashMap<String, List<List<String>>>();
        var written = new HashMap<ClusterName, Saved>();
        for (var cluster : clusters) {
            var history = cluster.getValue().history();
            written.put(cluster.getKey(), new Saved(history, history.eventsNoted(), clock.elapsed()));
            pages.put(page(cluster.getKey()), history.toStore().rows());
        }
        notebook.write(pages);
        saved.putAll(written);
    }

    private static String page(ClusterName cluster) {
        return "history/" + cluster;
    }
}
