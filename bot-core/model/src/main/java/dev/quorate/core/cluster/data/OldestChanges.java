package dev.quorate.core.cluster.data;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The first changes in a database file, in their order. Where two clusters have had the same ids and the same Raft
/// term, Raft puts the entries of one on top of the other's data. Such copies end alike, and differ only here.
record OldestChanges(List<StoredChange> changes, boolean isCompacted) {

    /// Whether the file is certainly not of a history in which these keys were created at these revisions.
    boolean contradicts(Map<String, Long> creations) {
        return !isCompacted
                && creations.entrySet().stream()
                        .filter(known -> known.getValue() <= lastRevision())
                        .anyMatch(known -> !keysAt(known.getValue()).contains(known.getKey()));
    }

    /// Whether the other file shows one of these creations at a revision at which this one has only other keys.
    /// That is certain after compactions too, because they only take changes away.
    boolean contradicts(Map<String, Long> creations, OldestChanges other) {
        return creations.entrySet().stream().anyMatch(known -> {
            var own = keysAt(known.getValue());
            var theirs = other.keysAt(known.getValue());
            return theirs.contains(known.getKey()) && !own.isEmpty() && Collections.disjoint(own, theirs);
        });
    }

    /// The last revision of which the list has all that the file has. A transaction may go on after the list.
    private long lastRevision() {
        return changes.isEmpty() ? 0 : changes.getLast().revision() - 1;
    }

    private List<String> keysAt(long revision) {
        return changes.stream()
                .filter(change -> change.revision() == revision && revision <= lastRevision())
                .map(StoredChange::key)
                .toList();
    }
}
