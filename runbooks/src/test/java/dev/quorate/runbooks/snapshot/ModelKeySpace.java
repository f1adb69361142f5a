package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.KeyVersion;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyChange;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// What a member shows of its [ModelData] after a compaction, through its API and in its file.
record ModelKeySpace(ModelData data, long compactRevision) implements KeySpace {
    /// As many as `EtcdDatabase` reads.
    private static final int RECENT_CHANGES = 8;

    private static final int OLDEST_CHANGES = 32;

    @Override
    public Lookup read(List<String> keys, long revision) {
        return lookUp(revision, all -> all.filter(key -> keys.contains(key.key())));
    }

    @Override
    public Lookup readPage(String from, int limit, long revision) {
        return lookUp(
                revision,
                all -> all.filter(key -> key.key().compareTo(from) >= 0)
                        .limit(limit)
                        .map(ModelKeySpace::withoutValue));
    }

    private Lookup lookUp(long revision, UnaryOperator<Stream<KeyVersion>> choice) {
        if (revision > data.revision) {
            return new Lookup.Future();
        }
        return isCompacted(revision)
                ? new Lookup.Unavailable()
                : new Lookup.Found(choice.apply(keysOf(at(revision))).toList());
    }

    boolean isCompacted(long revision) {
        return revision != NOW && revision < compactRevision;
    }

    ModelData at(long revision) {
        return revision == NOW ? data : data.at(revision);
    }

    @Override
    public List<KeyVersion> readChanges(long from, long to) {
        return listStored().stream()
                .filter(change -> change.revision() >= Math.max(from, compactRevision) && change.revision() <= to)
                .map(ModelKeySpace::toVersion)
                .toList();
    }

    @Override
    public Optional<List<KeyVersion>> findOldest(int limit) {
        return Optional.of(keysOf(data)
                .sorted(Comparator.comparingLong(KeyVersion::created))
                .limit(limit)
                .map(ModelKeySpace::withoutValue)
                .toList());
    }

    @Override
    public Optional<List<KeyVersion>> findModified(long from, long to) {
        return Optional.of(keysOf(data)
                .filter(key -> key.modified() >= from && key.modified() <= to)
                .map(ModelKeySpace::withoutValue)
                .toList());
    }

    /// The last change in the file, with the keys of the last few revisions that it has whole.
    Optional<StoredChange> findNewest() {
        var stored = listStored();
        var unread = Math.max(0, stored.size() - RECENT_CHANGES);
        var recent = new TreeMap<Long, Set<String>>();
        stored.stream()
                .skip(unread)
                .filter(change -> unread == 0
                        || change.revision() > stored.get(unread - 1).revision())
                .map(ModelKeySpace::toStored)
                .forEach(change -> recent.computeIfAbsent(change.revision(), _ -> new HashSet<>())
                        .add(change.key()));
        return stored.reversed().stream()
                .findFirst()
                .map(ModelKeySpace::toStored)
                .map(last -> new StoredChange(last.key(), last.revision(), last.created(), recent));
    }

    List<StoredChange> listOldest() {
        return listStored().stream()
                .limit(OLDEST_CHANGES)
                .map(ModelKeySpace::toStored)
                .toList();
    }

    /// A compaction leaves the last write of each key that exists then.
    private List<KeyChange> listStored() {
        var kept = Set.copyOf(data.at(compactRevision).keys.values());
        return data.allChanges()
                .filter(change -> change.revision() > compactRevision || kept.contains(change))
                .toList();
    }

    private static Stream<KeyVersion> keysOf(ModelData data) {
        return data.keys.values().stream().map(ModelKeySpace::toVersion);
    }

    private static StoredChange toStored(KeyChange change) {
        return KeyValueFields.toChange(change.stored(), change.revision());
    }

    private static KeyVersion toVersion(KeyChange change) {
        var fields = KeyValueFields.of(change.stored());
        var checksum = new CRC32C();
        checksum.update(fields.value());
        return new KeyVersion(
                toStored(change).key(),
                fields.createRevision(),
                change.revision(),
                fields.version(),
                checksum.getValue());
    }

    private static KeyVersion withoutValue(KeyVersion key) {
        return new KeyVersion(key.key(), key.created(), key.modified(), key.version(), 0);
    }
}
