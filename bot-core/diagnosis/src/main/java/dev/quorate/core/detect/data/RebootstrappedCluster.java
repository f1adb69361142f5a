package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.facts.AbsentHostCures;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Tells which of two histories under one cluster id began with empty disks. It may have the higher revision, and
/// still lacks all earlier keys.
public final class RebootstrappedCluster {
    private RebootstrappedCluster() {}

    /// Returns its hosts, if another host still has the first history.
    public static List<Address> findFounders(ClusterState seen) {
        var voters = TrustedMemberList.voterHosts(seen);
        return seen.snapshots().stream()
                .filter(snapshot -> voters.stream().anyMatch(host -> hasDataFromBefore(snapshot, host, seen)))
                .flatMap(snapshot -> findFoundersAfter(snapshot, seen).stream())
                .findFirst()
                .orElse(List.of());
    }

    /// Returns the sound snapshots of the first history, the newest first. Whatever their revision, they have keys
    /// that the second one lacks.
    public static List<Snapshot> earlierSnapshots(ClusterState seen) {
        return SnapshotCatalog.of(seen)
                .undamaged()
                .filter(snapshot -> DataPresence.ofDatabase(snapshot.revision()).hasData()
                        && findFoundersAfter(snapshot, seen).isPresent())
                .toList();
    }

    /// Whether it is unstarted only in the list of a cluster that is new. A restore that did not finish leaves such
    /// members, and founders that began again with empty disks list the others so, whatever data those have.
    public static boolean isUnstartedFounder(Member member, ClusterState seen) {
        return (member.voter() && seen.lineage().heldDown().contains(member.address()))
                || (seen.pod(member.address()).isPresent()
                        && seen.lineage().continuity().openBreak().isPresent())
                || (Lineage.isFounder(member.id(), seen.hosts())
                        && (AbsentHostCures.isUnreachable(member.address(), seen) || isFoundedAgain(seen)));
    }

    private static boolean isFoundedAgain(ClusterState seen) {
        return seen.snapshots().stream()
                .anyMatch(snapshot -> findFoundersAfter(snapshot, seen).isPresent());
    }

    /// A cluster serves only once a majority of its founders runs. If their logs are younger than a snapshot, they
    /// have begun again.
    private static Optional<List<Address>> findFoundersAfter(Snapshot snapshot, ClusterState seen) {
        var voters = TrustedMemberList.voterHosts(seen);
        return Optional.of(voters.stream()
                        .filter(host -> seen.isFoundedAfter(snapshot.at(), host))
                        .toList())
                .filter(founders -> 2 * founders.size() > voters.size());
    }

    private static boolean hasDataFromBefore(Snapshot snapshot, Address host, ClusterState seen) {
        return dataCreatedAt(host, seen).filter(snapshot.at()::isAfter).isPresent()
                && Copy.on(host, seen)
                        .filter(copy -> !copy.isEmpty() && !copy.isOutdatedBy(Copy.of(snapshot, seen.lineage())))
                        .isPresent();
    }

    private static Optional<Instant> dataCreatedAt(Address host, ClusterState seen) {
        return seen.data(host).flatMap(HostView.DataDirectory::times).flatMap(DataTimes::born);
    }
}
