package dev.quorate.core.cluster;

import dev.quorate.core.cluster.RecordedSnapshotUses.PlannedDeletion;
import java.util.Optional;
import java.util.OptionalLong;

/// The deletions that people meant: those of approved runs, and those before a snapshot that somebody asked for. Counts
/// of keys pass through here before they are compared, so that such a deletion is no loss, and a later one still shows.
record IntendedDeletions(Lineage lineage) {

    /// Returns the count without those of its keys that approved runs have deleted later.
    KeyCount subtractFrom(KeyCount count, Optional<ClusterId> cluster) {
        var deleted = lineage.snapshots().deletions().stream()
                .filter(one -> one.removesKeysOf(count.revision(), cluster, lineage))
                .mapToLong(PlannedDeletion::keys)
                .sum();
        return new KeyCount(
                count.revision(),
                Math.max(0, count.keys() - deleted),
                subtract(count.unleased(), deleted),
                subtract(count.permanent(), deleted));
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
        var uncounted = one.proof().map(proof -> known.with(new Proof(proof.kind(), proof.at(), proof.detail())));
        return one.with(uncounted.orElse(known).withKeyCount(count.orElseThrow()));
    }

    /// If a run has deleted keys right after this revision, returns the revision at which it had deleted them all.
    /// Otherwise it returns this revision.
    long skipPlanned(long revision, ClusterId cluster) {
        return lineage.snapshots().deletions().stream()
                .filter(one ->
                        one.revision() == revision + 1 && one.removesKeysOf(revision, Optional.of(cluster), lineage))
                .mapToLong(PlannedDeletion::lastOfRun)
                .max()
                .orElse(revision);
    }

    boolean isPlanned(ChangeLogState.Deletion logged) {
        return skipPlanned(logged.before(), logged.cluster()) >= logged.last();
    }

    /// Returns the part of a fall that nobody is known to have meant. It begins after the last intended deletion, and
    /// is empty if no more is missing than those explain.
    ///
    /// - `history`: what is known of the newest keys
    Optional<KeyFall> findSuspectPart(KeyFall fall, KeyHistory history, ClusterId cluster, SnapshotCatalog catalog) {
        var had = subtractFrom(fall.before(), Optional.of(cluster));
        var before = new KeyCount(skipPlanned(had.revision(), cluster), had.keys(), had.unleased(), had.permanent());
        var confirmed = catalog.undamaged()
                .filter(one -> wasRequested(one) && one.revision() > had.revision())
                .filter(one -> !lineage.snapshots().isBeforeAcceptedLoss(one.at()))
                .filter(one -> one.provenance().cluster().stream().allMatch(cluster::equals)
                        || isCarriedOver(one, history, catalog))
                .findFirst();
        if (confirmed.isPresent()) {
            var count = subtractFrom(confirmed.get()).keyCount();
            var revision = confirmed.get().revision();
            // Until its keys are counted, only a request that has certainly come after it is suspect.
            if (count.isEmpty()
                    && (revision >= fall.after().revision() || fall.after().equals(history.now()))) {
                return history.lastRequest().filter(last -> last.before().revision() >= revision);
            }
            before = count.orElse(before);
        }
        return before.equals(fall.before()) ? Optional.of(fall) : findFallFrom(before, fall, history);
    }

    /// The search may have taken an intended deletion and a later one for one, or have found only the first.
    private Optional<KeyFall> findFallFrom(KeyCount before, KeyFall whole, KeyHistory history) {
        if (!before.isHalvedAt(history.now())) {
            return Optional.empty();
        }
        var last = history.lastRequest()
                .filter(one -> one.before().revision() >= before.revision() && !endsWithPlanned(one));
        if (last.isPresent()) {
            var hasTakenAll = 10 * last.get().before().keys() >= 9 * before.keys();
            return hasTakenAll
                    ? last
                    : Optional.of(new KeyFall(before, last.get().after(), true));
        }
        if (before.revision() < whole.after().revision() && !endsWithPlanned(whole)) {
            return Optional.of(new KeyFall(before, whole.after(), whole.isInBulk()));
        }
        return before.isLostAt(history.now()) ? Optional.of(new KeyFall(before, history.now())) : Optional.empty();
    }

    private boolean endsWithPlanned(KeyFall fall) {
        return lineage.snapshots().deletions().stream()
                .anyMatch(one -> one.revision() == fall.after().revision());
    }

    /// Whether a snapshot with an earlier cluster id is of the history that a restore has gone on with.
    private static boolean isCarriedOver(Snapshot one, KeyHistory history, SnapshotCatalog catalog) {
        return one.revision() <= history.now().revision()
                && !catalog.isOfAnotherCluster(one)
                && !catalog.wasReplacedByRestore(one);
    }

    /// A snapshot of a plan whose purpose is unknown counts as requested.
    private static boolean wasRequested(Snapshot one) {
        return switch (one.provenance().purpose()) {
            case REQUESTED -> true;
            case UNKNOWN -> one.provenance().maker() == Provenance.Maker.PLAN;
            case BEFORE_REPAIR, BEFORE_RESTORE -> false;
        };
    }
}
