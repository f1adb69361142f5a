package dev.quorate.runbooks.care;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Set;

/// Gives the free pages of one voter's database back to its disk.
public final class DefragmentMember extends BuiltInRunbook {
    public DefragmentMember() {
        super("defragment-member", "defragment member X:MEMBER", "shrink the database file of one member");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.DATABASES);
    }

    @Override
    public boolean touchesMembers() {
        return false;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return DefragmentSchedule.planIfAllowed(ask, seen, now -> now.planForTarget(DefragmentMember::planFor));
    }

    private static Planned planFor(PlanContext now, Member member) {
        var at = member.address();
        var refusals = new RefusalFactory("I did not plan to defragment " + at + ".");
        if (member.learner()) {
            return refusals.refuse(
                    RefusalCode.WRONG_MEMBER_ROLE,
                    at + " is a learner, and etcd defragments only voters.",
                    "Ask again once it is a voter. `members` shows its role.");
        }
        return now.health().healthy(member)
                ? Defragment.plan(
                        now, "defragment member " + at + " in " + now.ask().cluster(), List.of(member))
                : refusals.refuse(RefusalCode.MEMBER_UNHEALTHY, at + " is not healthy.", Remedy.diagnose(at));
    }
}
