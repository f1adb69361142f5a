package dev.quorate.core.cluster;

/// How many keys a cluster had at a revision.
public record KeyCount(long revision, long keys) {
    /// Fewer keys than this come and go in a normal day.
    private static final long FEW_KEYS = 20;

    /// A client that deletes its keys one by one, or a few in each transaction, stays below this many per revision.
    private static final long IN_BULK = 10;

    /// Whether keys were lost until then: most of them in bulk, or nine of ten in any way.
    public boolean isLostAt(KeyCount later) {
        return isHalvedAt(later) && (fellInBulkTo(later) || later.keys <= keys / 10);
    }

    /// Whether there were more than a few keys, and most of them are gone by then.
    public boolean isHalvedAt(KeyCount later) {
        return keys >= FEW_KEYS && 2 * later.keys < keys;
    }

    public boolean fellInBulkTo(KeyCount later) {
        return later.revision > revision && keys - later.keys >= IN_BULK * (later.revision - revision);
    }
}
