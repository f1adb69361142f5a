package dev.quorate.core.keys;

import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.database.KeyNameSet;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.StoredKeys;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Compares the keys and values of a restore with those that the cluster serves. It holds only hashes, of at most
/// [KeyNameSet#MAX_KEYS] keys, and gives up after `limit`.
public record RestoreComparer(EtcdReader etcd, Clock clock, Duration limit) {

    /// What the restore would do to the cluster's keys.
    ///
    /// - `missed`: the keys without a lease that it brings back or changes. A key that clients have updated since a
    ///   restore by hand does not count, because they had its value then
    public record Difference(long returned, long changed, long removed, long missed) {}

    /// The comparison took longer than its limit.
    public static final class TooSlow extends IOException {
        private static final long serialVersionUID = 1;
    }

    public static PastKeys keysIn(Path snapshot, long revision) {
        return new PastKeys(
                revision,
                "a snapshot",
                List.of(),
                (selection, collector) ->
                        StoredKeys.scan(snapshot, Long.MAX_VALUE, selection::matches, collector::offerWithValue));
    }

    /// `hasNewId` tells that the cluster has another id than the restore's data had.
    public Difference compare(PastKeys past, Url endpoint, boolean hasNewId) throws IOException {
        var counter = new Counter(clock, clock.elapsed().plus(limit), hasNewId ? past.revision() : Long.MAX_VALUE);
        past.source().scan(KeySelection.of(KeyPattern.ALL), counter);
        try (var reader = etcd.openKeyReader(endpoint, limit)) {
            reader.scan(KeyRange.of(KeyPattern.ALL), KeyValueReader.NOW, true, counter::countPresent);
        }
        return counter.toDifference();
    }

    private static final class Counter implements PastKeys.Collector {
        private final KeyNameSet names = new KeyNameSet();
        private final KeyNameSet values = new KeyNameSet();
        private final KeyNameSet creations = new KeyNameSet();
        private final KeyNameSet unleased = new KeyNameSet();
        private final Clock clock;
        private final Duration deadline;
        private final long updatedAfter;
        private long returned;
        private long changed;
        private long removed;
        private long missed;

        Counter(Clock clock, Duration deadline, long updatedAfter) {
            this.clock = clock;
            this.deadline = deadline;
            this.updatedAfter = updatedAfter;
        }

        @Override
        public boolean offer(String key) {
            return true;
        }

        /// Each key of the restore counts as absent until the cluster shows it.
        @Override
        public void take(KeyValueFields past) throws IOException {
            requireTime();
            names.add(past.name());
            values.add(withValue(past));
            creations.add(withCreation(past));
            returned++;
            if (past.lease() == 0) {
                unleased.add(past.name());
                missed++;
            }
        }

        void countPresent(KeyValueFields now) throws IOException {
            requireTime();
            if (!names.contains(now.name())) {
                removed++;
                return;
            }
            returned--;
            var isSame = values.contains(withValue(now));
            changed += isSame ? 0 : 1;
            var isUpdated = now.modRevision() > updatedAfter && creations.contains(withCreation(now));
            missed -= (isSame || isUpdated) && unleased.contains(now.name()) ? 1 : 0;
        }

        Difference toDifference() {
            return new Difference(returned, changed, removed, missed);
        }

        private void requireTime() throws TooSlow {
            if (clock.elapsed().compareTo(deadline) > 0) {
                throw new TooSlow();
            }
        }

        private static String withValue(KeyValueFields key) {
            return key.key().remaining() + " " + key.name()
                    + StandardCharsets.ISO_8859_1.decode(key.value().duplicate());
        }

        private static String withCreation(KeyValueFields key) {
            return key.createRevision() + " " + key.name();
        }
    }
}
