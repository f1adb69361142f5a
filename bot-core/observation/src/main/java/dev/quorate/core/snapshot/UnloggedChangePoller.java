package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Notices the changes that no watch reports: those of users, roles and the cluster version, and `auth enable`.
/// It compares a snapshot
/// with the members' metrics, because etcd 3.4 lacks `AuthStatus`, and later ones put each such call into the raft log.
final class UnloggedChangePoller {
    private static final Logger LOG = LoggerFactory.getLogger(UnloggedChangePoller.class);

    /// The snapshot also waits this long, so that it has the whole of a script's changes.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    /// Some tools add a user for each client, all day long.
    private static final Duration PAUSE_AFTER_SNAPSHOT = Duration.ofMinutes(15);

    private final IntFunction<Optional<Metrics>> metricsInTurn;
    private final IntPredicate requiresLoginInTurn;
    private final Clock clock;
    private Duration waitUntil;
    private int polls;
    private Optional<String> outdatedName = Optional.empty();

    UnloggedChangePoller(IntFunction<Optional<Metrics>> metricsInTurn, IntPredicate requiresLoginInTurn, Clock clock) {
        this.metricsInTurn = metricsInTurn;
        this.requiresLoginInTurn = requiresLoginInTurn;
        this.clock = clock;
        waitUntil = clock.elapsed().plus(POLL_INTERVAL);
    }

    synchronized boolean needsSnapshotAfter(Snapshot newest) {
        if (outdatedName.filter(name -> !name.equals(newest.fileName())).isPresent()) {
            outdatedName = Optional.empty();
            waitUntil = clock.elapsed().plus(PAUSE_AFTER_SNAPSHOT);
        }
        if (clock.elapsed().compareTo(waitUntil) < 0) {
            return false;
        }
        if (outdatedName.isPresent()) {
            return true;
        }
        waitUntil = clock.elapsed().plus(POLL_INTERVAL);
        if (isOutdated(newest)) {
            outdatedName = Optional.of(newest.fileName());
        }
        return false;
    }

    /// A member that lags has a lower auth revision, and one that has just started may report the version 3.0.
    private boolean isOutdated(Snapshot snapshot) {
        try (var file = new FileByteSource(Path.of(snapshot.path()))) {
            var authRevision = SnapshotInspector.readAuthRevision(file);
            var version = SnapshotInspector.readVersion(file);
            var turn = polls++;
            var metrics = metricsInTurn.apply(turn);
            var authRevisionNow =
                    metrics.flatMap(read -> read.of(Metric.AUTH_REVISION)).orElse(0L);
            var minorNow =
                    metrics.flatMap(read -> read.of(Metric.CLUSTER_VERSION)).orElse(0L);
            // `auth enable` does not raise the auth revision.
            var mayLackLogin = SnapshotInspector.findAuthFlagOffset(file).isEmpty();
            return authRevisionNow > authRevision
                    || (mayLackLogin && requiresLoginInTurn.test(turn))
                    || (minorNow > 0
                            && version.filter(then -> then.minor() != minorNow).isPresent());
        } catch (IOException e) {
            LOG.debug("{} cannot be compared with the cluster", snapshot.path(), e);
            return false;
        }
    }
}
