package dev.quorate.runbooks.grow;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.JoinPlanner;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.PodAdvice;
import dev.quorate.runbooks.guards.UnstartedMemberPlanner;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.SequentialJoinPlanner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Makes voters of several hosts in one plan, one at a time. Each gets the name from its own settings, or its address
/// if that name is taken.
public final class AddMembers extends BuiltInRunbook {
    public AddMembers() {
        super("add-members", "add members X:MEMBERS", "add several hosts, one at a time");
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return new PodAdvice(seen).add(ask.target("X"));
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var hosts = ask.targets("X");
        var join = hosts.size() == 1
                ? UnstartedMemberPlanner.planIfUnstarted(ask, seen, hosts.getFirst())
                : Optional.<Planned>empty();
        return join.orElseGet(() -> PlanPipeline.planWithQuorum(ask, seen, AddMembers::planFor));
    }

    private static Planned planFor(PlanContext now) {
        var hosts = now.ask().targets("X").stream().map(now::resolveHost).toList();
        var list = hosts.stream().map(Address::value).collect(Collectors.joining(","));
        var refusals = new RefusalFactory("I did not plan to add " + list + ".");
        if (Set.copyOf(hosts).size() < hosts.size()) {
            return refusals.refuse(RefusalCode.INVALID_ARGUMENT, "A host is named twice.", "Name each once.");
        }
        var turns = new SequentialJoinPlanner(now, hosts);
        return new LeftoverCleanupPlanner(now.ask(), now.seen())
                .plan(hosts, Arithmetic.of(now.health()))
                .orElseGet(() -> turns.plan(
                        (then, host, next) -> planOneHost(then, refusals, host, next),
                        joinings -> GrowthPlanner.plan(
                                now, "add members " + list + " in " + now.ask().cluster(), List.of(), joinings)));
    }

    private static Planned planOneHost(
            PlanContext then, RefusalFactory refusals, Address host, Function<JoinSteps, Planned> next) {
        var name = then.seen()
                .unit(host)
                .map(HostView.UnitFacts::memberName)
                .filter(own -> then.health().members().stream()
                        .noneMatch(member -> member.name().equals(own)))
                .orElse(host.value());
        return new JoinPlanner(then, refusals, host)
                .planJoin(Optional.of(name), joining -> GrowthPlanner.planUnlessProxy(refusals, joining, next));
    }
}
