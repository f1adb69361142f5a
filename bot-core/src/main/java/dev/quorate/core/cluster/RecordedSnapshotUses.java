package dev.quorate.core.cluster;

import java.util.Map;
import java.util.Optional;

/// What the audit record says of a cluster's snapshots, by their file names.
///
/// - `saved`: why each plan saved its snapshot
/// - `restored`: the snapshot of the last restore
public record RecordedSnapshotUses(Map<String, Provenance.Purpose> saved, Optional<String> restored) {
    public static final RecordedSnapshotUses NONE = new RecordedSnapshotUses(Map.of(), Optional.empty());

    public RecordedSnapshotUses {
        saved = Map.copyOf(saved);
    }
}
