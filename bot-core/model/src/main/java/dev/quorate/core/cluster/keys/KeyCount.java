package dev.quorate.core.cluster.keys;

import dev.quorate.core.text.Amounts;
import java.util.OptionalLong;

/// How many keys a cluster had at a revision.
///
/// - `unleased`: those without a lease. A snapshot tells exactly, and the keys of a deletion give an upper bound
/// - `permanent`: those of them that do not go with a Kubernetes namespace either
public record KeyCount(long revision, long keys, OptionalLong unleased, OptionalLong permanent) {
    /// Fewer keys than this come and go in a normal day.
    private static final long FEW_KEYS = 20;

    /// A client that deletes its keys one by one, or a few in each transaction, stays below this many per revision.
    private static final long BULK_KEYS_PER_REVISION = 10;

    public static KeyCount of(long revision, long keys) {
        return new KeyCount(revision, keys, OptionalLong.empty(), OptionalLong.empty());
    }

    /// Whether keys were lost until then: most of them in bulk, or nine of ten in any way. Where the permanent keys
    /// were counted, most of those must be gone too.
    public boolean isLostAt(KeyCount later) {
        return isMassDeletedAt(later) && isMostlyGoneAt(later);
    }

    /// Whether most keys are gone, and most of the permanent ones, however slowly.
    public boolean isMostlyGoneAt(KeyCount later) {
        return (isHalvedAt(later) || (unleased.isPresent() && withoutLeased().isHalvedAt(later.withoutLeased())))
                && 2 * later.permanent.orElse(later.keys) < permanent.orElse(keys);
    }

    /// Like `isLostAt`, and also true if the keys went with their namespace, which may have been a mistake.
    public boolean isMassDeletedAt(KeyCount later) {
        return fellSteeplyTo(later) || (unleased.isPresent() && withoutLeased().fellSteeplyTo(later.withoutLeased()));
    }

    /// Workers that register again must not hide that the other keys are gone.
    private KeyCount withoutLeased() {
        return KeyCount.of(revision, unleased.orElse(keys));
    }

    private boolean fellSteeplyTo(KeyCount later) {
        return isHalvedAt(later)
                && (fellInBulkTo(later) || later.keys <= keys / 10)
                && 2 * later.unleased.orElse(later.keys) < unleased.orElse(keys);
    }

    /// Whether there were more than a few keys, and most of them are gone by then.
    public boolean isHalvedAt(KeyCount later) {
        return keys >= FEW_KEYS && 2 * later.keys < keys;
    }

    public boolean fellInBulkTo(KeyCount later) {
        return later.revision > revision && keys - later.keys >= BULK_KEYS_PER_REVISION * (later.revision - revision);
    }

    /// Returns `1 key` or `300 keys`.
    public String describe() {
        return Amounts.count(keys, "key");
    }
}
