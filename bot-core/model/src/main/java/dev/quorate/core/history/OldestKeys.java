package dev.quorate.core.history;

import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// All keys that were created before a revision and still existed when they were read. Within one history this set
/// can only shrink, so it stays true for good. A cluster that began again has spent those revisions on other keys.
///
/// - `created`: the revision at which each key was created
/// - `isFull`: whether there were more keys than are kept, so that reading them again would add nothing
public record OldestKeys(Map<String, Long> created, long before, boolean isFull) {
    static final OldestKeys NONE = new OldestKeys(Map.of(), 0, false);

    private static final int MAX_KEYS = 32;

    public OldestKeys {
        created = Map.copyOf(created);
    }

    OldestKeys renewedAt(long revision, KeySpace member) {
        return isFull
                ? this
                : member.findOldest(MAX_KEYS + 1)
                        .map(found -> of(found, revision))
                        .orElse(this);
    }

    private static OldestKeys of(List<KeyVersion> found, long revision) {
        var kept = found.stream()
                .limit(MAX_KEYS)
                .takeWhile(key -> key.key().length() <= KeyEvidence.MAX_KEY_LENGTH && key.created() <= revision)
                .collect(Collectors.toMap(KeyVersion::key, KeyVersion::created));
        var next = found.stream().skip(kept.size()).map(KeyVersion::created).findFirst();
        var before = Math.min(revision + 1, next.orElse(Long.MAX_VALUE));
        return new OldestKeys(kept, before, before <= revision);
    }

    boolean isContradictedBy(KeySpace member) {
        return before > 2
                && member.findOldest(MAX_KEYS + 1).stream()
                        .flatMap(List::stream)
                        .anyMatch(
                                key -> key.created() < before && created.getOrDefault(key.key(), 0L) != key.created());
    }

    /// Returns an early revision at which this member's history is certainly another one. A key that merely came
    /// back with an older disk is no proof of that, so another key must have been created in the place of a known
    /// one. The revision `before` proves nothing, because only some of its keys may be known.
    public Optional<Long> findLostCreation(KeySpace member) {
        var first = created.entrySet().stream().min(Map.Entry.comparingByValue());
        if (first.isEmpty()) {
            return Optional.empty();
        }
        long revision = first.get().getValue();
        var creation = new StoredChange(first.get().getKey(), revision, revision, new TreeMap<>());
        if (KeyEvidence.of(creation).compareWith(member) == Shared.NO) {
            return Optional.of(revision);
        }
        var present = member.findOldest(MAX_KEYS + 1).orElse(List.of());
        return present.stream()
                .map(KeyVersion::created)
                .filter(at -> at < before
                        && created.containsValue(at)
                        && present.stream().noneMatch(key -> key.created() == at && at.equals(created.get(key.key()))))
                .findFirst();
    }
}
