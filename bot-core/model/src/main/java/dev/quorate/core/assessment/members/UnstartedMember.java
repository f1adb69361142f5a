package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import java.util.ArrayList;
import java.util.Optional;

/// A voter or a learner that somebody has added, and that has never joined. It has acknowledged nothing, so it may
/// start without data under the id that the member list gives it.
public record UnstartedMember(ClusterState seen, Address host, Member member) {
    /// What its host has in etcd's data directory.
    public enum Data {
        /// No log.
        NONE,
        /// A log without keys, which a start with the wrong settings has made.
        EMPTY,
        /// An earlier member's, and the cluster has all of it.
        OBSOLETE,
        /// A cluster of one that such a start has founded, and to which clients have written. It still serves.
        STRAY,
        /// Data that may be needed, or that was not read.
        OTHER
    }

    /// Works without a quorum too. A list in which nobody has started is that of a new cluster, and says nothing about
    /// the past.
    public static Optional<UnstartedMember> at(Address host, ClusterState seen) {
        var listed = TrustedMemberList.of(withoutStrayOn(host, seen)).members();
        var here = listed.stream().filter(member -> member.isAt(host)).toList();
        return here.size() == 1 && !here.getFirst().started() && listed.stream().anyMatch(Member::started)
                ? Optional.of(new UnstartedMember(seen, host, here.getFirst()))
                : Optional.empty();
    }

    /// Returns the observation without the answer of a cluster of one that etcd has founded on the member's host.
    public ClusterState rest() {
        return withoutStrayOn(host, seen);
    }

    private static ClusterState withoutStrayOn(Address host, ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Blind)) {
            return seen;
        }
        var views = new ArrayList<>(seen.endpoints());
        views.replaceAll(view -> seen.nameOf(view).equals(host) && isStray(view, seen)
                ? EndpointView.Silent.of(
                        view.endpoint(), view.evidence(), EndpointView.Silence.OTHER, "it runs a cluster of its own")
                : view);
        return seen.withEndpoints(views);
    }

    /// If the bot has never seen the cluster, a side with a higher revision may be the real one.
    private static boolean isStray(EndpointView view, ClusterState seen) {
        if (!(view instanceof EndpointView.Answered own)
                || !(own.reading() instanceof EndpointView.Current(var revision, var members, _))
                || members.size() != 1
                || seen.lineage().knows(own.status().clusterId())) {
            return false;
        }
        return seen.answered().stream()
                .filter(other -> !other.equals(own))
                .map(EndpointView.Answered::status)
                .allMatch(other -> !other.clusterId().equals(own.status().clusterId())
                        && (seen.lineage().knows(other.clusterId()) || other.revision() >= revision));
    }

    /// Whether a plan may move aside what the host has, and start the member.
    public boolean canJoin() {
        return seen.unit(host).isPresent() && data() != Data.OTHER;
    }

    public Data data() {
        var data = seen.data(host).orElse(null);
        if (data == null || data.hasProxy()) {
            return Data.OTHER;
        }
        if (data.wal().isEmpty()) {
            return Data.NONE;
        }
        var isEmpty = Copy.on(host, seen).filter(Copy::isEmpty).isPresent();
        if (data.wal().get().member().equals(member.id())) {
            // With an entry of a leader it may have been counted, and while it runs it may be receiving the data.
            var isUnused = data.end().filter(end -> end.term() <= 1).isPresent()
                    && seen.unit(host).filter(HostView.UnitFacts::running).isEmpty();
            return isEmpty && isUnused ? Data.EMPTY : Data.OTHER;
        }
        if (isEmpty) {
            return Data.EMPTY;
        }
        if (seen.isServingAt(host) && !rest().isServingAt(host)) {
            return Data.STRAY;
        }
        return isCovered(data.wal().get()) ? Data.OBSOLETE : Data.OTHER;
    }

    private boolean isCovered(WalIdentity log) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            return log.cluster().equals(health.id())
                    ? health.member(log.member()).isEmpty()
                            && new Copies(seen, health).standing(host) instanceof Copies.Covered
                    : new RestoredData(seen).holdsOutdatedLog(host) || Stray.isCovered(seen, health, host);
        }
        var own = Copy.on(host, seen).filter(copy -> copy.end().isPresent());
        return own.isPresent()
                && seen.lineage().continuity().openBreak().isEmpty()
                && TrustedMemberList.of(seen).members().stream()
                        .noneMatch(one -> one.id().equals(log.member()))
                && seen.answered().stream()
                        .filter(view -> view.status().clusterId().equals(log.cluster()))
                        .anyMatch(view -> Copy.of(view.status(), seen.lineage()).isAheadOf(own.get()));
    }
}
