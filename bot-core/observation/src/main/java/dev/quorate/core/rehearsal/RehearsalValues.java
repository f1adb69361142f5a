package dev.quorate.core.rehearsal;

import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Keys with names and values, for `restore keys` and `revert keys`. Each transaction takes one revision of
/// the simulated cluster. They lie on no member's disk, and are never compacted.
public class RehearsalValues implements KeyValueWriter {
    private final Runnable takeRevision;
    private final LongSupplier currentRevision;

    /// All keys, as each transaction has left them.
    final TreeMap<Long, TreeMap<String, KeyValueFields>> byRevision = new TreeMap<>(Map.of(0L, new TreeMap<>()));

    RehearsalValues(Runnable takeRevision, LongSupplier currentRevision) {
        this.takeRevision = takeRevision;
        this.currentRevision = currentRevision;
    }

    /// A client writes this key.
    public void put(String key, String value) {
        apply(List.of(toFields(key, StandardCharsets.ISO_8859_1.encode(value))), List.of());
    }

    @Override
    public Result commit(List<Write> writes) {
        var present = find(writes.stream().map(Write::key).toList(), NOW);
        var expected = writes.stream()
                .filter(write -> write.modRevision() != ABSENT)
                .collect(Collectors.toMap(Write::key, Write::modRevision));
        if (!present.stream()
                .collect(Collectors.toMap(KeyValueFields::name, KeyValueFields::modRevision))
                .equals(expected)) {
            return new Conflict(readRevision(), present);
        }
        var written =
                writes.stream().flatMap(write -> write.value().stream().map(value -> toFields(write.key(), value)));
        var deleted = writes.stream().filter(write -> write.value().isEmpty()).map(Write::key);
        return new Applied(apply(written.toList(), deleted.toList()));
    }

    @Override
    public long readRevision() {
        return currentRevision.getAsLong();
    }

    @Override
    public void scan(KeyRange range, long revision, boolean withValues, KeyValueFields.Visitor visitor)
            throws IOException {
        for (var key : keysAt(revision).tailMap(range.from()).values()) {
            if (range.end().equals("\0") || key.name().compareTo(range.end()) < 0) {
                visitor.visit(copy(key, key.createRevision(), key.modRevision(), key.version()));
            }
        }
    }

    @Override
    public List<KeyValueFields> readVersions(String key, long firstRevision, long lastRevision) {
        return LongStream.rangeClosed(firstRevision, lastRevision)
                .boxed()
                .flatMap(revision -> find(List.of(key), revision).stream())
                .toList();
    }

    @Override
    public boolean acceptsRequest(int bytes) {
        return bytes <= 1536 << 10;
    }

    @Override
    public void close() {}

    synchronized long apply(List<KeyValueFields> written, List<String> deleted) {
        takeRevision.run();
        var revision = readRevision();
        var keys = new TreeMap<>(keysAt(NOW));
        for (var key : written) {
            keys.merge(
                    key.name(),
                    copy(key, revision, revision, 1),
                    (old, _) -> copy(key, old.createRevision(), revision, old.version() + 1));
        }
        deleted.forEach(keys::remove);
        byRevision.put(revision, keys);
        return revision;
    }

    private List<KeyValueFields> find(List<String> names, long revision) {
        return keysAt(revision).values().stream()
                .filter(key -> names.contains(key.name()))
                .toList();
    }

    synchronized SortedMap<String, KeyValueFields> keysAt(long revision) {
        return Objects.requireNonNull(byRevision.floorEntry(revision == NOW ? Long.MAX_VALUE : revision))
                .getValue();
    }

    static KeyValueFields toFields(String key, ByteBuffer value) {
        return new KeyValueFields(StandardCharsets.ISO_8859_1.encode(key), 0, 0, 0, value, 0);
    }

    private static KeyValueFields copy(KeyValueFields key, long created, long modified, long version) {
        return new KeyValueFields(
                key.key().duplicate(), created, modified, version, key.value().duplicate(), 0);
    }
}
