package dev.quorate.core.history;

import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Facts about a cluster's keys at one revision, which no later write of the same history can contradict.
///
/// Until that revision is compacted, etcd shows the keys as they were, and the answer is certain. Afterwards only the
/// present keys are left. Each of them still tells when it was created, when it was last written, and how often. So a
/// key can contradict the evidence, but a key that is gone proves nothing, because a client may have deleted it.
///
/// - `keys`: the state of the keys that were changed last, the newest first
/// - `recent`: all keys that were changed in each of the last revisions
public record KeyEvidence(
        long revision, List<KeyVersion> keys, SortedMap<Long, Set<String>> recent, OldestKeys oldest) {
    public static final KeyEvidence NONE = new KeyEvidence(0, List.of(), new TreeMap<>(), OldestKeys.NONE);

    /// In hex digits. Longer keys are not remembered.
    static final int MAX_KEY_LENGTH = 2048;

    private static final int REVISIONS = 16;
    private static final int MAX_KEYS = 8;
    private static final int MAX_RECENT_KEYS = 64;

    public KeyEvidence {
        keys = List.copyOf(keys);
        recent = Collections.unmodifiableSortedMap(new TreeMap<>(recent));
    }

    /// The evidence of a copy whose last change was read from its file.
    public static KeyEvidence of(StoredChange last) {
        var key = new KeyVersion(last.key(), last.created(), last.revision(), 0, 0);
        return new KeyEvidence(last.revision(), List.of(key), last.recent(), OldestKeys.NONE);
    }

    /// Returns the evidence of a later revision of the same history. Empty if the member has not reached it.
    /// `lastAsked` is the revision of the renewal before, or 0.
    public Optional<KeyEvidence> renewedAt(long later, long lastAsked, KeySpace member) {
        if (member.read(List.of("00"), later) instanceof KeySpace.Lookup.Future) {
            return Optional.empty();
        }
        var first = oldest.renewedAt(later, member);
        // A revision that was too large to read or to keep is not read again, because etcd loads all of it each time.
        var firstUseful = recent.isEmpty() || revision < lastAsked ? lastAsked + 1 : recent.firstKey();
        var from = Math.max(Math.max(2, firstUseful), later - REVISIONS + 1);
        var changes = from <= later ? member.readChanges(from, later) : List.<KeyVersion>of();
        var named = new HashSet<String>();
        // No key is taken from before a revision that was cut off, because the unread rest may have changed it.
        var last = changes.reversed().stream()
                .limit(KeySpace.MAX_CHANGES_OF_REVISION)
                .filter(change -> change.key().length() <= MAX_KEY_LENGTH && named.add(change.key()))
                .limit(MAX_KEYS)
                .toList();
        return Optional.of(
                last.isEmpty()
                        ? new KeyEvidence(revision, keys, recent, first).orFirstKeys(later, member)
                        : new KeyEvidence(changes.getLast().modified(), last, listRecent(changes), first));
    }

    /// A revision counts only with all of its keys.
    private static SortedMap<Long, Set<String>> listRecent(List<KeyVersion> changes) {
        var byRevision = changes.stream()
                .collect(Collectors.groupingBy(
                        KeyVersion::modified, TreeMap::new, Collectors.mapping(KeyVersion::key, Collectors.toSet())));
        var recent = new TreeMap<Long, Set<String>>();
        var count = 0;
        for (var changed : byRevision.descendingMap().entrySet()) {
            count += changed.getValue().size();
            if (count > MAX_RECENT_KEYS || changed.getValue().stream().anyMatch(key -> key.length() > MAX_KEY_LENGTH)) {
                break;
            }
            recent.put(changed.getKey(), changed.getValue());
        }
        return recent;
    }

    /// Returns this evidence, or the state of the first few keys if a compaction has left no change to remember.
    private KeyEvidence orFirstKeys(long at, KeySpace member) {
        if (!keys.isEmpty() || !(member.readPage("00", MAX_KEYS, at) instanceof KeySpace.Lookup.Found(var page))) {
            return this;
        }
        var names = page.stream()
                .map(KeyVersion::key)
                .filter(key -> key.length() <= MAX_KEY_LENGTH)
                .toList();
        return !names.isEmpty() && member.read(names, at) instanceof KeySpace.Lookup.Found(var first)
                ? new KeyEvidence(at, first, new TreeMap<>(), oldest)
                : this;
    }

    /// Returns the part that takes two small reads to compare, and no search.
    public KeyEvidence abridged() {
        return new KeyEvidence(revision, keys.stream().limit(2).toList(), new TreeMap<>(), OldestKeys.NONE);
    }

    /// Tells whether this member's history contains the evidence.
    public Shared compareWith(KeySpace member) {
        var shared = keys.isEmpty() ? Shared.UNKNOWN : compareKeys(member);
        return shared == Shared.UNKNOWN && isContradictedBy(member) ? Shared.NO : shared;
    }

    private boolean isContradictedBy(KeySpace member) {
        return hasForeignChange(member) || oldest.isContradictedBy(member);
    }

    private Shared compareKeys(KeySpace member) {
        var names = keys.stream().map(KeyVersion::key).toList();
        return switch (member.read(names, revision)) {
            case KeySpace.Lookup.Future _ -> Shared.NO;
            case KeySpace.Lookup.Found(var then) ->
                keys.stream().allMatch(known -> isSame(known, find(known, then)))
                        ? confirmLastWrite(member)
                        : Shared.NO;
            case KeySpace.Lookup.Unavailable _ ->
                member.read(names, KeySpace.NOW) instanceof KeySpace.Lookup.Found(var now)
                        ? compareAfterCompaction(now)
                        : Shared.UNKNOWN;
        };
    }

    static Optional<KeyVersion> find(KeyVersion known, List<KeyVersion> found) {
        return found.stream().filter(one -> one.key().equals(known.key())).findFirst();
    }

    static boolean isSame(KeyVersion known, Optional<KeyVersion> found) {
        return found.map(one -> known.version() > 0
                        ? one.equals(known)
                        : one.created() == known.created() && one.modified() == known.modified())
                .orElse(known.isDeletion());
    }

    /// Only the last write confirms a history, because an older disk has the older keys too. If a compaction has
    /// taken that write, the member must show the same gap: a compaction at this very revision, which wrote
    /// no key.
    private Shared confirmLastWrite(KeySpace member) {
        var last = keys.stream().filter(key -> key.modified() == revision).findFirst();
        if (last.isPresent() && !last.get().isDeletion()) {
            return Shared.YES;
        }
        var name = last.map(KeyVersion::key).orElse("00");
        if (member.read(List.of(name), revision - 1) instanceof KeySpace.Lookup.Found(var before)) {
            // A key is also absent from a history that never had it.
            return last.map(_ -> before.isEmpty() ? Shared.NO : Shared.YES).orElse(Shared.UNKNOWN);
        }
        // Only a watch that begins before the compaction learns of it, and does not wait for changes that are gone.
        var hasSameGap = member.readChanges(revision - 1, revision).stream().allMatch(KeyVersion::isDeletion);
        return hasSameGap && !isContradictedBy(member) ? Shared.YES : Shared.UNKNOWN;
    }

    private Shared compareAfterCompaction(List<KeyVersion> now) {
        if (keys.stream()
                .anyMatch(known ->
                        find(known, now).filter(one -> !canFollow(known, one)).isPresent())) {
            return Shared.NO;
        }
        // An old key that is written again and again, like a lock, has a later change in any history.
        var isConfirmed = now.stream().anyMatch(one -> one.modified() == revision || one.created() == revision);
        return isConfirmed ? Shared.YES : Shared.UNKNOWN;
    }

    /// Whether clients can have made the present state of a key out of the known one. Each write takes a revision.
    private boolean canFollow(KeyVersion known, KeyVersion now) {
        if (now.created() > revision) {
            return true;
        }
        if (now.modified() <= revision) {
            return isSame(known, Optional.of(now));
        }
        var writes = now.version() - known.version();
        return now.created() == known.created()
                && (known.version() == 0 || (writes >= 1 && writes <= now.modified() - revision));
    }

    /// Compaction keeps the last change of every key. One from the last revisions must be among those that are known.
    private boolean hasForeignChange(KeySpace member) {
        return !recent.isEmpty()
                && member.findModified(recent.firstKey(), recent.lastKey()).stream()
                        .flatMap(List::stream)
                        .anyMatch(one ->
                                !recent.getOrDefault(one.modified(), Set.of()).contains(one.key()));
    }
}
