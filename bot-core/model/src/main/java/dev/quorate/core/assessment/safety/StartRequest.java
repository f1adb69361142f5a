package dev.quorate.core.assessment.safety;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.versions.Version;
import java.util.Optional;
import java.util.Set;

/// A start of etcd that the start gate has to judge: where, as what, and what its plan has settled before it.
///
/// - `cluster`: the id that the member must have; empty if any is right
/// - `voters`: how many the cluster has at that point; without a quorum there may be no member list
/// - `givenUp`: the hosts whose data does not count, because people have approved that the cluster goes on without it
/// - `fullAt`: the quota at which the plan accepts a full database; `Long.MAX_VALUE` if it accepts none
/// - `backup`: the directory on the host into which the plan has copied the data before a lone start
/// - `pending`: what earlier steps will have done by then. Only planning has any; a run sees it on the hosts
@Copyable
public record StartRequest(
        Address host,
        Kind kind,
        Optional<ClusterId> cluster,
        int voters,
        Set<Address> givenUp,
        long fullAt,
        Optional<String> backup,
        Pending pending,
        ApprovedVersion approved)
        implements StartRequestBuilder.With {
    public StartRequest {
        givenUp = Set.copyOf(givenUp);
    }

    /// The version of etcd that the card names, and whether it warns that a start has an unknown one.
    public record ApprovedVersion(Optional<Version> named, boolean allowsUnknown) {}

    public enum Kind {
        /// A member starts from its own data, and nobody has accepted any loss.
        REJOIN,
        /// A member starts in a recovery, whose card has shown how far each copy goes.
        RECOVER,
        /// A member that a recovery has stopped starts again, because the recovery is undone.
        UNDO_RECOVERY,
        /// A member starts with force-new-cluster.
        ALONE,
        /// A member that the plan has added starts. It has never voted.
        NEW_MEMBER,
        /// A member starts from the snapshot that the plan has restored.
        RESTORED
    }

    /// The hosts on which etcd will have been started or stopped, and those whose data directory will hold other data.
    /// `snapshot` is the path of the one that will have been restored.
    public record Pending(Set<Address> started, Set<Address> stopped, Set<Address> changed, Optional<String> snapshot) {
        public static final Pending NOTHING = new Pending(Set.of(), Set.of(), Set.of(), Optional.empty());

        public Pending {
            started = Set.copyOf(started);
            stopped = Set.copyOf(stopped);
            changed = Set.copyOf(changed);
        }
    }

    /// A start from the member's own data, by itself and now.
    public static StartRequest toRejoin(Address host, ClusterId cluster, int voters) {
        return toRejoin(host, Optional.of(cluster), voters);
    }

    private static StartRequest toRejoin(Address host, Optional<ClusterId> cluster, int voters) {
        return new StartRequest(
                host,
                Kind.REJOIN,
                cluster,
                voters,
                Set.of(),
                Long.MAX_VALUE,
                Optional.empty(),
                Pending.NOTHING,
                new ApprovedVersion(Optional.empty(), true));
    }

    /// A start from the member's own data, for whoever has no plan.
    public static StartRequest toRejoin(Address host, ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            return toRejoin(host, health.id(), health.voters().size());
        }

        return toRejoin(
                host,
                seen.lineage().current(),
                TrustedMemberList.voterHosts(seen).size());
    }

    /// The first start of a member that is listed already.
    public static StartRequest asNewMember(Address host, ClusterId cluster, int voters) {
        return toRejoin(host, cluster, voters).withKind(Kind.NEW_MEMBER);
    }

    /// Returns the same start after these hosts have been restarted.
    public StartRequest withRestarted(Set<Address> restarted) {
        var done = new Pending(restarted, Set.of(), Set.of(), Optional.empty());
        return withPending(done);
    }

    /// Returns the start that puts the member back as it was before a recovery, apart from these hosts.
    public StartRequest forRecoveryUndo(Optional<ClusterId> before, Set<Address> apartFrom) {
        return withKind(Kind.UNDO_RECOVERY)
                .withCluster(before)
                .withGivenUp(apartFrom)
                .withBackup(Optional.empty());
    }
}
