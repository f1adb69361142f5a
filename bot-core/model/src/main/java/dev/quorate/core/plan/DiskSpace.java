package dev.quorate.core.plan;

/// How many bytes must be free on a host's data disk.
public final class DiskSpace {
    private static final long MIB = 1024 * 1024;

    /// etcd preallocates two WAL segments of 64 MiB at its first start.
    public static final long LOG_BYTES = 2 * 64 * MIB;

    private static final long SPARE_BYTES = 32 * MIB;

    private DiskSpace() {}

    /// A new member holds the database twice for a moment: as it arrived, and as it is used.
    public static long forMember(long databaseBytes) {
        return LOG_BYTES + 2 * databaseBytes + SPARE_BYTES;
    }

    public static long forCopy(long memberBytes) {
        return memberBytes + SPARE_BYTES;
    }

    /// Returns the maximum database size of a member whose files take `memberBytes`.
    public static long databaseIn(long memberBytes) {
        return Math.max(0, memberBytes - LOG_BYTES);
    }
}
