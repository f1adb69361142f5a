package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import java.util.List;
import java.util.Optional;

/// One copy of the data, and what is known of it. A copy that cannot be used stays in the list, with the reason.
///
/// - `copy`: how far it goes; empty if that was not read
public record Candidate(Location location, Optional<Copy> copy, History history, Condition condition) {

    /// Whose writes it has. Revisions count the same writes only within one history.
    public enum History {
        /// No loss is open, or the copy cannot be placed on either side of it.
        OURS,
        /// It has writes that the cluster has lost.
        BEFORE_LOSS,
        /// It is of the history that began with the loss.
        SINCE_LOSS,
        /// It is from before the loss, and the cluster was seen to have all of it.
        SHARED,
        /// The cluster has left its history for good, by people's choice. Its revisions count other writes.
        ABANDONED,
        /// It began with an empty disk under the old ids, while another member kept the original data.
        SECOND_CLUSTER,
        /// A restore has made it and was aborted. Its revision was raised, and counts no writes.
        ABORTED_RESTORE,
        /// A backup that a restore has replaced since, or whose keys do not show that it is of this cluster.
        UNVERIFIED,
        /// Somebody has restored it by hand under an id of its own, and it has never served.
        FOREIGN
    }

    public enum Condition {
        USABLE,
        /// Its files are there, but how far they go was not read.
        UNMEASURED,
        /// A backup that somebody has made by hand. Only they know whether etcd can start from it.
        SET_ASIDE_BY_HAND,
        /// Nobody has looked at it. A run reads a volume, and a person a folder.
        UNREAD,
        EMPTY,
        /// etcd cannot start from it, but its database can be read.
        DATABASE_ONLY,
        DAMAGED,
        /// A restore by hand has left it, and has to be repeated.
        HALF_RESTORED,
        UNREACHABLE,
        /// Its host has left the cluster.
        RETIRED
    }

    /// Empty for the serving cluster and for a restore.
    public Optional<Address> host() {
        return switch (location) {
            case Location.OnMember member -> Optional.of(member.host());
            case Location.Backup(var aside) -> Optional.of(aside.host());
            case Location.Folder folder -> Optional.of(folder.host());
            case Location.Serving _, Location.Restore _ -> Optional.empty();
        };
    }

    /// For people: `/srv/etcd on 10.0.1.1 (revision 298)`. Only for a backup or a folder.
    public String describeDirectory() {
        var path = location instanceof Location.Backup(var aside) ? aside.path() : ((Location.Folder) location).path();
        return path + " on " + host().orElseThrow()
                + copy.map(read -> " (revision " + read.extent().revision() + ")")
                        .orElse("");
    }

    public Optional<RestoreReach> reach() {
        return location instanceof Location.Restore(var reach) ? Optional.of(reach) : Optional.empty();
    }

    /// The id of a member's log.
    Optional<ClusterId> cluster() {
        return location instanceof Location.OnMember member ? member.cluster() : Optional.empty();
    }

    /// Whether it is a member's log that counts. One without entries does not: its member was wiped, and has forgotten
    /// what it agreed to.
    boolean hasLog() {
        return cluster().isPresent()
                && history != History.FOREIGN
                && condition != Condition.RETIRED
                && condition != Condition.UNREACHABLE
                && copy.flatMap(Copy::end).filter(end -> end.index() == 0).isEmpty();
    }

    /// Whether the cluster can be rebuilt from it.
    boolean isFit() {
        return (condition == Condition.USABLE || condition == Condition.UNMEASURED)
                && history != History.SECOND_CLUSTER
                && history != History.UNVERIFIED;
    }

    /// Whether it is a member's data that no plan can use, and that no plan may pass over while it is in place.
    public boolean isObstacle() {
        return history == History.SECOND_CLUSTER
                || (history != History.FOREIGN
                        && List.of(Condition.DATABASE_ONLY, Condition.DAMAGED, Condition.HALF_RESTORED)
                                .contains(condition));
    }
}
