package dev.quorate.core.assessment.backups;

import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.AcceptedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.ApprovedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.NoticedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.PlannedDeletion;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.util.Optional;
import java.util.OptionalLong;

/// The deletions that people meant, as the audit record has them: those of approved runs, and those before an
/// `accept data loss`. Counts of keys pass through here before they are compared, so that such a deletion is no loss,
/// and a later one still shows.
record IntendedDeletions(Lineage lineage) {

    /// Returns the count without those of its keys that were deleted on purpose later.
    KeyCount subtractFrom(KeyCount count, Optional<ClusterId> cluster) {
        var left = count;
        for (var one : lineage.snapshots().deletions()) {
            if (one.follows(count.revision(), cluster, lineage)) {
                left = subtract(left, one);
            }
        }
        return left;
    }

    /// An acceptance does not tell which keys went, so it is unknown how many of those that it leaves have a lease.
    private static KeyCount subtract(KeyCount count, ApprovedDeletion deletion) {
        return switch (deletion) {
            case PlannedDeletion planned when planned.created() > count.revision() -> count;
            case PlannedDeletion planned ->
                new KeyCount(
                        count.revision(),
                        Math.max(0, count.keys() - planned.keys()),
                        subtract(count.unleased(), planned.keys()),
                        subtract(count.permanent(), planned.keys()));
            case AcceptedDeletion accepted -> KeyCount.of(count.revision(), Math.min(count.keys(), accepted.keys()));
        };
    }

    private static OptionalLong subtract(OptionalLong keys, long deleted) {
        return keys.isPresent() ? OptionalLong.of(Math.max(0, keys.getAsLong() - deleted)) : keys;
    }

    /// Returns the snapshot with such a count. It is only for comparisons, and must be neither shown nor stored.
    Snapshot subtractFrom(Snapshot one) {
        var known = one.provenance();
        var count = one.keyCount().map(all -> subtractFrom(all, known.cluster()));
        if (count.equals(one.keyCount())) {
            return one;
        }
        var uncounted = one.proof()
                .map(proof -> known.provenBy(new Proof(
                        proof.kind(),
                        proof.at(),
                        proof.detail(),
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        OptionalLong.empty())));
        return one.withProvenance(uncounted.orElse(known).withKeyCount(count.orElseThrow()));
    }

    /// Returns the revision up to which all deletions that follow this one were intended. That may be this one.
    long skip(long revision, ClusterId cluster) {
        var end = revision;
        for (var one : lineage.snapshots().deletions()) {
            if (one.follows(end, Optional.of(cluster), lineage)) {
                end = switch (one) {
                    case PlannedDeletion planned ->
                        planned.revision() == end + 1 && planned.created() <= end ? planned.lastOfRun() : end;
                    case AcceptedDeletion accepted -> accepted.revision();
                };
            }
        }
        return end;
    }

    boolean includes(NoticedDeletion note) {
        return skip(note.fall().before().revision(), note.cluster())
                >= note.fall().after().revision();
    }

    boolean includes(ChangeLogState.Deletion logged) {
        return skip(logged.before(), logged.cluster()) >= logged.last();
    }

    /// Returns the part of a fall that nobody is known to have meant. It begins after the last intended deletion, and
    /// is empty if no more is missing than those explain.
    ///
    /// - `history`: what is known of the newest keys
    Optional<KeyFall> findSuspectPart(KeyFall fall, KeyHistory history, ClusterId cluster) {
        var had = subtractFrom(fall.before(), Optional.of(cluster));
        var before = new KeyCount(skip(had.revision(), cluster), had.keys(), had.unleased(), had.permanent());
        return before.equals(fall.before()) ? Optional.of(fall) : findFallFrom(before, fall, history);
    }

    /// The search may have taken an intended deletion and a later one for one, or have found only the first.
    private Optional<KeyFall> findFallFrom(KeyCount before, KeyFall whole, KeyHistory history) {
        if (!before.isHalvedAt(history.now()) || history.now().revision() <= before.revision()) {
            return Optional.empty();
        }
        var last = history.lastRequest()
                .filter(one -> one.before().revision() >= before.revision() && !endsWithPlanned(one));
        if (last.isPresent()) {
            var hasTakenAll = 10 * last.get().before().keys() >= 9 * before.keys();
            return hasTakenAll
                    ? last
                    : Optional.of(new KeyFall(
                            before, last.get().after(), true, last.get().sample()));
        }
        return Optional.of(
                before.revision() < whole.after().revision() && !endsWithPlanned(whole)
                        ? KeyFall.of(before, whole.after(), whole.isInBulk())
                        : KeyFall.of(before, history.now(), false));
    }

    private boolean endsWithPlanned(KeyFall fall) {
        return lineage.snapshots().plannedDeletions().stream()
                .anyMatch(one -> one.revision() == fall.after().revision());
    }
}
