package dev.quorate.core.changelog;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds where the number of keys fell quickly, in one pass over the changes of one timeline. Clients that delete
/// about as many keys as they create are no such fall. Where the beginning is in doubt, the earlier one is named,
/// because a restore to that revision has all the keys.
public final class MassDeletionFinder {
    private static final long MIN_KEYS = 20;
    private static final int MAX_FOUND = 16;

    /// Keys that go more slowly than one in this time are ordinary life.
    private static final double MILLIS_PER_KEY = 1000;

    /// For this long, a deletion that new keys have made up for may still be the first of many.
    private static final Duration START_GRACE = Duration.ofSeconds(2);

    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /// The requests of one script follow each other faster.
    private static final Duration MAX_PAUSE_BEFORE_BULK = Duration.ofSeconds(10);

    record Found(long before, long last, long keys, Instant at) {}

    private final List<Found> ended = new ArrayList<>();
    private Optional<Fall> current = Optional.empty();
    private long fallInRevision;
    private long netFall;
    private long firstShortRevision = Long.MAX_VALUE;

    private static final class Fall {
        private Found deepest;
        private Instant deepestAt;
        private Instant latestAt;
        private long keys;
        private long largestStep;
        private double excess;

        Fall(Found start) {
            deepest = start;
            deepestAt = start.at();
            latestAt = start.at();
        }

        /// Many keys at once, after a pause or after a few single ones, are a deletion of their own. So are single
        /// ones after many at once.
        boolean endsBefore(long step, Instant at) {
            excess =
                    Math.max(0, excess - Math.abs(Duration.between(latestAt, at).toMillis()) / MILLIS_PER_KEY);
            latestAt = at;
            return (excess == 0 && at.isAfter(deepest.at().plus(START_GRACE)))
                    || at.isAfter(deepestAt.plus(step >= MIN_KEYS ? MAX_PAUSE_BEFORE_BULK : MAX_PAUSE))
                    || (step == 1 && largestStep >= MIN_KEYS)
                    || (step >= MIN_KEYS && largestStep == 1 && deepest.keys() < MIN_KEYS);
        }

        void add(long step, long revision) {
            excess = Math.max(0, excess + step);
            keys = Math.max(0, keys + step);
            if (keys > deepest.keys()) {
                deepest = new Found(deepest.before(), revision, keys, deepest.at());
                deepestAt = latestAt;
            }
            largestStep = Math.max(largestStep, step);
        }
    }

    /// Returns the largest deletions up to the revision `last`, without the keys that have a lease. One that only
    /// took the number of keys back to where it began, as when a queue drains, is left out.
    public static List<ChangeLogState.Deletion> findUnleased(
            ChangeLogReader changes, long last, LeasedKeys leased, ClusterId cluster) throws IOException {
        var finder = new MassDeletionFinder();
        for (var next = changes.nextChange();
                next.isPresent() && next.get().change().revision() <= last;
                next = changes.nextChange()) {
            var change = next.get().change();
            var fields = KeyValueFields.of(change.stored());
            if (!leased.note(fields)) {
                finder.count(change, fields);
            }
            finder.endChange(change, next.get().at());
        }
        return finder.listLargest().stream()
                .filter(one -> one.last() >= finder.firstShortRevision)
                .map(one -> new ChangeLogState.Deletion(cluster, one.before(), one.last(), one.keys(), one.at(), 0))
                .toList();
    }

    void add(KeyChange change, KeyValueFields fields, Instant at) {
        count(change, fields);
        endChange(change, at);
    }

    private void count(KeyChange change, KeyValueFields fields) {
        if (change.isDeletion()) {
            fallInRevision++;
        } else if (fields.version() == 1) {
            fallInRevision--;
        }
    }

    private void endChange(KeyChange change, Instant at) {
        if (!change.endsRevision()) {
            return;
        }
        var step = fallInRevision;
        netFall += step;
        if (netFall >= MIN_KEYS) {
            firstShortRevision = Math.min(firstShortRevision, change.revision());
        }
        fallInRevision = 0;
        if (current.isPresent() && current.get().endsBefore(step, at)) {
            var largest = listLargest();
            ended.clear();
            ended.addAll(largest);
            current = Optional.empty();
        }
        if (current.isEmpty() && step > 0) {
            current = Optional.of(new Fall(new Found(change.revision() - 1, change.revision(), 0, at)));
        }
        current.ifPresent(fall -> fall.add(step, change.revision()));
    }

    /// The revision that was cut off comes again from its start.
    void forgetPartialRevision() {
        fallInRevision = 0;
    }

    /// The largest comes first, and of equals the latest.
    List<Found> listLargest() {
        return Stream.concat(ended.stream(), current.stream().map(fall -> fall.deepest))
                .filter(found -> found.keys() >= MIN_KEYS)
                .sorted(Comparator.comparingLong(Found::keys)
                        .thenComparingLong(Found::last)
                        .reversed())
                .limit(MAX_FOUND)
                .toList();
    }
}
