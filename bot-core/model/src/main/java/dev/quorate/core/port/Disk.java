package dev.quorate.core.port;

import dev.quorate.core.text.Amounts;

/// The disk on which the bot keeps what it must not lose: its audit record and the snapshots of the clusters.

public interface Disk {
    /// For a bot that keeps nothing on a disk.
    Disk UNLIMITED = () -> new Space("memory", Long.MAX_VALUE, Long.MAX_VALUE);

    /// Returns the current disk space. Throws StoreException if it is unavailable; nothing is started then either.
    Space space();

    /// - `where`: the directory, as shown to people
    /// - `freeBytes`: the space available to us; `totalBytes`: the size of the whole file system
    record Space(String where, long freeBytes, long totalBytes) {
        private static final long MIN_RESERVE_BYTES = 512L << 20;
        private static final long MAX_RESERVE_BYTES = 4L << 30;
        private static final int RESERVE_DIVISOR = 20;

        /// Returns the free space required before anything is started: a twentieth of the disk, at least 512 MiB and
        /// at most 4 GiB. A large disk with 5 % left is not full.
        public long neededBytes() {
            return Math.clamp(totalBytes / RESERVE_DIVISOR, MIN_RESERVE_BYTES, MAX_RESERVE_BYTES);
        }

        /// Returns the free space beyond `neededBytes`, which is negative on a low disk.
        public long spareBytes() {
            return freeBytes - neededBytes();
        }

        public boolean isLow() {
            return freeBytes < neededBytes();
        }

        public String describeFree() {
            return Amounts.bytes(freeBytes) + " of " + Amounts.bytes(totalBytes) + " are free in " + where;
        }

        public String describeNeeded() {
            return Amounts.bytes(neededBytes());
        }
    }
}
