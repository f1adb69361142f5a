package dev.quorate.core.cluster.past;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.Provenance;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the store says of a cluster's snapshots, by their file names, and of the keys that earlier ones may have.
///
/// - `saved`: why each plan saved its snapshot
/// - `restored`: the snapshot of the last restore
/// - `givenUp`: the histories that people have given up with `accept data loss`
/// - `settled`: when people last chose the data to go on with: by such an acceptance, or by a recovery or a restore
///   that left no loss open. It is also set when the lost data comes back without a plan
/// - `deletions`: those that people have approved, the oldest first
/// - `noticed`: the mass deletions that the bot has reported, the oldest first
/// - `restoredRevision`: the revision at which the last restore has left the cluster
/// - `keySources`: when `restore keys *` was last done from each snapshot or moment
@Copyable
public record RecordedSnapshotUses(
        Map<String, Provenance.Purpose> saved,
        Optional<String> restored,
        List<GivenUpHistory> givenUp,
        Optional<Instant> settled,
        List<ApprovedDeletion> deletions,
        List<NoticedDeletion> noticed,
        long restoredRevision,
        Map<String, Instant> keySources)
        implements RecordedSnapshotUsesBuilder.With {
    public static final RecordedSnapshotUses NONE = new RecordedSnapshotUses(
            Map.of(), Optional.empty(), List.of(), Optional.empty(), List.of(), List.of(), 0, Map.of());

    public RecordedSnapshotUses {
        saved = Map.copyOf(saved);
        givenUp = List.copyOf(givenUp);
        deletions = List.copyOf(deletions);
        noticed = List.copyOf(noticed);
        keySources = Map.copyOf(keySources);
    }

    /// What the cluster had before this time is gone for good, except the writes up to `lastShared`.
    public record GivenUpHistory(Instant at, long lastShared) {}

    public sealed interface ApprovedDeletion {
        /// The last id whose history has it.
        ClusterId cluster();

        /// The first revision without its keys.
        long revision();

        ApprovedDeletion carriedTo(ClusterId id);

        /// Whether data with this revision and cluster id is from before it. A restore that goes back before the
        /// deletion may repeat its revisions, but under a later id.
        default boolean follows(long earlier, Optional<ClusterId> id, Lineage lineage) {
            return earlier < revision() && (id.isEmpty() || !lineage.supersedes(id.get(), cluster()));
        }
    }

    /// One transaction of an approved run that has deleted keys.
    ///
    /// - `created`: the revision that created the oldest of them
    /// - `lastOfRun`: the last revision at which that run, or its abort, has deleted keys
    public record PlannedDeletion(ClusterId cluster, long revision, long keys, long created, long lastOfRun)
            implements ApprovedDeletion {
        @Override
        public PlannedDeletion carriedTo(ClusterId id) {
            return new PlannedDeletion(id, revision, keys, created, lastOfRun);
        }

        /// Whether data with this revision and cluster id has the keys.
        public boolean removesKeysOf(long earlier, Optional<ClusterId> id, Lineage lineage) {
            return created <= earlier && follows(earlier, id, lineage);
        }
    }

    /// All that was deleted up to a revision, which `accept data loss` has given up. So many `keys` were left.
    public record AcceptedDeletion(ClusterId cluster, long revision, long keys) implements ApprovedDeletion {
        @Override
        public AcceptedDeletion carriedTo(ClusterId id) {
            return new AcceptedDeletion(id, revision, keys);
        }
    }

    /// - `returned`: the first count with its keys again. `at` and `cluster` are then those of that count
    public record NoticedDeletion(Instant at, ClusterId cluster, KeyFall fall, Optional<KeyCount> returned) {}

    public List<PlannedDeletion> plannedDeletions() {
        return deletions.stream()
                .filter(PlannedDeletion.class::isInstance)
                .map(PlannedDeletion.class::cast)
                .toList();
    }

    /// Whether people have given up what the cluster had at this time and revision.
    public boolean isGivenUp(Instant at, long revision) {
        return givenUp.stream().anyMatch(one -> at.isBefore(one.at()) && revision > one.lastShared());
    }
}
