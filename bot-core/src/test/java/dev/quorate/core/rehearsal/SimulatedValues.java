package dev.quorate.core.rehearsal;

import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Keys with names and values, for `restore keys`. Each transaction takes one revision of the simulated cluster. They
/// lie on no member's disk, and are never compacted.
public final class SimulatedValues implements KeyValueWriter {
    private final SimulatedCluster cluster;

    /// All keys, as each transaction has left them.
    private final TreeMap<Long, TreeMap<String, KeyValueFields>> byRevision =
            new TreeMap<>(Map.of(0L, new TreeMap<>()));

    SimulatedValues(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /// A client creates these keys, each with its name as its value. Returns the revision.
    public long create(List<String> names) {
        var keys = names.stream()
                .map(StandardCharsets.ISO_8859_1::encode)
                .map(name -> new KeyValueFields(name, 0, 0, 0, name, 0))
                .toList();
        return commit(keys, List.of());
    }

    public void delete(List<String> names) {
        commit(List.of(), names);
    }

    /// The present values, in the order of their keys.
    public List<String> list() {
        return keysAt(NOW).values().stream()
                .map(key -> StandardCharsets.ISO_8859_1
                        .decode(key.value().duplicate())
                        .toString())
                .toList();
    }

    synchronized boolean isUsed() {
        return byRevision.size() > 1;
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
        var written = writes.stream()
                .flatMap(write -> write.value().stream()
                        .map(value -> new KeyValueFields(
                                StandardCharsets.ISO_8859_1.encode(write.key()), 0, 0, 0, value, 0)));
        var deleted = writes.stream().filter(write -> write.value().isEmpty()).map(Write::key);
        return new Applied(commit(written.toList(), deleted.toList()));
    }

    @Override
    public long readRevision() {
        synchronized (cluster) {
            return cluster.world.lastLeaderData.revision;
        }
    }

    @Override
    public void scan(KeyRange range, long revision, boolean withValues, KeyValueFields.Visitor visitor)
            throws IOException {
        for (var key : keysAt(revision).tailMap(range.from()).values()) {
            if (range.end().equals("\0") || key.name().compareTo(range.end()) < 0) {
                visitor.visit(copy(key, key.modRevision()));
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

    private synchronized long commit(List<KeyValueFields> created, List<String> deleted) {
        cluster.write();
        var revision = readRevision();
        var keys = new TreeMap<>(keysAt(NOW));
        created.forEach(key -> keys.put(key.name(), copy(key, revision)));
        deleted.forEach(keys::remove);
        byRevision.put(revision, keys);
        return revision;
    }

    private List<KeyValueFields> find(List<String> names, long revision) {
        return keysAt(revision).values().stream()
                .filter(key -> names.contains(key.name()))
                .toList();
    }

    private synchronized SortedMap<String, KeyValueFields> keysAt(long revision) {
        return Objects.requireNonNull(byRevision.floorEntry(revision == NOW ? Long.MAX_VALUE : revision))
                .getValue();
    }

    private static KeyValueFields copy(KeyValueFields key, long revision) {
        return new KeyValueFields(
                key.key().duplicate(), revision, revision, 1, key.value().duplicate(), 0);
    }
}
