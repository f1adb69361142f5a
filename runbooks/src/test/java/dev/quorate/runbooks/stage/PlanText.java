package dev.quorate.runbooks.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.layout.CardRow;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.PhaseRows;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.PlanPlainText;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A plan as people see it: the part of the card that depends on the plan, then every command and every byte
/// of every file.
public final class PlanText {
    private PlanText() {}

    public static String of(Plan plan) {
        assertRiskIsInItsPlace(plan);
        return PlanPlainText.of(plan) + "\n\n" + PlanPlainText.listCommands(waiting(plan));
    }

    /// Returns the card as a terminal shows it.
    public static String card(Plan plan) {
        assertRiskIsInItsPlace(plan);
        return CardView.unabridged(waiting(plan)).toPlainText();
    }

    /// Every golden plan passes through here. Only an action that cannot be undone has no way back, every other point
    /// of no return is told as a limit of `abort`, and every warning stands once, under Risk or Data loss.
    public static void assertRiskIsInItsPlace(Plan plan) {
        var phases = new PhaseRows(waiting(plan));
        var lines = PlanPlainText.of(plan).lines().skip(3).toList();
        for (var number = 1; number <= plan.steps().size(); number++) {
            var step = plan.step(number);
            var isMarked = phases.isIrreversible(number);
            switch (step.action()) {
                case Action.RemoveMember _, Action.Promote _, Action.AddVoter _, Action.Compact _ ->
                    assertThat(isMarked).as(step.title()).isEqualTo(step.pointOfNoReturn());
                case Action.StartAlone _ ->
                    assertThat(isMarked).as(step.title()).isTrue();
                case PodAction.StartInPod start ->
                    assertThat(isMarked).as(step.title()).isEqualTo(start.forcesNewCluster());
                case Action.Start _, PodAction.RecreatePod _ ->
                    assertThat(!isMarked || plan.makesItAnew() || plan.finishesUpgrade())
                            .as(step.title())
                            .isTrue();
                default -> assertThat(isMarked).as(step.title()).isFalse();
            }
            var line = lines.get(number - 1);
            assertThat(line.contains("POINT OF NO RETURN")).as(line).isEqualTo(isMarked);
            assertThat(line.contains("no longer undoes")).as(line).isEqualTo(step.pointOfNoReturn() && !isMarked);
        }
        var view = CardView.unabridged(waiting(plan));
        if (plan.makesItAnew()) {
            assertThat(view.toPlainText()).contains("(start the restored cluster)");
        }
        assertThat(view.facts().stream().filter(CardRow::isWarning))
                .hasSize((int)
                        plan.remarks().all().stream().filter(Remark::isWarning).count())
                .allSatisfy(row -> assertThat(labelAbove(row, view.facts())).isIn("Risk", "Data loss"))
                .allSatisfy(row -> assertThat(view.details())
                        .noneMatch(below -> below.parts().equals(row.parts())));
        assertSaysEachThingOnce(plan, view);
    }

    private static String labelAbove(CardRow row, List<CardRow> rows) {
        return rows.subList(0, rows.indexOf(row) + 1).reversed().stream()
                .map(CardRow::label)
                .filter(label -> !label.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /// Only a phase may come again, as when a plan returns to a host.
    private static void assertSaysEachThingOnce(Plan plan, CardView view) {
        var notes = view.details().stream().skip(PlanPhase.of(plan).size());
        var rows = Stream.concat(view.facts().stream(), notes).toList();
        assertThat(rows.stream().map(CardRow::label).filter(label -> !label.isEmpty()))
                .as(view.toPlainText())
                .doesNotHaveDuplicates();
        assertThat(rows.stream()
                        .flatMap(row -> Sentences.split(row.parts().getFirst().toPlainText())))
                .as(view.toPlainText())
                .doesNotHaveDuplicates();
    }

    private static Card waiting(Plan plan) {
        var rule = new Rule(1, Set.of("etcd-oncall"), Duration.ofMinutes(15), true, false, false, false);
        var request = Request.of(plan, rule, Scene.AT, Origin.UNKNOWN);
        return new Card(
                new RunId("golden"),
                request,
                RunState.WAITING,
                Mark.forward(1),
                0,
                List.of(),
                "",
                Scene.AT,
                Duration.ZERO,
                Scene.client(1),
                Card.Now.UNKNOWN);
    }
}
