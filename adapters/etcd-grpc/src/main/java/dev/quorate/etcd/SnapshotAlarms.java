package dev.quorate.etcd;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.database.Bytes;
import dev.quorate.core.database.EtcdDatabase;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the alarms that are stored in snapshots. Every look lists all snapshots, so each file is read once.
final class SnapshotAlarms {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotAlarms.class);

    private final Map<String, List<Alarm>> byChecksum = new ConcurrentHashMap<>();

    Snapshot added(Snapshot snapshot) {
        return snapshot.with(byChecksum.computeIfAbsent(snapshot.sha256(), _ -> read(snapshot)));
    }

    private static List<Alarm> read(Snapshot snapshot) {
        try (var file = new RandomAccessFile(snapshot.path(), "r")) {
            return EtcdDatabase.end(new Local(file, file.length())) instanceof EtcdDatabase.Found(var end)
                    ? end.alarms()
                    : List.of();
        } catch (IOException e) {
            LOG.warn("the alarms in {} cannot be read", snapshot.path(), e);
            return List.of();
        }
    }

    private record Local(RandomAccessFile file, long size) implements Bytes {
        @Override
        public ByteBuffer read(long offset, int length) throws IOException {
            var bytes = new byte[length];
            file.seek(offset);
            file.readFully(bytes);
            return ByteBuffer.wrap(bytes);
        }
    }
}
