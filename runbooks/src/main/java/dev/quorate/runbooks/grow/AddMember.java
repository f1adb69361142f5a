package dev.quorate.runbooks.grow;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.JoinPlanner;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.PodAdvice;
import dev.quorate.runbooks.guards.UnstartedMemberPlanner;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Makes a voter of a host that was never a member: its unit is installed and configured and has no data.
/// Source: etcd's
/// runtime reconfiguration.
public final class AddMember extends BuiltInRunbook {
    public AddMember() {
        super("add-member", "add member NAME:NAME at ADDRESS:ADDRESS", "add a host as a learner, then promote it");
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return new PodAdvice(seen).add(ask.target("ADDRESS"));
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return UnstartedMemberPlanner.planIfUnstarted(ask, seen, ask.target("ADDRESS"))
                .orElseGet(() -> planNewMember(ask, seen));
    }

    private static Planned planNewMember(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(
                ask,
                seen,
                now -> LearnerPromotion.planIfLearnerReady(now, ask.address("ADDRESS"))
                        .orElseGet(() -> planFor(now, ask.word("NAME"), ask.address("ADDRESS"))));
    }

    private static Planned planFor(PlanContext now, String name, Address address) {
        var refusals = new RefusalFactory("I did not plan to add " + name + " at " + address + ".");
        var refusal = refuseTakenName(now, refusals, name);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        // A name that is a machine id tells people nothing.
        var title = "add member " + (name.matches("[0-9a-f]{32}") ? "" : name + " at ") + address + " in "
                + now.ask().cluster();
        Function<JoinSteps, Planned> plan = joining ->
                GrowthPlanner.plan(now, title, GrowthPlanner.remarkOnRename(joining, name), List.of(joining));
        return new JoinPlanner(now, refusals, address)
                .planJoin(Optional.of(name), joining -> GrowthPlanner.planUnlessProxy(refusals, joining, plan));
    }

    private static Optional<Refusal> refuseTakenName(PlanContext now, RefusalFactory refusals, String name) {
        return now.health().members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .map(member -> refusals.refuse(
                        RefusalCode.INVALID_ARGUMENT,
                        "The member at " + member.where() + " has that name.",
                        "Ask again with another name."));
    }
}
