package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The steps that permanently remove a member and retire its host: the unit is disabled and stopped, and the data is
/// set aside. If a removed member started again, it would bring an old log to the cluster or become a proxy. Its log
/// stays in place until the removal, because a listed member may be needed for the quorum, even a dead one.
///
/// `StartLockSteps` adds the lock that keeps the host from starting afterwards.
///
/// - `place`: empty if its host cannot be worked on
public record RemovalSteps(PlanContext now, Member member, Optional<EtcdHost> place) {
    /// The member keeps voting until it is removed from the list, and is stopped afterwards.
    public List<Step> removeFollower(Check before) {
        var steps = new ArrayList<Step>();
        steps.add(now.removeMember(member, before));
        place.ifPresent(host -> {
            disableIfEnabled(host).map(Step::forGood).ifPresent(steps::add);
            steps.add(HostSteps.stopAndMask(host, Risk.CHANGING, new ClusterCheck.Absent(member.id()))
                    .forGood());
            steps.add(moveDataAside(host));
            steps.add(host.launcher().unmaskLocked(Risk.CHANGING));
        });
        return steps;
    }

    /// Like `removeFollower`, for a member that leads or may lead by then: leadership is moved first. Where etcd
    /// cannot move it, the member is stopped first and the others elect a leader.
    public List<Step> removeLeader(Check before) {
        if (!now.canMoveLeader()) {
            return stopThenRemove(before);
        }
        var steps = new ArrayList<>(List.of(now.moveLeaderFrom(member)));
        steps.addAll(removeFollower(before));
        return steps;
    }

    private List<Step> stopThenRemove(Check before) {
        var steps = new ArrayList<Step>();
        place.ifPresent(host -> {
            disableIfEnabled(host).ifPresent(steps::add);
            steps.add(HostSteps.stopVoter(host, member, before));
        });
        steps.add(now.waitUntilAnotherLeads(member));
        steps.add(now.removeMember(member, new ClusterCheck.StillDown(member.id())));
        place.ifPresent(host -> steps.add(moveDataAside(host)));
        place.ifPresent(host -> steps.add(host.launcher().unmaskLocked(Risk.CHANGING)));
        return steps;
    }

    private static Optional<Step> disableIfEnabled(EtcdHost host) {
        return host.unit().startsAtBoot() ? Optional.of(HostSteps.disableUnit(host, Risk.CHANGING)) : Optional.empty();
    }

    private Step moveDataAside(EtcdHost host) {
        return HostSteps.moveDataAside(host, FileTimestamp.suffix(now.seen()), Risk.CHANGING)
                .forGood();
    }
}
