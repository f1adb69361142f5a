package dev.quorate.runbooks.cure;

import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;

/// Hands the leadership to a chosen voter, as when the leader has a slow disk or its host is due for maintenance.
public final class MoveLeader extends BuiltInRunbook {
    public MoveLeader() {
        super("move-leader", "move leader to X:MEMBER", "make this member the leader");
    }

    @Override
    public boolean touchesMembers() {
        return false;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {

        return PlanPipeline.planWithQuorum(ask, seen, now -> now.planForTarget(MoveLeader::planFor));
    }

    private static Planned planFor(PlanContext now, Member next) {
        var refusal = findRefusal(now, next);
        return refusal.isPresent() ? refusal.get() : plan(now, next);
    }

    private static Optional<Refusal> findRefusal(PlanContext now, Member next) {
        var at = next.address();
        var refusals = new RefusalFactory("I did not plan to make " + at + " the leader.");
        if (now.isLeader(next)) {
            return Optional.of(refusals.refuse(
                    RefusalCode.NOTHING_TO_DO, at + " is the leader already.", "Ask `members` to see the others."));
        }
        if (!now.canMoveLeader()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.UNSUPPORTED_VERSION,
                    "etcd " + now.version() + " cannot hand over the leadership.",
                    "To force an election, ask `restart member` with the leader's address."));
        }
        if (next.learner()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.WRONG_MEMBER_ROLE,
                    at + " is a learner, and only a voter can lead.",
                    "Choose a voter from `members`."));
        }
        if (!now.health().healthy(next)) {
            return Optional.of(refusals.refuse(
                    RefusalCode.MEMBER_UNHEALTHY,
                    at + " is not healthy.",
                    "Choose another voter, or ask " + BotCommand.diagnose(at) + "."));
        }
        if (now.seen().answeringAs(now.health().leader()).isEmpty()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.MEMBER_UNHEALTHY,
                    "Only the current leader can hand over leadership, and it does not answer me.",
                    Remedy.diagnose()));
        }
        return refusals.checkMemberChange(
                        new Change.MoveLeader(now.health().leader(), next.id()),
                        now.health(),
                        next.peerUrls().getFirst())
                .or(() -> findDivergentData(now, next)
                        .map(different -> refusals.refuse(
                                RefusalCode.DATA_DIFFERS,
                                "The members hold different data: " + different.describeDetails() + ".",
                                different.remedy())));
    }

    /// A leader sends its own database to members that lag, so one with other data must not lead.
    private static Optional<DataComparison.Different> findDivergentData(PlanContext now, Member next) {
        return DataComparison.of(now.seen(), now.health()) instanceof DataComparison.Different different
                        && (different.odd().isEmpty() || different.odd().contains(next))
                ? Optional.of(different)
                : Optional.empty();
    }

    private static Plan plan(PlanContext now, Member next) {
        var leader = now.health().member(now.health().leader()).orElseThrow();
        var move = now.transferLeadership(leader, next, new ClusterCheck.Leads(next.id()));
        return now.planWithoutComparison(
                "move leader to " + next.where() + " in " + now.ask().cluster(),
                List.of(),
                Remarks.notes(List.of("Writes pause for a moment. The next election may choose another leader.")),
                List.of(move));
    }
}
