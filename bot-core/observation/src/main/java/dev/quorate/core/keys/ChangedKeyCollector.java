package dev.quorate.core.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.command.RevertRequest;
import dev.quorate.core.database.KeyTable;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Compares the keys of two past states, and copies what it takes to put the earlier one back. It holds hashes and no
/// values, and therefore reads the earlier state twice.
///
/// A key has changed again if its present value is not that of the later state, or if it was deleted in between. Only a
/// change log can tell the latter.
final class ChangedKeyCollector {

    private static final long ABSENT = 0;

    private final RevertRequest request;
    private final KeySelection selection;
    private final KeyCopier copier;

    /// The hashes of the earlier and the later values of the keys that differ. A key leaves both once it is found in
    /// the
    /// cluster, so those that return are what remains of `earlier`.
    private final KeyTable earlier = new KeyTable();

    private final KeyTable later = new KeyTable();
    /// The keys that were deleted after the later state, by the hash of their name.
    private final KeyTable deletedLater = new KeyTable();

    private final KeyNameSet overwritten = new KeyNameSet();
    /// The Kubernetes objects that have changed again. Only those that are safe to write count as such, because the
    /// card offers to include them.
    private final KeyNameSet changedObjects = new KeyNameSet();

    private long asBefore;
    private long changedAgain;
    private long createdObjects;

    ChangedKeyCollector(RevertRequest request, KeySelection selection, KeyCopier copier) {
        this.request = request;
        this.selection = selection;
        this.copier = copier;
    }

    KeyStager.Staged copy(KeyPattern pattern, PastKeys before, PastKeys after, PastKeys.Source now) throws IOException {
        after.source().scanAll(selection, stored -> later.put(KeyNameSet.hash(stored.name()), hashValue(stored)));
        before.source().scanAll(selection, this::noteBefore);
        later.forEach(this::dropUnwantedCreation);

        if (earlier.size() + later.size() > 0) {
            after.source().scanLaterDeletions(selection, this::noteLaterDeletion);
            now.scan(selection, this::differs, this::decidePresent);
            later.forEach((name, _) -> asBefore += earlier.contains(name) ? 0 : 1);
            earlier.forEach((name, _) -> decideAbsent(name));
            before.source().scan(selection, this::isWritten, this::copyEarlierValue);
        }
        var selected = copier.select(key -> mayPutBack(changedObjects.contains(key)), false);
        var reverted = new DeletedKeys.Reverted(
                after.revision(),
                copier.countUndone(ChangeKind.DELETED),
                copier.countUndone(ChangeKind.OVERWRITTEN),
                copier.countUndone(ChangeKind.CREATED),
                changedAgain,
                createdObjects);
        return copier.finish(selected, pattern, before, asBefore, Optional.of(reverted));
    }

    private void noteBefore(KeyValueFields stored) throws IOException {
        var name = KeyNameSet.hash(stored.name());
        var before = hashValue(stored);
        var after = later.get(name);
        var kind = ChangeKind.between(true, after != ABSENT);
        if (before != after && request.kinds().contains(kind) && copier.accepts(stored)) {
            earlier.put(name, before);
        } else {
            later.remove(name);
        }
    }

    private void dropUnwantedCreation(long name, long after) {
        if (!request.kinds().contains(ChangeKind.between(earlier.contains(name), after != ABSENT))) {
            later.remove(name);
        }
    }

    private boolean differs(String key) {
        var name = KeyNameSet.hash(key);
        return earlier.contains(name) || later.contains(name);
    }

    private void decidePresent(KeyValueFields present) throws IOException {
        var name = KeyNameSet.hash(present.name());
        var before = earlier.remove(name);
        var after = later.remove(name);
        var value = hashValue(present);
        var isObject = new KubernetesValue(present.value()).isObject();
        var hasChangedAgain = value != after || deletedLater.contains(name);

        if (value == before) {
            asBefore++;
        } else if (before == ABSENT && isObject) {
            createdObjects++;
        } else if (copier.accepts(present) && (isObject || mayPutBack(hasChangedAgain))) {
            copier.addReplaced(present);
            if (before != ABSENT) {
                overwritten.add(present.name());
            }
            if (isObject && hasChangedAgain) {
                changedObjects.add(present.name());
            }
        }
    }

    private void noteLaterDeletion(KeyValueFields deleted) throws IOException {
        if (differs(deleted.name())) {
            deletedLater.put(KeyNameSet.hash(deleted.name()), 1);
        }
    }

    private void decideAbsent(long name) {
        if (!mayPutBack(later.contains(name) || deletedLater.contains(name))) {
            earlier.remove(name);
        }
    }

    private boolean mayPutBack(boolean hasChangedAgain) {
        changedAgain += hasChangedAgain ? 1 : 0;
        return !hasChangedAgain || request.includesChanged();
    }

    private boolean isWritten(String key) {
        return earlier.contains(KeyNameSet.hash(key)) || overwritten.contains(key);
    }

    private void copyEarlierValue(KeyValueFields stored) throws IOException {
        if (earlier.contains(KeyNameSet.hash(stored.name()))) {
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
