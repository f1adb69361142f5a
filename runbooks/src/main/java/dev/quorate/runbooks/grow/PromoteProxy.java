package dev.quorate.runbooks.grow;

import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.JoinPlanner;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;

/// Makes a voter of a host that found its discovery token full and became a proxy. Source: `Change etcd cluster size`
/// on CoreOS Container Linux. The proxy is stopped before its data is set aside, because a restart policy would cause
/// a crash loop. It joins as a learner, which that document does not cover: a second voter that fails to start would
/// cost a one-member cluster its quorum. The data is renamed, where that document has `rm -rf` in a drop-in. If such
/// a drop-in stayed, it would destroy the member's data at the next restart.
public final class PromoteProxy extends BuiltInRunbook {
    public PromoteProxy() {
        super("promote-proxy", "promote proxy ADDRESS:ADDRESS", "turn a proxy into a voter");
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(ask, seen, now -> planFor(now, ask.address("ADDRESS")));
    }

    private static Planned planFor(PlanContext now, Address address) {
        var refusals = new RefusalFactory("I did not plan to promote " + address + ".");
        return new JoinPlanner(now, refusals, address).planJoin(Optional.empty(), joining -> {
            var why = JoinPlanner.explainNotAProxy(joining.place());
            if (why.isPresent()) {
                var add = Spares.commandToAdd(address, now.seen());
                return refusals.refuse(
                        RefusalCode.WRONG_MEMBER_ROLE,
                        why.get(),
                        Remedy.ofCommand("To make a new host a member, add it instead.", add));
            }
            var title = "promote proxy " + address + " in " + now.ask().cluster();
            var remark = "Clients of the proxy at " + address + " get no answer until it has started as a member.";
            return GrowthPlanner.plan(now, title, List.of(remark), List.of(joining));
        });
    }
}
