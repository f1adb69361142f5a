package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides which hosts have left the cluster, so that the data on them is not the cluster's.
public record RetiredHosts(ClusterState seen) {
    /// Whether a log on this host would be that of a former member: the host has no endpoint, starts no etcd, and no
    /// member list has the member of its log. Or a plan has retired it, and no etcd runs there.
    public boolean isRetired(Address host) {
        Predicate<MemberId> isListed = id ->
                TrustedMemberList.of(seen).members().stream().map(Member::id).anyMatch(id::equals);
        var runs =
                seen.findAnswerAt(host).isPresent() || seen.unit(host).stream().anyMatch(HostView.UnitFacts::running);
        return (isRetiredByPlan(host) && !runs)
                || (seemsRetired(host)
                        && seen.wal(host)
                                .filter(log -> isListed.test(log.member()))
                                .isEmpty());
    }

    /// Whether a plan has removed this host or declared it lost, so that its data is not the cluster's at any
    /// revision. That does not hold for the data of a member that was added later, nor for data that the cluster
    /// has lost. A pod comes back under its name, so it is never retired.
    public boolean isRetiredByPlan(Address host) {
        var retirement = seen.lineage().trail().retirements().get(host);
        if (retirement == null || seen.pod(host).isPresent()) {
            return false;
        }
        var identity = seen.wal(host)
                .or(() -> seen.findAnswerAt(host)
                        .map(view -> new WalIdentity(
                                view.status().memberId(), view.status().clusterId())));
        var isLaterMember = identity.stream()
                .anyMatch(ids -> seen.lineage().current().equals(Optional.of(ids.cluster()))
                        && !ids.member().equals(retirement.member())
                        && !Lineage.isFounder(ids.member(), seen.hosts()));
        var hasLostData = Copy.on(host, seen).stream().anyMatch(copy -> copy.timeline() == HistoryBreak.Timeline.LOST);
        return !isLaterMember && !hasLostData;
    }

    /// Whether this host is out of reach, and has left the cluster. A stopped member's database may know better than
    /// the bot, if the host has joined again unseen.
    public boolean isGoneForGood(Address host) {
        return seen.host(host).orElse(null) instanceof HostView.Unreached gone
                && gone.obstacle() == HostView.Obstacle.RETIRED
                && TrustedMemberList.of(seen).members().stream().noneMatch(member -> member.isAt(host));
    }

    boolean seemsRetired(Address host) {
        return seen.endpoints().stream()
                        .noneMatch(view -> view.endpoint().address().equals(host)
                                || seen.nameOf(view).equals(host))
                && seen.unit(host)
                        .filter(unit -> unit.running() || unit.masked() || isMeantToRun(host, unit))
                        .isEmpty();
    }

    /// A lock retires a host only together with its data. `stop member` leaves a member's log in place.
    private boolean isMeantToRun(Address host, HostView.UnitFacts unit) {
        return unit.isStartLocked()
                ? seen.clusterIdOn(host).filter(seen.lineage()::accepts).isPresent()
                : unit.startsAtBoot();
    }
}
