package dev.quorate.core.gate.keys;

import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Finds out whether etcd has applied a transaction whose answer was lost. The keys' present state is not enough: a
/// client may have changed them again, and then they must not be written a second time.
///
/// The transaction changes all its keys at one revision. So it was applied exactly if the history has a revision at
/// which one of its keys was changed as it was sent, and all the others with it.
record LostAnswerResolver(KeyValueReader etcd, List<KeyValueWriter.Write> sent, long after) {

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
        return result instanceof Applied && mayBeOfClient() ? new Unknown() : result;
    }

    /// A client that gives one key its old value, or deletes a prefix, looks the same, and `abort` must not undo that.
    /// No client can write a Kubernetes object as it was stored.
    private boolean mayBeOfClient() {
        var values = sent.stream().flatMap(write -> write.value().stream()).toList();
        return values.isEmpty() || (sent.size() == 1 && !new KubernetesValue(values.getFirst()).isObject());
    }

    private Result searchHistory() throws IOException {
        var now = etcd.readRevision();
        var last = Math.min(now, after + MAX_REVISIONS);
        var witness = sent.stream()
                .filter(write -> write.value().isPresent())
                .findFirst()
                .orElse(sent.getFirst());

        try {
            for (var first = after + 1; first <= last; first += PARALLEL_READS) {
                for (var revision : listChanges(witness, first, Math.min(last, first + PARALLEL_READS - 1))) {
                    if (wereAllChangedAt(revision)) {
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

    /// Returns the revisions at which this write may have happened. A deletion would be the key's first change.
    private List<Long> listChanges(KeyValueWriter.Write write, long first, long last) throws IOException {
        var versions = etcd.readVersions(write.key(), first, last).stream().map(KeyValueFields::modRevision);
        if (write.value().isPresent()) {
            return versions.distinct().filter(revision -> revision >= first).toList();
        }
        var changed = first
                + versions.filter(revision -> revision == write.modRevision()).count();
        return changed <= last ? List.of(changed) : List.of();
    }

    private boolean wereAllChangedAt(long revision) throws IOException {
        for (var write : sent) {
            var found = etcd.read(write.key(), revision);
            var isChanged = write.value().isPresent()
                    ? found.filter(key -> key.modRevision() == revision && isAsSent(key, write))
                            .isPresent()
                    : found.isEmpty();
            if (!isChanged || readModRevision(write.key(), revision - 1) != write.modRevision()) {
                return false;
            }
        }
        return true;
    }

    private long readModRevision(String key, long revision) throws IOException {
        var found = etcd.readVersions(key, revision, revision);
        return found.isEmpty() ? KeyValueWriter.ABSENT : found.getFirst().modRevision();
    }

    /// Without the history, it is proof only if two keys are as they were sent, from one revision, and no key is older.
    private Result judgePresentKeys() throws IOException {
        var oldest = Long.MAX_VALUE;
        var unchanged = new ArrayList<Long>();

        for (var write : sent) {
            var found = etcd.read(write.key(), KeyValueReader.NOW).orElse(null);
            if (found != null) {
                var isOverwrite = write.modRevision() != KeyValueWriter.ABSENT
                        && write.value().isPresent();
                oldest = Math.min(oldest, isOverwrite ? found.modRevision() : found.createRevision());
                if (isAsSent(found, write)) {
                    unchanged.add(found.modRevision());
                }
            }
        }
        if (oldest <= after) {
            return new NotApplied();
        }
        return Collections.frequency(unchanged, oldest) > 1 ? new Applied(oldest) : new Unknown();
    }

    private static boolean isAsSent(KeyValueFields found, KeyValueWriter.Write write) {
        return (found.version() == 1) == (write.modRevision() == KeyValueWriter.ABSENT)
                && found.lease() == 0
                && write.value().equals(Optional.of(found.value()));
    }
}
