package dev.quorate.core.rehearsal;

/// A fault that reports no error. It hits the start with data, or the stop of a running etcd, that has this number in
/// its run. They count from 1.
public record Sabotage(Kind kind, int number) {
    public static final Sabotage NONE = new Sabotage(Kind.EMPTY_DISK, 0);

    public enum Kind {
        EMPTY_DISK,
        /// Clients then write until the cluster is past its old revision, and compact.
        EMPTY_DISK_AND_WRITES,
        /// The stop changes nothing.
        IDLE_STOP,
        /// The unit stops, but an etcd outside it goes on answering.
        STRAY_ETCD;

        public boolean hitsStart() {
            return this == EMPTY_DISK || this == EMPTY_DISK_AND_WRITES;
        }
    }

    @Override
    public String toString() {
        return number == 0 ? "undisturbed" : kind + (kind.hitsStart() ? " at start " : " at stop ") + number;
    }
}
