package dev.quorate.core.recording;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.history.MarkText;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.Store;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps each cluster's mark and its open break. A mark changes every few seconds, so it is in the bot's own folder.
/// A break is in the database, where a standby bot and a backup have it too.
///
/// While the database does not take a break, the mark that follows it stays in memory with it. A bot that restarts
/// meanwhile has the old mark, and finds the break again.
final class HistoryMarks {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryMarks.class);

    /// No chat has this name, so the entries share the table of the chats' own.
    static final String OWNER = "history";

    private record Unwritten(MarkText lost, MarkText mark) {}

    private final Store store;
    private final Map<ClusterName, Unwritten> unwritten = new HashMap<>();

    HistoryMarks(Store store) {
        this.store = store;
    }

    synchronized Optional<MarkText> readMark(ClusterName cluster) {
        return Optional.ofNullable(unwritten.get(cluster))
                .map(Unwritten::mark)
                .or(() -> store.revisions().mark(cluster).map(MarkText::new))
                .filter(text -> isReadable(text, cluster));
    }

    synchronized Optional<MarkText> readBreak(ClusterName cluster) {
        return Optional.ofNullable(unwritten.get(cluster))
                .map(Unwritten::lost)
                .or(() -> store.outbox().metadata(OWNER, breakKey(cluster)).map(MarkText::new))
                .filter(text -> !text.text().isEmpty() && isReadable(text, cluster));
    }

    static boolean isReadable(MarkText text, ClusterName cluster) {
        try {
            var _ = List.of(text.readAfter(), text.toMark(), text.toLostHistory());
            return true;
        } catch (RuntimeException e) {
            LOG.warn("what I stored of the history of {} is damaged, so I ignore it: {}", cluster, e.toString());
            return false;
        }
    }

    synchronized void saveMark(ClusterName cluster, MarkText mark) {
        var waiting = unwritten.get(cluster);
        if (waiting != null) {
            saveBreak(cluster, waiting.lost(), mark);
        } else if (!store.revisions().mark(cluster).equals(Optional.of(mark.text()))) {
            store.revisions().saveMark(cluster, mark.text());
        }
    }

    /// An empty text closes the break.
    synchronized void saveBreak(ClusterName cluster, MarkText lost, MarkText mark) {
        try {
            var entries = new HashMap<>(Map.of(breakKey(cluster), lost.text()));
            if (lost.text().isEmpty()) {
                entries.put(
                        returnKey(cluster),
                        Long.toString(mark.toMark().sighting().at().toEpochMilli()));
            }
            store.outbox().markDelivered(OWNER, List.of(), entries);
            unwritten.remove(cluster);
            store.revisions().saveMark(cluster, mark.text());
        } catch (AuditRecord.StoreException e) {
            if (unwritten.put(cluster, new Unwritten(lost, mark)) == null) {
                LOG.warn("the break in the history of {} is not stored yet: {}", cluster, e.getMessage());
            }
        }
    }

    /// When the lost history last came back by itself, as when the right disks were mounted again.
    Optional<Instant> readReturn(ClusterName cluster) {
        return store.outbox()
                .metadata(OWNER, returnKey(cluster))
                .filter(text -> text.matches("\\d{1,15}"))
                .map(millis -> Instant.ofEpochMilli(Long.parseLong(millis)));
    }

    StoredTrail readTrail(ClusterName cluster) {
        return readTrail(store.outbox(), cluster);
    }

    static StoredTrail readTrail(Outbox outbox, ClusterName cluster) {
        return StoredTrail.parse(outbox.metadata(OWNER, trailKey(cluster)).orElse(""));
    }

    /// Returns whether it was stored.
    boolean saveTrail(ClusterName cluster, StoredTrail trail) {
        try {
            store.outbox().markDelivered(OWNER, List.of(), Map.of(trailKey(cluster), trail.text()));
            return true;
        } catch (AuditRecord.StoreException e) {
            LOG.warn("where the data of {} is was not stored: {}", cluster, e.getMessage());
            return false;
        }
    }

    private static String trailKey(ClusterName cluster) {
        return "trail/" + cluster;
    }

    private static String returnKey(ClusterName cluster) {
        return "return/" + cluster;
    }

    private static String breakKey(ClusterName cluster) {
        return "break/" + cluster;
    }
}
