package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.snapshots.Snapshot;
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
        return snapshots.stream().map(one -> one.withAlarms(findAlarms(one))).toList();
    }

    /// A file that cannot be read now is tried again with the next listing.
    private List<Alarm> findAlarms(Snapshot snapshot) {
        var known = alarmsByChecksum.get(snapshot.sha256());
        if (known != null) {
            return known;
        }
        var alarms = readDatabaseEnd(Path.of(snapshot.path())).map(DatabaseEnd::alarms);
        alarms.ifPresent(found -> alarmsByChecksum.put(snapshot.sha256(), found));
        return alarms.orElse(List.of());
    }

    static Optional<DatabaseEnd> readDatabaseEnd(Path snapshot) {
        try (var file = new FileByteSource(snapshot)) {
            return EtcdDatabase.readLatestState(file) instanceof EtcdDatabase.Found(var end)
                    ? Optional.of(end)
                    : Optional.empty();
        } catch (IOException e) {
            // Retention may have deleted it since the listing. Whoever needs the file reports any other cause.
            LOG.debug("the database in {} cannot be read", snapshot, e);
            return Optional.empty();
        }
    }
}
