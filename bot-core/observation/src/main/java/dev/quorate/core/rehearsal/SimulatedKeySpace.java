package dev.quorate.core.rehearsal;

import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.KeyVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The keys of one simulated member. As in etcd, a compaction hides the revisions before it.
record SimulatedKeySpace(SimulatedMemberData data) implements KeySpace {
    @Override
    public Lookup read(List<String> keys, long revision) {
        return lookUp(revision, all -> all.filter(key -> keys.contains(key.key())));
    }

    @Override
    public Lookup readPage(String from, int limit, long revision) {
        return lookUp(
                revision,
                all -> all.filter(key -> key.key().compareTo(from) >= 0)
                        .sorted(Comparator.comparing(KeyVersion::key))
                        .limit(limit));
    }

    private Lookup lookUp(long revision, UnaryOperator<Stream<KeyVersion>> choice) {
        if (revision > data.revision) {
            return new Lookup.Future();
        }
        return revision != NOW && revision < data.compactRevision
                ? new Lookup.Unavailable()
                : new Lookup.Found(choice.apply(keysBetween(0, revision == NOW ? data.revision : revision))
                        .toList());
    }

    @Override
    public List<KeyVersion> readChanges(long from, long to) {
        return keysBetween(Math.max(from, data.compactRevision), to).toList().reversed();
    }

    @Override
    public Optional<List<KeyVersion>> findOldest(int limit) {
        return Optional.of(keysBetween(0, data.revision).toList().reversed().stream()
                .limit(limit)
                .toList());
    }

    @Override
    public Optional<List<KeyVersion>> findModified(long from, long to) {
        return Optional.of(keysBetween(from, to).toList());
    }

    /// The newest first.
    private Stream<KeyVersion> keysBetween(long from, long to) {
        return data.newestChange
                .atRevision(to)
                .history()
                .takeWhile(change -> change.revision >= Math.max(2, from))
                .map(change -> new KeyVersion(change.toStoredChange().key(), change.revision, change.revision, 1, 0));
    }
}
