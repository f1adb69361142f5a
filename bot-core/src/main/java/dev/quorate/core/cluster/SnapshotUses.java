package dev.quorate.core.cluster;

import java.util.Map;
import java.util.Optional;

/// What the audit record says of a cluster's snapshots, by their file names.
///
/// - `saved`: why each plan saved its snapshot
/// - `restored`: the snapshot of the last restore
public record SnapshotUses(Map<String, Provenance.Purpose> saved, Optional<String> restored) {
    public static final SnapshotUses NONE = new SnapshotUses(Map.of(), Optional.empty());

    public SnapshotUses {
        saved = Map.copyOf(saved);
    }
}
