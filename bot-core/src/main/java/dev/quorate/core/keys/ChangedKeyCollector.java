package dev.quorate.core.keys;

import dev.quorate.core.cluster.DeletedKeys;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.Sha256;
import dev.quorate.core.database.ChangeKind;
import dev.quorate.core.database.KeyNameSet;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.KubernetesValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Compares the keys of two past states, and copies what it takes to put the earlier one back. It holds hashes and no
/// values, and therefore reads the earlier state twice.
///
/// A key has changed again if its present value is not that of the later state, or if it was deleted in between. Only a
/// change log can tell the latter.
final class ChangedKeyCollector {

    private static final long ABSENT = 0;

    /// The hashes of a key's values.
    private record Difference(long before, long after) {

        ChangeKind kind() {
            return ChangeKind.between(before != ABSENT, after != ABSENT);
        }
    }

    private final RevertRequest request;
    private final KeySelection selection;
    private final KeyCopier copier;

    /// By the hash of the key's name, as are the sets.
    private final Map<Long, Difference> differences = new HashMap<>();

    private final Set<Long> deletedLater = new HashSet<>();
    private final Set<Long> returning = new HashSet<>();
    private final Set<Long> overwritten = new HashSet<>();

    /// The Kubernetes objects that have changed again. Only those that are safe to write count as such, because the
    /// card offers to include them.
    private final Set<Long> changedObjects = new HashSet<>();

    private long asBefore;
    private long changedAgain;
    private long createdObjects;

    ChangedKeyCollector(RevertRequest request, KeySelection selection, KeyCopier copier) {
        this.request = request;
        this.selection = selection;
        this.copier = copier;
    }

    KeyStager.Staged copy(KeyPattern pattern, PastKeys before, PastKeys after, PastKeys.Source now) throws IOException {
        after.source().scan(selection, _ -> true, this::noteAfter);
        before.source().scan(selection, _ -> true, this::noteBefore);
        differences.values().removeIf(one -> !request.kinds().contains(one.kind()));

        if (!differences.isEmpty()) {
            after.source().scanLaterDeletions(selection, this::noteLaterDeletion);
            now.scan(selection, key -> differences.containsKey(KeyNameSet.hash(key)), this::decidePresent);
            differences.forEach(this::decideAbsent);
            before.source().scan(selection, this::isWritten, this::copyEarlierValue);
        }
        var selected = copier.select(key -> mayPutBack(changedObjects.contains(KeyNameSet.hash(key))), false);
        var reverted = new DeletedKeys.Reverted(
                after.revision(),
                copier.countUndone(ChangeKind.DELETED),
                copier.countUndone(ChangeKind.OVERWRITTEN),
                copier.countUndone(ChangeKind.CREATED),
                changedAgain,
                createdObjects);
        return copier.finish(selected, pattern, before, asBefore, Optional.of(reverted));
    }

    private void noteAfter(KeyValueFields stored) throws IOException {
        put(KeyNameSet.hash(stored.name()), new Difference(ABSENT, hashValue(stored)));
    }

    private void noteBefore(KeyValueFields stored) throws IOException {
        var name = KeyNameSet.hash(stored.name());
        var later = differences.remove(name);
        var found = new Difference(hashValue(stored), later == null ? ABSENT : later.after());
        if (found.before() != found.after() && request.kinds().contains(found.kind()) && copier.accepts(stored)) {
            put(name, found);
        }
    }

    private void put(long name, Difference difference) throws IOException {
        differences.put(name, difference);
        if (differences.size() > KeyNameSet.MAX_KEYS) {
            throw new KeyNameSet.TooManyKeys();
        }
    }

    private void decidePresent(KeyValueFields present) throws IOException {
        var name = KeyNameSet.hash(present.name());
        var difference = Objects.requireNonNull(differences.remove(name));
        var value = hashValue(present);
        var isObject = new KubernetesValue(present.value()).isObject();
        var hasChangedAgain = value != difference.after() || deletedLater.contains(name);

        if (value == difference.before()) {
            asBefore++;
        } else if (difference.before() == ABSENT && isObject) {
            createdObjects++;
        } else if (copier.accepts(present) && (isObject || mayPutBack(hasChangedAgain))) {
            copier.addReplaced(present);
            if (difference.before() != ABSENT) {
                overwritten.add(name);
            }
            if (isObject && hasChangedAgain) {
                changedObjects.add(name);
            }
        }
    }

    private void noteLaterDeletion(String key) {
        var name = KeyNameSet.hash(key);
        if (differences.containsKey(name)) {
            deletedLater.add(name);
        }
    }

    private void decideAbsent(long name, Difference difference) {
        if (difference.before() == ABSENT) {
            asBefore++;
        } else if (mayPutBack(difference.after() != ABSENT || deletedLater.contains(name))) {
            returning.add(name);
        }
    }

    private boolean mayPutBack(boolean hasChangedAgain) {
        changedAgain += hasChangedAgain ? 1 : 0;
        return !hasChangedAgain || request.includesChanged();
    }

    private boolean isWritten(String key) {
        var name = KeyNameSet.hash(key);
        return returning.contains(name) || overwritten.contains(name);
    }

    private void copyEarlierValue(KeyValueFields stored) throws IOException {
        if (returning.contains(KeyNameSet.hash(stored.name()))) {
            copier.addAbsent(stored);
        } else {
            copier.addReplacement(stored);
        }
    }

    /// It is never [#ABSENT]. The same value with a lease is another one.
    private static long hashValue(KeyValueFields stored) {
        var digest = Sha256.newDigest();
        digest.update((byte) (stored.lease() == 0 ? 0 : 1));
        digest.update(stored.value().duplicate());
        return ByteBuffer.wrap(digest.digest()).getLong() | 1;
    }
}
