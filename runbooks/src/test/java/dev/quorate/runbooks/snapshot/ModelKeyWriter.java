package dev.quorate.runbooks.snapshot;

import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A connection for the keys and values of one member.
///
/// - `member`: empty once the connection is broken
/// - `cluster`: makes a write, and tells whether it was committed
record ModelKeyWriter(Supplier<Optional<ModelKeySpace>> member, Predicate<UnaryOperator<ModelData>> cluster)
        implements KeyValueWriter {
    /// The defaults of etcd.
    private static final int MAX_OPERATIONS = 128;

    private static final int MAX_REQUEST_BYTES = 1536 << 10;

    @Override
    public Result commit(List<Write> writes) {
        var values = new TreeMap<String, Optional<String>>();
        writes.forEach(write -> values.put(
                write.key(),
                write.value()
                        .map(value ->
                                StandardCharsets.UTF_8.decode(value.duplicate()).toString())));
        var expected = writes.stream()
                .filter(write -> write.modRevision() != ABSENT)
                .collect(Collectors.toMap(Write::key, Write::modRevision));
        return commitIf(
                writes.stream().map(Write::key).toList(),
                present -> present.stream()
                        .collect(Collectors.toMap(KeyValueFields::name, KeyValueFields::modRevision))
                        .equals(expected),
                data -> data.change(values));
    }

    private Result commitIf(
            List<String> keys, Predicate<List<KeyValueFields>> condition, UnaryOperator<ModelData> write) {
        if (keys.size() > MAX_OPERATIONS) {
            return new TooLarge();
        }
        var before = member.get().map(ModelKeySpace::data);
        if (before.isEmpty()) {
            return new Failed(new CallOutcome.NotNow("connection refused; nothing was sent."));
        }
        var present = keys.stream()
                .flatMap(key -> before.get().find(key).stream())
                .map(ModelKeyWriter::withoutValue)
                .toList();
        if (!condition.test(present)) {
            return new Conflict(before.get().revision, present);
        }
        return cluster.test(write)
                ? new Applied(before.get().revision + 1)
                : new Failed(new CallOutcome.NotNow("etcdserver: no leader"));
    }

    @Override
    public long readRevision() throws IOException {
        return dataAt(NOW).revision;
    }

    @Override
    public void scan(KeyRange range, long revision, boolean withValues, KeyValueFields.Visitor visitor)
            throws IOException {
        var data = dataAt(revision);
        for (var name : data.keys.tailMap(range.from()).keySet()) {
            if (range.end().equals("\0") || name.compareTo(range.end()) < 0) {
                var key = data.find(name).orElseThrow();
                visitor.visit(withValues ? key : withoutValue(key));
            }
        }
    }

    @Override
    public List<KeyValueFields> readVersions(String key, long firstRevision, long lastRevision) throws IOException {
        var versions = new ArrayList<KeyValueFields>();
        for (var revision = firstRevision; revision <= lastRevision; revision++) {
            dataAt(revision).find(key).map(ModelKeyWriter::withoutValue).ifPresent(versions::add);
        }
        return versions;
    }

    private ModelData dataAt(long revision) throws IOException {
        var keys = member.get().orElseThrow(() -> new Unanswered("connection refused"));
        if (keys.isCompacted(revision)) {
            throw new Compacted();
        }
        if (revision > keys.data().revision) {
            throw new Unanswered("required revision is a future revision");
        }
        return keys.at(revision);
    }

    private static KeyValueFields withoutValue(KeyValueFields key) {
        return new KeyValueFields(
                key.key(), key.createRevision(), key.modRevision(), key.version(), ByteBuffer.allocate(0), key.lease());
    }

    @Override
    public boolean acceptsRequest(int bytes) {
        return bytes <= MAX_REQUEST_BYTES;
    }

    @Override
    public void close() {}
}
