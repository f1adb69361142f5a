package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Gives the free pages of every voter's database back to its disk.
public final class Defragment extends BuiltInRunbook {
    public Defragment() {
        super("defragment", "defragment cluster", "shrink the database files, one member at a time");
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
        return DefragmentSchedule.planIfAllowed(
                ask,
                seen,
                now -> plan(now, "defragment " + ask.cluster(), now.health().voters()));
    }

    /// Plans for those of these voters that are worth it.
    static Planned plan(PlanContext now, String title, List<Member> voters) {
        var refusals = new RefusalFactory("I did not plan to " + title + ".");
        var asked = MemberDatabase.ofVoters(now.seen(), now.health()).stream()
                .filter(one -> voters.contains(one.member()))
                .toList();
        var worthIt = asked.stream()
                .filter(one -> one.isWorthShrinkingTo(one.usedBytes()))
                .toList();
        var schedule = DefragmentSchedule.of(now, worthIt, MemberDatabase::usedBytes);
        var refusal = refuseIfUnsafe(now, refusals)
                .or(() -> schedule.isEmpty()
                        ? Optional.of(DefragmentSchedule.refuseTooLittleGain(refusals, asked))
                        : schedule.findRefusal(refusals));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var steps = new ArrayList<>(schedule.steps());
        steps.add(VerifySteps.votersHealthy(now.ask(), now.health().quorum().healthy(), 60));
        var remarks = new Remarks.Builder();
        remarks.addAll(schedule.remarks());
        if (voters.size() > 1) {
            remarks.addAll(schedule.explainSkippedMembers());
        }
        return now.planWithoutComparison(title, List.of(), remarks.build(), steps);
    }

    private static Optional<Refusal> refuseIfUnsafe(PlanContext now, RefusalFactory refusals) {
        var health = now.health();
        if (health.isFull()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.ALARM_RAISED,
                    "A database has reached its quota (alarm NOSPACE). A defragmentation alone does not fix that.",
                    Remedy.ofCommand(
                            "The database also needs a compaction, and the alarm must be disarmed.",
                            BotCommand.FREE_SPACE)));
        }
        if (health.quorum().failureTolerance() < 1) {
            return Optional.of(refusals.refuse(
                    RefusalCode.QUORUM_AT_RISK,
                    "A member stops answering while it is defragmented, and the cluster cannot afford to"
                            + " lose one now: " + health.quorum().tally() + ".",
                    health.quorum().healthy() < health.quorum().voters()
                            ? Remedy.unlessDiagnosed("Ask `diagnose` what is wrong, and repair that.")
                            : Remedy.ofCommand(
                                    "If clients can tolerate the pause, use `free space`."
                                            + " That command may also compact the history.",
                                    BotCommand.FREE_SPACE)));
        }
        return Optional.empty();
    }
}
