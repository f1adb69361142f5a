package dev.quorate.runbooks.example;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;

/// Moves the lead away from a member, as before work on its host.
public final class RelieveMember implements Runbook {
    @Override
    public String name() {
        return "relieve-member";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("relieve member X:MEMBER");
    }

    @Override
    public String summary() {
        return "let another member lead, as before work on the host";
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(
                ask, seen, now -> switch (ask.target("X").in(now.health(), now.hostNames())) {
                    case Target.None(var refusal) -> refusal;
                    case Target.One(var member) -> planFor(now, member);
                });
    }

    private static Planned planFor(PlanContext now, Member member) {
        var refusals = new RefusalFactory("I did not plan to relieve " + member.where() + ".");
        if (!now.isLeader(member)) {
            return refusals.refuse(
                    RefusalCode.WRONG_MEMBER_ROLE, "It does not lead.", "Ask `members` to see who does.");
        }
        if (now.nextLeader(member).isEmpty() || now.generation() == Generation.V2) {
            return refusals.refuse(
                    RefusalCode.MEMBER_UNHEALTHY,
                    "Nobody can take over its lead.",
                    "Ask `health`: it takes another healthy voter, and etcd 3.");
        }
        var title = "relieve member " + member.where() + " in " + now.ask().cluster();
        return now.plan(title, List.of(), Remarks.NONE, List.of(now.moveLeaderFrom(member)));
    }
}
