package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the audit record says of a cluster's snapshots, by their file names.
///
/// - `saved`: why each plan saved its snapshot
/// - `restored`: the snapshot of the last restore
/// - `lossAccepted`: when people last gave up lost data, and with it what only the earlier snapshots have
/// - `settled`: when people last chose the data to go on with: by that acceptance, or by a recovery or a restore that
///   left no loss open. It is also set when the lost data comes back without a plan
/// - `deletions`: what approved runs have deleted of the keys that earlier snapshots may have
public record RecordedSnapshotUses(
        Map<String, Provenance.Purpose> saved,
        Optional<String> restored,
        Optional<Instant> lossAccepted,
        Optional<Instant> settled,
        List<PlannedDeletion> deletions) {
    public static final RecordedSnapshotUses NONE = new RecordedSnapshotUses(Map.of(), Optional.empty());

    public RecordedSnapshotUses {
        saved = Map.copyOf(saved);
        deletions = List.copyOf(deletions);
    }

    /// One transaction of an approved run that has deleted keys.
    ///
    /// - `cluster`: the last id whose history has it
    /// - `created`: the revision that created the oldest of them
    /// - `lastOfRun`: the last revision at which that run, or its abort, has deleted keys
    public record PlannedDeletion(ClusterId cluster, long revision, long keys, long created, long lastOfRun) {

        /// Whether data with this revision and cluster id has the keys. A restore that goes back before the deletion
        /// may
        /// repeat its revisions, but under a later id.
        public boolean removesKeysOf(long earlier, Optional<ClusterId> id, Lineage lineage) {
            return created <= earlier && earlier < revision && (id.isEmpty() || !lineage.supersedes(id.get(), cluster));
        }
    }

    public RecordedSnapshotUses(
            Map<String, Provenance.Purpose> saved,
            Optional<String> restored,
            Optional<Instant> lossAccepted,
            Optional<Instant> settled) {
        this(saved, restored, lossAccepted, settled, List.of());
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
