package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.database.EtcdDatabase;
import dev.quorate.core.database.FileByteSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the alarms that are stored in snapshots. Every observation lists all snapshots, so each file is read once.
final class SnapshotAlarmCache {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotAlarmCache.class);

    private final Map<String, List<Alarm>> alarmsByChecksum = new ConcurrentHashMap<>();

    /// Forgets all other snapshots, because a schedule brings new ones without end.
    List<Snapshot> addAlarms(List<Snapshot> snapshots) {
        alarmsByChecksum
                .keySet()
                .retainAll(snapshots.stream().map(Snapshot::sha256).collect(Collectors.toSet()));
        return snapshots.stream().map(one -> one.with(findAlarms(one))).toList();
    }

    private List<Alarm> findAlarms(Snapshot snapshot) {
        var file = Path.of(snapshot.path());
        return alarmsByChecksum.computeIfAbsent(
                snapshot.sha256(),
                _ -> readDatabaseEnd(file).map(DatabaseEnd::alarms).orElse(List.of()));
    }

    static Optional<DatabaseEnd> readDatabaseEnd(Path snapshot) {
        try (var file = new FileByteSource(snapshot)) {
            return EtcdDatabase.readLatestState(file) instanceof EtcdDatabase.Found(var end)
                    ? Optional.of(end)
                    : Optional.empty();
        } catch (IOException e) {
            LOG.warn("the database in {} cannot be read", snapshot, e);
            return Optional.empty();
        }
    }
}
