package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.KeyCount;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.ProtobufFields;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.KeyChange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What etcd holds at one revision. A rollback or a restore starts a branch, so all data of a test is one tree.
final class ModelData {
    static final String LEASED = "/workers/";

    final long revision;
    final List<KeyChange> changes;
    /// The revision that created each key.
    final SortedMap<String, Long> keys = new TreeMap<>();
    /// The data that led to this, the oldest first, and then this.
    final List<ModelData> past = new ArrayList<>();

    private final Map<List<KeyChange>, ModelData> successors = new HashMap<>();

    ModelData() {
        revision = 1;
        changes = List.of();
        past.add(this);
    }

    private ModelData(ModelData before, long revision, List<KeyChange> changes) {
        this.revision = revision;
        this.changes = changes;
        past.addAll(before.past);
        past.add(this);
        keys.putAll(before.keys);
        for (var change : changes) {
            var key = StandardCharsets.UTF_8
                    .decode(KeyValueFields.of(change.stored()).key())
                    .toString();
            if (change.isDeletion()) {
                keys.remove(key);
            } else {
                keys.putIfAbsent(key, revision);
            }
        }
    }

    ModelData put(List<String> names, String value) {
        return commit(names, Optional.of(value));
    }

    ModelData deletePrefix(String prefix) {
        var names = listKeys(prefix);
        return names.isEmpty() ? this : commit(names, Optional.empty());
    }

    ModelData bumpTo(long later) {
        return new ModelData(this, later, List.of());
    }

    private ModelData commit(List<String> names, Optional<String> value) {
        var made = new ArrayList<KeyChange>();
        for (var name : names) {
            var stored = new ByteArrayOutputStream();
            ProtobufFields.writeBytes(stored, 1, name.getBytes(StandardCharsets.UTF_8));
            if (value.isPresent()) {
                ProtobufFields.writeNumber(stored, 2, keys.getOrDefault(name, revision + 1));
                ProtobufFields.writeNumber(stored, 4, keys.containsKey(name) ? 2 : 1);
                ProtobufFields.writeBytes(stored, 5, value.get().getBytes(StandardCharsets.UTF_8));
                ProtobufFields.writeNumber(stored, 6, name.startsWith(LEASED) ? revision : 0);
            }
            made.add(new KeyChange(
                    revision + 1,
                    value.isEmpty(),
                    name.equals(names.getLast()),
                    ByteBuffer.wrap(stored.toByteArray())));
        }
        return successors.computeIfAbsent(made, _ -> new ModelData(this, revision + 1, made));
    }

    ModelData replay(ChangeReplayer.ChangeSupply supply) throws IOException {
        var data = this;
        var pending = new ArrayList<KeyChange>();
        for (var next = supply.next(); next.isPresent(); next = supply.next()) {
            pending.add(next.get());
            if (next.get().endsRevision()) {
                data = Optional.ofNullable(data.successors.get(pending))
                        .orElseThrow(() -> new AssertionError("a replay onto " + this + " mixes two histories"));
                pending.clear();
            }
        }
        return data;
    }

    /// A bump of the revision is no write.
    boolean hasWritesOf(ModelData other) {
        return other.lastWrite().stream().allMatch(past::contains);
    }

    Stream<KeyChange> allChanges() {
        return past.stream().flatMap(one -> one.changes.stream());
    }

    Optional<ModelData> lastWrite() {
        return past.reversed().stream().filter(one -> !one.changes.isEmpty()).findFirst();
    }

    List<String> listKeys(String prefix) {
        return keys.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
    }

    KeyCount count() {
        var unleased = OptionalLong.of(keys.size() - listKeys(LEASED).size());
        return new KeyCount(revision, keys.size(), unleased, unleased);
    }

    DataHash.Hashed hash() {
        return new DataHash.Hashed(revision, 0, changes.hashCode());
    }

    @Override
    public String toString() {
        return "revision " + revision + " with " + keys.size() + " keys";
    }
}
