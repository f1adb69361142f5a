package dev.quorate.core.keys;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.database.KeyTable;
import dev.quorate.core.database.StoredKeys;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Compares the keys and values of a restore with those that the cluster serves. It holds only hashes, of at most
/// [KeyNameSet#MAX_KEYS] keys.
public record RestoreComparer(EtcdReader etcd) {
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(10);

    /// What the restore would do to the cluster's keys.
    ///
    /// It is needless if the cluster has each key without a lease, with the same value or a later one,
    /// and none that the restore had deleted. A restore without such keys never counts as needless.
    public record Difference(long returned, long changed, long removed, boolean isNeedless) {}

    /// What is known of how the cluster's history relates to that of the restore.
    ///
    /// A key that was created up to `sharedUpTo` may be of both. One that was written after `updatedAfter`
    /// may be an update of the key in the restore.
    public record Overlap(long sharedUpTo, long updatedAfter) {
        public static final Overlap NONE = new Overlap(0, Long.MAX_VALUE);
    }

    public static PastKeys keysIn(Path snapshot, long revision) {
        return new PastKeys(
                revision,
                Optional.empty(),
                "a snapshot",
                List.of(),
                (selection, collector) ->
                        StoredKeys.scan(snapshot, Long.MAX_VALUE, selection::matches, collector::offerWithValue));
    }

    public Difference compare(PastKeys past, Url endpoint, Overlap overlap) throws IOException {
        var counter = new Counter(overlap);
        past.source().scan(KeySelection.of(KeyPattern.ALL), counter);
        try (var reader = etcd.openKeyReader(endpoint, PAGE_TIMEOUT)) {
            reader.scan(KeyRange.of(KeyPattern.ALL), KeyValueReader.NOW, true, counter::countPresent);
        }
        return counter.toDifference();
    }

    private static final class Counter implements PastKeys.Collector {
        private final KeyNameSet names = new KeyNameSet();
        private final KeyNameSet values = new KeyNameSet();
        private final KeyTable nextVersions = new KeyTable();
        private final KeyNameSet unleased = new KeyNameSet();
        private final Overlap overlap;
        private long returned;
        private long changed;
        private long removed;
        private long missed;
        private boolean hasUnleased;

        Counter(Overlap overlap) {
            this.overlap = overlap;
        }

        @Override
        public boolean offer(String key) {
            return true;
        }

        /// Each key of the restore counts as absent until the cluster shows it.
        @Override
        public void take(KeyValueFields past) throws IOException {
            ReadDeadline.check();
            names.add(past.name());
            values.add(past.nameAndValue());
            if (!overlap.equals(Overlap.NONE)) {
                nextVersions.put(withCreation(past), past.version() + 1);
            }
            returned++;
            if (past.lease() == 0) {
                unleased.add(past.name());
                hasUnleased = true;
                missed++;
            }
        }

        void countPresent(KeyValueFields now) throws IOException {
            ReadDeadline.check();
            if (!names.contains(now.name())) {
                removed++;
                missed += now.lease() == 0 && now.createRevision() <= overlap.sharedUpTo() ? 1 : 0;
                return;
            }
            returned--;
            var isSame = values.contains(now.nameAndValue());
            changed += isSame ? 0 : 1;
            var nextVersion = nextVersions.get(withCreation(now));
            var isUpdated =
                    now.modRevision() > overlap.updatedAfter() && nextVersion > 0 && now.version() >= nextVersion;
            missed -= (isSame || isUpdated) && unleased.contains(now.name()) ? 1 : 0;
        }

        Difference toDifference() {
            return new Difference(returned, changed, removed, hasUnleased && missed == 0);
        }

        private static long withCreation(KeyValueFields key) {
            return KeyNameSet.hash(key.createRevision() + " " + key.name());
        }
    }
}
