package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.PlannedStarts;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Asks the start gate about each start in a plan, as the run will. A plan that the gate would halt is refused, and
/// one that makes an upgrade final says so on its card.
public record StartReview(ClusterState seen, Plan plan) {

    /// Returns the first start that the gate would refuse.
    public Optional<StartVerdict.Unsafe> objection() {
        return starts().flatMap(number ->
                        forecast(number) instanceof StartVerdict.Unsafe unsafe ? Stream.of(unsafe) : Stream.empty())
                .findFirst();
    }

    Planned planned() {
        var refusals = new Refusals("I did not plan to " + plan.title() + ".");
        return objection()
                .<Planned>map(refusals::forStart)
                .orElseGet(() -> new StartReview(seen, warningOfUnknownVersion()).withFinalStart(refusals));
    }

    /// Adds a warning about an unknown version, if the start gate allows the start with that warning.
    private Plan warningOfUnknownVersion() {
        return starts().flatMap(number -> forecast(number) instanceof StartVerdict.Unknown(var why, _)
                        ? Stream.of(plan.withMoreRemarks(List.of(Remark.of(
                                        Remark.Kind.UNKNOWN_VERSION, "This plan may end an upgrade. " + why))))
                                .filter(warned ->
                                        new StartReview(seen, warned).forecast(number) instanceof StartVerdict.Safe)
                        : Stream.empty())
                .findFirst()
                .orElse(plan);
    }

    /// A plan that stops a serving cluster to change its data must be able to start it again, and no undo ends an
    /// upgrade.
    private Planned withFinalStart(Refusals refusals) {
        var needsWayBack = (plan.makesItAnew() || !plan.splitSides().isEmpty())
                && plan.start().quorum().holds();
        return starts().filter(_ -> !plan.finishesUpgrade())
                .<Planned>flatMap(number -> forecast(number) instanceof StartVerdict.Final last
                        ? Stream.of(needsWayBack ? withoutWayBack(last, refusals) : announcing(number, last))
                        : Stream.empty())
                .findFirst()
                .orElse(plan);
    }

    private static Refusal withoutWayBack(StartVerdict.Final last, Refusals refusals) {
        return refusals.no(
                last.why() + " So `abort` could not start the present cluster as it is.",
                Remedy.beforeAskingAgain(last.instead()));
    }

    /// A recovery has its own backup and its own point of no return. Any other plan gets both.
    private Plan announcing(int number, StartVerdict.Final last) {
        var steps = new ArrayList<>(plan.steps());
        if (plan.step(number).undo() instanceof Undo.NotNeeded) {
            steps.set(number - 1, plan.step(number).finishingUpgrade(last.to()));
        }
        if (seen.health() instanceof ClusterHealth.Clear health
                && plan.risk() != Risk.DISASTER
                && plan.actionsOfType(Action.SaveSnapshot.class).findAny().isEmpty()) {
            steps.addFirst(new PlanContext(plan.ask(), seen, health).backup());
        }
        return plan.with(steps)
                .withMoreRemarks(List.of(Remark.of(
                        Remark.Kind.FINAL_UPGRADE, "This plan ends an upgrade. " + last.why() + " " + last.instead())));
    }

    /// Leaves out a kubelet that is started for the node's other pods, after the plan has taken etcd's data away.
    private Stream<Integer> starts() {
        return IntStream.rangeClosed(1, plan.steps().size())
                .filter(number -> plan.step(number).effects().runsUnit()
                        && !(plan.step(number).before() instanceof HostCheck.Enabled(_, _, var enabled)
                                && !enabled))
                .boxed();
    }

    private StartVerdict forecast(int number) {
        return StartGate.forecast(new PlannedStarts(plan).foreseen(number), seen);
    }
}
