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
    UNKNOWN
}
