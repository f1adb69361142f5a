package dev.quorate.core.keys;

import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Finds out whether etcd has applied a transaction whose answer was lost. The keys' present state is not enough: a
/// client may have deleted them again, and then they must not be written a second time.
///
/// The transaction creates all its keys at one revision. So it was applied exactly if the history has a revision at
/// which its first key was created, and all the others with it.
record LostAnswerResolver(KeyValueReader etcd, List<KeyValueFields> sent, long after) {

    /// Each revision costs one read of one key.
    private static final long MAX_REVISIONS = 50_000;

    private static final int PARALLEL_READS = 64;

    sealed interface Result {}

    record Applied(long revision) implements Result {}

    record NotApplied() implements Result {}

    record Unknown() implements Result {}

    Result resolve() throws IOException {
        var found = searchHistory();
        var result = found instanceof Unknown ? judgePresentKeys() : found;
        // A client that creates one key with its old value looks the same, and `abort` must not delete that key.
        return result instanceof Applied && sent.size() == 1 ? new Unknown() : result;
    }

    private Result searchHistory() throws IOException {
        var now = etcd.readRevision();
        var last = Math.min(now, after + MAX_REVISIONS);
        var witness = sent.getFirst().name();

        try {
            for (var first = after + 1; first <= last; first += PARALLEL_READS) {
                var created = etcd.readVersions(witness, first, Math.min(last, first + PARALLEL_READS - 1)).stream()
                        .map(KeyValueFields::createRevision)
                        .distinct()
                        .filter(revision -> revision > after)
                        .toList();
                for (var revision : created) {
                    if (wereAllCreatedAt(revision)) {
                        return new Applied(revision);
                    }
                }
            }
        } catch (KeyValueReader.Compacted _) {
            return new Unknown();
        }
        // A cluster that is behind `after` has lost writes.
        return last == now && now >= after ? new NotApplied() : new Unknown();
    }

    private boolean wereAllCreatedAt(long revision) throws IOException {
        for (var key : sent) {
            var found = etcd.read(key.name(), revision);
            if (found.isEmpty() || found.get().createRevision() != revision || !isAsSent(found.get(), key)) {
                return false;
            }
        }
        return true;
    }

    /// Without the history, it is proof only if two keys are as they were sent, from one revision, and no key is older.
    private Result judgePresentKeys() throws IOException {
        var oldest = Long.MAX_VALUE;
        var unchanged = new ArrayList<Long>();

        for (var key : sent) {
            var found = etcd.read(key.name(), KeyValueReader.NOW);
            if (found.isPresent()) {
                oldest = Math.min(oldest, found.get().createRevision());
                if (isAsSent(found.get(), key)) {
                    unchanged.add(found.get().createRevision());
                }
            }
        }
        if (oldest <= after) {
            return new NotApplied();
        }
        return Collections.frequency(unchanged, oldest) > 1 ? new Applied(oldest) : new Unknown();
    }

    private static boolean isAsSent(KeyValueFields found, KeyValueFields key) {
        return found.version() == 1 && found.lease() == 0 && found.value().equals(key.value());
    }
}
