package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.PlannedStarts;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Asks the start gate about each start in a plan, as the run will. A plan that the gate would halt is refused, and
/// one that makes an upgrade final or leads to NOSPACE says so on its card.
public record StartSafetyReview(ClusterState seen, Plan plan) {

    /// Returns the first start that the gate would refuse.
    public Optional<StartVerdict.Unsafe> findUnsafeStart() {
        return startStepNumbers()
                .flatMap(number -> forecastStart(number) instanceof StartVerdict.Unsafe unsafe
                        ? Stream.of(unsafe)
                        : Stream.empty())
                .findFirst();
    }

    Planned review() {
        var refusals = new RefusalFactory("I did not plan to " + plan.title() + ".");
        return findUnsafeStart()
                .<Planned>map(refusals::unsafeStart)
                .orElseGet(() -> new StartSafetyReview(seen, warnOfFullMember(warnOfUnknownVersion()))
                        .reviewFinalUpgrade(refusals));
    }

    private Plan warnOfFullMember(Plan reviewed) {
        return startStepNumbers()
                .flatMap(number -> StartGate.warnOfFullMember(new PlannedStarts(plan).foreseen(number), seen).stream())
                .findFirst()
                .map(words -> reviewed.withMoreRemarks(List.of(Remark.warning(words))))
                .orElse(reviewed);
    }

    /// Adds a warning about an unknown version, if the start gate allows the start with that warning.
    private Plan warnOfUnknownVersion() {
        for (var number : startStepNumbers().toList()) {
            if (forecastStart(number) instanceof StartVerdict.Unknown(var why, _)) {
                var remark = Remark.of(Remark.Kind.UNKNOWN_VERSION, "This plan may end an upgrade. " + why);
                var warned = plan.withMoreRemarks(List.of(remark));
                if (new StartSafetyReview(seen, warned).forecastStart(number) instanceof StartVerdict.Safe) {
                    return warned;
                }
            }
        }
        return plan;
    }

    /// A plan that stops a serving cluster to change its data must be able to start it again, and no undo ends an
    /// upgrade.
    private Planned reviewFinalUpgrade(RefusalFactory refusals) {
        var needsWayBack = (plan.makesItAnew() || !plan.hostsBySplitSide().isEmpty())
                && plan.start().quorum().holds();
        for (var number : startStepNumbers().toList()) {
            if (!plan.finishesUpgrade() && forecastStart(number) instanceof StartVerdict.Final last) {
                return needsWayBack ? refuseWithoutRollback(last, refusals) : announceFinalUpgrade(number, last);
            }
        }
        return plan;
    }

    private static Refusal refuseWithoutRollback(StartVerdict.Final last, RefusalFactory refusals) {
        return refusals.refuse(
                RefusalCode.UNSUPPORTED_VERSION,
                last.why() + " So `abort` would not be able to bring back the current cluster unchanged.",
                Remedy.beforeAskingAgain(last.instead()));
    }

    /// A recovery has its own backup and its own point of no return. Any other plan gets both.
    private Plan announceFinalUpgrade(int number, StartVerdict.Final last) {
        var steps = new ArrayList<>(plan.steps());
        if (plan.step(number).undo() instanceof Undo.NotNeeded) {
            steps.set(number - 1, plan.step(number).finishingUpgrade(last.to()));
        }
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && plan.risk() != Risk.DISASTER
                && plan.actions(Action.SaveSnapshot.class).findAny().isEmpty()) {
            steps.addFirst(new PlanContext(plan.ask(), seen, health).snapshotStep());
        }
        return plan.withSteps(steps)
                .withMoreRemarks(List.of(Remark.of(
                        Remark.Kind.FINAL_UPGRADE, "This plan ends an upgrade. " + last.why() + " " + last.instead())));
    }

    /// Leaves out a kubelet that is started for the node's other pods, after the plan has taken etcd's data away.
    private Stream<Integer> startStepNumbers() {
        return IntStream.rangeClosed(1, plan.steps().size())
                .filter(number -> plan.step(number).effects().runsUnit()
                        && !(plan.step(number).before() instanceof HostCheck.Enabled(_, _, var enabled)
                                && !enabled))
                .boxed();
    }

    private StartVerdict forecastStart(int number) {
        return StartGate.judgeForPlanning(new PlannedStarts(plan).foreseen(number), seen);
    }
}
