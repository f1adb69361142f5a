package dev.quorate.core.recording;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HistoryBreak;
import dev.quorate.core.cluster.KeyHistory;
import dev.quorate.core.cluster.KeyLoss;
import dev.quorate.core.cluster.RestorePoint;
import dev.quorate.core.cluster.RestoreReach;
import dev.quorate.core.detect.survey.MissingDataRestores;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.keys.PastKeys;
import dev.quorate.core.keys.RestoreComparer;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.snapshot.SnapshotProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks whether the restore that the bot would advise for a serving cluster still brings anything back. People can
/// return lost keys in ways that leave no trace in the history, as with `restore keys` or from a pipeline.
public final class ReturnedKeysChecker {
    private static final Logger LOG = LoggerFactory.getLogger(ReturnedKeysChecker.class);

    /// An answer and the watch's call wait for the comparison.
    private static final Duration LIMIT = Duration.ofSeconds(3);

    /// A replay first verifies its snapshot and reads its changes, which cannot be cut short.
    private static final long MAX_BYTES = 256L << 20;

    private static final long MAX_LOGGED_REVISIONS = 100_000;

    /// The pause after a comparison, in multiples of its own time. That bounds the load on etcd.
    private static final int PAUSE_FACTOR = 20;

    private final RevisionTracker tracker;
    private final Supplier<SnapshotProvider> snapshots;
    private final Clock clock;
    private final Map<ClusterName, Duration> pausedUntil = new ConcurrentHashMap<>();

    public ReturnedKeysChecker(RevisionTracker tracker, Supplier<SnapshotProvider> snapshots, Clock clock) {
        this.tracker = tracker;
        this.snapshots = snapshots;
        this.clock = clock;
    }

    /// Like [RevisionTracker#addHistoryAndSave], after it has told the tracker what the cluster has again. The watch's
    /// polls, which observe no host, compare nothing.
    public ClusterState addHistoryAndSave(ClusterState observed, ClusterReader cluster) {
        var seen = tracker.addHistoryAndSave(observed, cluster);
        var open = seen.lineage().continuity().openBreak().orElse(null);
        var began = clock.elapsed();
        if (open == null
                || seen.hosts().isEmpty()
                || !(seen.health() instanceof ClusterHealth.Clear health)
                || began.compareTo(pausedUntil.getOrDefault(seen.name(), began)) < 0) {
            return seen;
        }
        var reach =
                new MissingDataRestores(Survey.of(seen)).findToCompare().filter(best -> mayBeBack(best, open, seen));
        var endpoint = seen.findHealthyVoter(health);
        if (reach.isEmpty() || endpoint.isEmpty()) {
            return seen;
        }
        try {
            var comparer = new RestoreComparer(cluster.etcd(), clock, LIMIT);
            var revision = reach.get().revision();
            // Under the old id, a later write may just as well have come on top of an older value.
            var overlap = new RestoreComparer.Overlap(
                    Math.min(revision, open.fork().firstLost() - 1),
                    health.id().equals(open.lost().cluster()) ? Long.MAX_VALUE : revision);
            var keys = read(reach.get(), seen, past -> comparer.compare(past, endpoint.get(), overlap));
            if (keys.isPresent() && keys.get().isNeedless()) {
                tracker.noteShared(cluster.inventory(), open, revision);
                return tracker.addHistoryAndSave(observed, cluster);
            }
        } catch (IOException e) {
            LOG.info("the keys of {} were not compared: {}", seen.name(), IoErrorText.describe(e));
        } finally {
            pausedUntil.put(
                    seen.name(),
                    clock.elapsed().plus(clock.elapsed().minus(began).multipliedBy(PAUSE_FACTOR)));
        }
        return seen;
    }

    /// A cluster with far fewer keys than a snapshot certainly lacks some. The change log may have deleted them too.
    private static boolean mayBeBack(RestoreReach reach, HistoryBreak open, ClusterState seen) {
        var snapshot = reach.snapshot();
        var now = KeyLoss.history(seen).map(KeyHistory::now);
        var lacksKeys = now.isPresent()
                && !reach.usesLog()
                && snapshot.keyCount().filter(had -> had.isHalvedAt(now.get())).isPresent();
        return !lacksKeys
                && snapshot.provenance()
                        .cluster()
                        .equals(Optional.of(open.lost().cluster()))
                && snapshot.bytes() <= MAX_BYTES
                && reach.revision() - snapshot.revision() <= MAX_LOGGED_REVISIONS
                && seen.catalog().isOnDisk(snapshot);
    }

    private <T> Optional<T> read(RestoreReach reach, ClusterState seen, PastKeys.Reading<T> reading)
            throws IOException {
        if (!reach.usesLog()) {
            return Optional.of(
                    reading.read(RestoreComparer.keysIn(Path.of(reach.snapshot().path()), reach.revision())));
        }
        var point = RestorePoint.parse(reach.command().object(), seen.at());
        return point.isPresent() ? snapshots.get().readLoggedKeys(seen.name(), point.get(), reading) : Optional.empty();
    }
}
