package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// What the audit record says of a cluster's snapshots, by their file names.
///
/// - `saved`: why each plan saved its snapshot
/// - `restored`: the snapshot of the last restore
/// - `lossAccepted`: when people last gave up lost data, and with it what only the earlier snapshots have
/// - `settled`: when people last chose the data to go on with: by that acceptance, or by a recovery or a restore that
///   left no loss open. It is also set when the lost data comes back without a plan
public record RecordedSnapshotUses(
        Map<String, Provenance.Purpose> saved,
        Optional<String> restored,
        Optional<Instant> lossAccepted,
        Optional<Instant> settled) {
    public static final RecordedSnapshotUses NONE = new RecordedSnapshotUses(Map.of(), Optional.empty());

    public RecordedSnapshotUses {
        saved = Map.copyOf(saved);
    }

    public RecordedSnapshotUses(Map<String, Provenance.Purpose> saved, Optional<String> restored) {
        this(saved, restored, Optional.empty());
    }

    public RecordedSnapshotUses(
            Map<String, Provenance.Purpose> saved, Optional<String> restored, Optional<Instant> lossAccepted) {
        this(saved, restored, lossAccepted, lossAccepted);
    }

    boolean isBeforeAcceptedLoss(Instant at) {
        return lossAccepted.filter(at::isBefore).isPresent();
    }
}
