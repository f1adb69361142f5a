package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// What the audit record says of a cluster's snapshots, by their file names.
///
/// - `saved`: why each plan saved its snapshot
/// - `restored`: the snapshot of the last restore
/// - `lossAccepted`: when people last gave up lost data, and with it what only the earlier snapshots have
public record RecordedSnapshotUses(
        Map<String, Provenance.Purpose> saved, Optional<String> restored, Optional<Instant> lossAccepted) {
    public static final RecordedSnapshotUses NONE = new RecordedSnapshotUses(Map.of(), Optional.empty());

    public RecordedSnapshotUses {
        saved = Map.copyOf(saved);
    }

    public RecordedSnapshotUses(Map<String, Provenance.Purpose> saved, Optional<String> restored) {
        this(saved, restored, Optional.empty());
    }

    boolean isBeforeAcceptedLoss(Instant at) {
        return lossAccepted.filter(at::isBefore).isPresent();
    }
}
