package dev.quorate.core.incident;

import dev.quorate.core.detect.Availability;

/// What clients get from a cluster. The store keeps these names.
public enum Service {
    SERVING,
    /// An alarm is raised.
    REFUSING_WRITES,
    /// Connections that are open may still work.
    NO_NEW_CLIENTS,
    NO_QUORUM,
    /// The members disagree about the cluster.
    SPLIT,
    /// The bot could not tell.
    UNKNOWN;

    public static Service of(Availability availability) {
        return switch (availability) {
            case Availability.Serving _, Availability.ListsDiffer _ -> SERVING;
            case Availability.RefusingWrites _ -> REFUSING_WRITES;
            case Availability.NoReadyPod _,
                    Availability.MajorityClosed _,
                    Availability.NoValidCertificate _,
                    Availability.Unreachable _ -> NO_NEW_CLIENTS;
            case Availability.NoQuorum _, Availability.Defragmenting _ -> NO_QUORUM;
            case Availability.Split _ -> SPLIT;
            case Availability.Unseen _ -> UNKNOWN;
        };
    }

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
