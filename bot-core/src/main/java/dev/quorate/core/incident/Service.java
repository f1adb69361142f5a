package dev.quorate.core.incident;

/// What clients get from a cluster. The store keeps these names.
public enum Service {
    SERVING,
    /// An alarm is raised.
    REFUSING_WRITES,
    /// The cluster has a quorum, and only the connections that are open work.
    NO_NEW_CLIENTS,
    NO_QUORUM,
    /// The members disagree about the cluster.
    SPLIT,
    /// The bot could not tell.
    UNKNOWN;

    /// One sentence in the present tense.
    public String describe() {
        return switch (this) {
            case SERVING -> "Reads and writes work.";
            case REFUSING_WRITES -> "An alarm makes etcd refuse writes.";
            case NO_NEW_CLIENTS -> "New clients cannot connect.";
            case NO_QUORUM -> "The cluster has no quorum, so reads and writes fail.";
            case SPLIT -> "The members disagree about the cluster.";
            case UNKNOWN -> "Quorate cannot tell whether reads and writes work.";
        };
    }
}
