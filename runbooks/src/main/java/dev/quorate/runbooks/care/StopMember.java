package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.PodAdvice;
import dev.quorate.runbooks.recover.ClusterWithoutQuorum;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Stops etcd on one host and keeps it stopped. The host need not be a member, and the cluster needs no quorum.
public final class StopMember extends BuiltInRunbook {
    public StopMember() {
        super("stop-member", "stop member X:MEMBER", "stop etcd and keep it stopped");
    }

    /// The hashes show a member whose data differs, which may be stopped whatever that costs.
    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES_IF_DEGRADED);
    }

    @Override
    public boolean worksInSplit() {
        return true;
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return new PodAdvice(seen).forPod(ask.target("X"), PodRepairs::stop);
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var refusals = new RefusalFactory("I did not plan to stop etcd on " + ask.target("X") + ".");
        var listed = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? Optional.of(ask.target("X").in(health, new PlanContext(ask, seen, health).hostNames()))
                : Optional.<Target.Meaning>empty();
        if (listed.orElse(null) instanceof Target.None(var refusal) && refusal.code() == RefusalCode.AMBIGUOUS) {
            return refusal;
        }
        var host = listed.orElse(null) instanceof Target.One(var member)
                ? Optional.of(member.address())
                : findHost(ask.target("X"), seen);
        if (host.isEmpty()) {
            return refusals.refuse(
                    RefusalCode.UNKNOWN_MEMBER,
                    "`" + ask.target("X") + "` does not match exactly one host of this cluster.",
                    "Use one of the addresses that `health` shows. If that is the address of a host that has left the"
                            + " cluster, I must know it first. "
                            + Remedy.describeAddHost(new Address(ask.target("X").word()), seen.name()));
        }
        return PlanPipeline.planAndReview(
                seen, observed -> new StopPlanner(ask, observed, refusals, host.get()).plan());
    }

    /// Finds a host that no member list names.
    private static Optional<Address> findHost(Target target, ClusterState seen) {
        var named = seen.hosts().stream()
                .filter(host -> Stream.of(
                                Optional.of(host.address().value()),
                                host.seen().map(HostView.Facts::hostName),
                                host.unit().map(HostView.UnitFacts::memberName))
                        .flatMap(Optional::stream)
                        .anyMatch(target.word()::equalsIgnoreCase))
                .map(HostView::address);
        var found = Stream.concat(named, new ClusterWithoutQuorum(seen).findHosts(target).stream())
                .distinct()
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
