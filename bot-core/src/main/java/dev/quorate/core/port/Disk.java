package dev.quorate.core.port;

/// The disk on which the bot keeps what it must not lose: its audit record and the snapshots of the clusters.
public interface Disk {
    /// For a bot that keeps nothing on a disk.
    Disk ENDLESS = () -> new Space("memory", Long.MAX_VALUE, Long.MAX_VALUE);

    /// Returns the current disk space. Throws StoreException if it is unavailable; nothing is started then either.
    Space space();

    /// - `where`: the directory, as shown to people
    /// - `freeBytes`: the space available to us; `totalBytes`: the size of the whole file system
    record Space(String where, long freeBytes, long totalBytes) {
        private static final long LEAST = 512L << 20;
        private static final long MOST = 4L << 30;
        private static final int TWENTIETH = 20;

        /// Returns the free space required before anything is started: a twentieth of the disk, at least 512 MiB and
        /// at most 4 GiB. A large disk with 5 % left is not full.
        public long neededBytes() {
            return Math.clamp(totalBytes / TWENTIETH, LEAST, MOST);
        }

        public boolean isLow() {
            return freeBytes < neededBytes();
        }

        public String describeFree() {
            return (freeBytes >> 20) + " MiB of " + (totalBytes >> 20) + " MiB are free in " + where;
        }

        public String describeNeeded() {
            return (neededBytes() >> 20) + " MiB";
        }
    }
}
