package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Member;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How a member leaves for good and its host with it: no boot starts its unit, nothing of it runs, its data is
/// set aside. A removed member that may start again joins an old log to the cluster or becomes a proxy.
/// Its log stays in place until it has left: what is still listed may be needed for the quorum, dead or not.
///
/// - `place`: empty where its host cannot be worked on
public record MemberRemoval(PlanContext now, Member member, Optional<EtcdHost> place) {
    /// It votes until it is out of the list, and is stopped then.
    public List<Step> removing(Check before) {
        var steps = new ArrayList<Step>();
        steps.add(now.remove(member, before));
        place.ifPresent(host -> {
            disable(host).map(Step::forGood).ifPresent(steps::add);
            steps.add(HostSteps.fence(host, Risk.CHANGING, new ClusterCheck.Absent(member.id()))
                    .forGood());
            steps.add(setAside(host));
            if (host.unit().isPod()) {
                steps.add(PodSteps.startKubeletAlone(host));
            }
        });
        return steps;
    }

    /// The same of one that leads, or may by then: its lead moves away first. That of etcd 2 cannot be moved, so
    /// there it is stopped first, and the others elect.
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
        return steps;
    }

    private static Optional<Step> disable(EtcdHost host) {
        return host.unit().startsAtBoot() ? Optional.of(HostSteps.disable(host, Risk.CHANGING)) : Optional.empty();
    }

    private Step setAside(EtcdHost host) {
        return HostSteps.setAside(host, Stamp.suffix(now.seen()), Risk.CHANGING).forGood();
    }
}
