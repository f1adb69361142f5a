package dev.quorate.core.cluster.data;

/// Whether the cluster has the same change at the same revision as a copy of its data.
public enum Shared {
    YES,
    /// Another change, or none: the two copies have different histories.
    NO,
    /// The check was inconclusive, usually because the cluster has compacted that revision.
    UNKNOWN;

    /// Combines the answers about two changes of one copy.
    public Shared and(Shared other) {
        return this == NO || other == YES ? this : other;
    }
}
