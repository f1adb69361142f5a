package dev.quorate.core.cluster.data;

/// Whether clients have ever written to a copy of the data. A revision of 1 does not answer that, because the v2 API
/// writes to a store of its own. Where two cases apply, the later one counts.
public enum DataPresence {
    /// As on a member that lost its disk and bootstrapped its cluster again.
    NONE,
    UNKNOWN,
    V3_KEYS,
    /// It may have v3 keys too.
    V2_KEYS;

    /// For a database or a snapshot, neither of which holds v2 keys. Revision 0 means that it was not read.
    public static DataPresence ofDatabase(long revision) {
        return revision > 1 ? V3_KEYS : revision == 1 ? NONE : UNKNOWN;
    }

    /// For what a member reports. The revision of etcd 2 also counts changes of the member list.
    public static DataPresence of(long revision, V2Store v2) {
        return v2.isOnlyStore() ? v2.presence() : ofDatabase(revision).or(v2.presence());
    }

    public boolean hasData() {
        return this == V3_KEYS || this == V2_KEYS;
    }

    public boolean isEmpty() {
        return this == NONE;
    }

    public DataPresence or(DataPresence other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
