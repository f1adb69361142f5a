package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// What etcd holds at one revision. A rollback or a restore starts a branch, so all data of a test is one tree.
public final class ModelData {
    static final String LEASED = "/workers/";

    final long revision;
    final List<KeyChange> changes;
    /// The last write of each key that exists.
    final NavigableMap<String, KeyChange> keys = new TreeMap<>();
    /// The data that led to this, the oldest first, and then this.
    final List<ModelData> past = new ArrayList<>();

    private final Map<List<KeyChange>, ModelData> successors = new HashMap<>();
    private final Map<Long, ModelData> bumps = new HashMap<>();

    public ModelData() {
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
            var key = KeyValueFields.of(change.stored()).name();
            if (change.isDeletion()) {
                keys.remove(key);
            } else {
                keys.put(key, change);
            }
        }
    }

    public ModelData put(List<String> names, String value) {
        return commit(names, _ -> Optional.of(value));
    }

    /// A key without a value is deleted.
    ModelData change(Map<String, Optional<String>> values) {
        return commit(values.keySet().stream().sorted().toList(), name -> values.getOrDefault(name, Optional.empty()));
    }

    public ModelData deletePrefix(String prefix) {
        return delete(listKeys(prefix));
    }

    public ModelData delete(List<String> names) {
        var present = names.stream().filter(keys::containsKey).toList();
        return present.isEmpty() ? this : commit(present, _ -> Optional.empty());
    }

    ModelData bumpTo(long later) {
        return later == revision ? this : bumps.computeIfAbsent(later, _ -> new ModelData(this, later, List.of()));
    }

    private ModelData commit(List<String> names, Function<String, Optional<String>> values) {
        var made = new ArrayList<KeyChange>();
        for (var name : names) {
            var value = values.apply(name);
            var stored = new ProtobufBuilder().addBytes(1, name.getBytes(StandardCharsets.UTF_8));
            if (value.isPresent()) {
                var before = find(name);
                stored.addNumber(2, before.map(KeyValueFields::createRevision).orElse(revision + 1));
                stored.addNumber(3, revision + 1);
                stored.addNumber(4, before.map(KeyValueFields::version).orElse(0L) + 1);
                stored.addBytes(5, value.get().getBytes(StandardCharsets.UTF_8));
                stored.addNumber(6, name.startsWith(LEASED) ? revision : 0);
            }
            made.add(new KeyChange(revision + 1, value.isEmpty(), name.equals(names.getLast()), stored.toByteBuffer()));
        }
        return successors.computeIfAbsent(made, _ -> new ModelData(this, revision + 1, made));
    }

    public long revision() {
        return revision;
    }

    /// Returns the newest data of this history that is not after that revision.
    ModelData at(long wanted) {
        return past.reversed().stream()
                .filter(one -> one.revision <= wanted)
                .findFirst()
                .orElseGet(past::getFirst);
    }

    Optional<KeyValueFields> find(String key) {
        return Optional.ofNullable(keys.get(key)).map(change -> KeyValueFields.of(change.stored()));
    }

    /// In the order of the keys.
    public Map<String, String> readValues(String prefix) {
        var values = new TreeMap<String, String>();
        listKeys(prefix).forEach(key -> values.put(key, valueOf(find(key).orElseThrow())));
        return values;
    }

    static String valueOf(KeyValueFields stored) {
        return StandardCharsets.UTF_8.decode(stored.value().duplicate()).toString();
    }

    ModelData replay(ChangeReplayer.ChangeSupply supply) throws IOException {
        var data = this;
        var pending = new ArrayList<KeyChange>();
        var changes = new ArrayList<KeyChange>();
        supply.forEach(changes::add);
        for (var change : changes) {
            pending.add(change);
            if (change.endsRevision()) {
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
        return new DataHash.Hashed(revision, 0, Integer.toUnsignedLong(keys.hashCode()));
    }

    @Override
    public String toString() {
        return "revision " + revision + " with " + keys.size() + " keys";
    }
}
