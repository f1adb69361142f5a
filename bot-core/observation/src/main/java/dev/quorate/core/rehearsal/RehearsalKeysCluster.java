package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/// A simulated cluster whose keys have values and a history, for the rehearsal of an undo.
public final class RehearsalKeysCluster extends RehearsalCluster {
    private final RehearsalValues values = new RehearsalValues(this::write, this::readRevision);

    public RehearsalKeysCluster(ClusterName name, int size, Clock clock) {
        super(name, size, clock);
    }

    public RehearsalValues values() {
        return values;
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) {
        return values;
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) {
        return values;
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) {
        return new WriteWatch(values);
    }

    /// Sends only writes, because the story deletes nothing.
    private static final class WriteWatch implements ChangeWatch {
        private final RehearsalValues values;
        private long next;

        WriteWatch(RehearsalValues values) {
            this.values = values;
        }

        @Override
        public ClusterId cluster() {
            return SimulationState.FIRST_CLUSTER_ID;
        }

        @Override
        public long revision() {
            return values.readRevision();
        }

        @Override
        public Shared compareWith(KeyChange change) {
            return Shared.YES;
        }

        @Override
        public void start(long revision) {
            next = revision;
        }

        @Override
        public List<KeyChange> poll() {
            var changes = new ArrayList<KeyChange>();
            for (; next <= revision(); next++) {
                var written = values.keysAt(next).values().stream()
                        .filter(key -> key.modRevision() == next)
                        .toList();
                written.forEach(
                        key -> changes.add(new KeyChange(next, false, key.equals(written.getLast()), encode(key))));
            }
            return changes;
        }

        @Override
        public OptionalLong pollRevision() {
            return OptionalLong.of(revision());
        }

        @Override
        public Future<Long> readLeaseTtl(long lease) {
            return CompletableFuture.completedFuture(0L);
        }

        @Override
        public void close() {}
    }

    private static ByteBuffer encode(KeyValueFields key) {
        return new ProtobufBuilder()
                .addBytes(1, key.key())
                .addNumber(2, key.createRevision())
                .addNumber(3, key.modRevision())
                .addNumber(4, key.version())
                .addBytes(5, key.value())
                .toByteBuffer();
    }
}
