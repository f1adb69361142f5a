package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Member;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The steps that permanently remove a member and retire its host: the unit is disabled and stopped, and the data is
/// set aside. If a removed member started again, it would bring an old log to the cluster or become a proxy. Its log
/// stays in place until the removal, because a listed member may be needed for the quorum, even a dead one.
///
/// - `place`: empty if its host cannot be worked on
public record MemberRemoval(PlanContext now, Member member, Optional<EtcdHost> place) {
    /// The member keeps voting until it is removed from the list, and is stopped afterwards.
    public List<Step> removing(Check before) {
        var steps = new ArrayList<Step>();
        steps.add(now.remove(member, before));
        place.ifPresent(host -> {
            disable(host).map(Step::forGood).ifPresent(steps::add);
            steps.add(HostSteps.fence(host, Risk.CHANGING, new ClusterCheck.Absent(member.id()))
                    .forGood());
            steps.add(setAside(host));
            release(host).ifPresent(steps::add);
        });
        return steps;
    }

    /// Like `removing`, for a member that leads or may lead by then: leadership is moved first. etcd 2 cannot move it,
    /// so the member is stopped first and the others elect a leader.
    public List<Step> removingLeader(Check before) {
        return switch (now.generation()) {
            case V2 -> stoppingFirst(before);
            case V3 -> {
                var steps = new ArrayList<>(List.of(now.moveLeaderFrom(member)));
                steps.addAll(removing(before));
                yield steps;
            }
        };
    }

    private List<Step> stoppingFirst(Check before) {
        var steps = new ArrayList<Step>();
        place.ifPresent(host -> {
            disable(host).ifPresent(steps::add);
            steps.add(HostSteps.stop(host, member, before));
        });
        steps.add(now.waitUntilAnotherLeads(member));
        steps.add(now.remove(member, new ClusterCheck.StillDown(member.id())));
        place.ifPresent(host -> steps.add(setAside(host)));
        place.flatMap(MemberRemoval::release).ifPresent(steps::add);
        return steps;
    }

    /// A mask that stayed would be in the way of a later `add member`. It stays only where another unit may pull
    /// etcd in: one requires it, or it cannot be disabled.
    public static Optional<Step> release(EtcdHost host) {
        if (host.unit().isPod()) {
            return Optional.of(PodSteps.startKubeletAlone(host));
        }
        var empty = new HostCheck.NoData(host.address(), host.data());
        return (host.unit().startsAtBoot() || host.unit().enablement().equals("disabled"))
                        && host.host().facts().dependents().listEtcdStarters().isEmpty()
                ? Optional.of(HostSteps.unmaskForGood(host, empty, Risk.CHANGING))
                : Optional.empty();
    }

    private static Optional<Step> disable(EtcdHost host) {
        return host.unit().startsAtBoot() ? Optional.of(HostSteps.disable(host, Risk.CHANGING)) : Optional.empty();
    }

    private Step setAside(EtcdHost host) {
        return HostSteps.setAside(host, Stamp.suffix(now.seen()), Risk.CHANGING).forGood();
    }
}
