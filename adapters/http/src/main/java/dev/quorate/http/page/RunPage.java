package dev.quorate.http.page;

import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.CardRow;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.notice.RunSummary;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One run: its card, how to approve it, its quorum over time, and its steps with their events.
///
/// - `steps`: what to do while it waits for approval
/// - `timeline`: one, or none for a plan that never ran
/// - `log`: the events that belong to no step
record RunPage(
        String title,
        String id,
        String plan,
        String href,
        String cluster,
        String clusterHref,
        Badge badge,
        boolean over,
        String status,
        int done,
        int stepCount,
        String asked,
        String took,
        List<NextStep> steps,
        List<Fact> facts,
        List<TimelineView> timeline,
        List<RunSteps.PhaseSection> phases,
        RunSteps.Log log,
        List<IncidentIndex.IncidentRow> incidents) {

    /// Without a label, it continues the fact before it.
    record Fact(String label, RichText words) {}

    static RunPage of(
            List<RunEntry> entries,
            Card card,
            RunSteps steps,
            People people,
            List<IncidentIndex.IncidentRow> incidents) {
        var run = RunProgress.of(entries);
        var cluster = run.plan().ask().cluster();
        var hasRun = !run.permitted().equals(Instant.EPOCH);
        var view = CardView.unabridged(card);
        return new RunPage(
                CardHeadline.capitalize(CardHeadline.titleWithoutCluster(card)),
                run.run().value(),
                run.digest().brief(),
                SiteLink.to(run.run()),
                cluster.value(),
                SiteLink.to(cluster),
                Badge.of(run),
                run.state().isOver(),
                run.state().isUnderWay()
                        ? CardHeadline.describeState(card) + "."
                        : view.status().toPlainText().replaceFirst("^\\W+", ""),
                run.stepsInEffect(),
                run.stepCount(),
                run.request().asker() + " at " + Utc.day(entries.getFirst().at()),
                hasRun && run.state().isOver() ? new RunSummary(run).describeDuration() : "",
                run.state() == RunState.WAITING ? List.of(NextStep.toApprove(run, people)) : List.of(),
                buildFacts(view, run, entries),
                hasRun ? List.of(TimelineView.of(entries)) : List.of(),
                steps.listPhases(),
                steps.listOtherEvents(),
                incidents);
    }

    private static List<Fact> buildFacts(CardView view, RunProgress run, List<RunEntry> entries) {
        var facts = new ArrayList<Fact>();
        var isWaiting = run.state() == RunState.WAITING;
        for (var row : isWaiting ? listRowsToApprove(view, run.plan()) : view.facts()) {
            var line = row.parts().getFirst();
            var words = RichText.of(row.label().equals("Why") ? addCause(line, run.plan()) : line);
            facts.add(new Fact(row.label(), words));
        }
        if (run.state() == RunState.DONE) {
            var left = new RunRecap(run, entries).recap().leftToDo();
            facts.add(new Fact("Left to do", RichText.of(left.isEmpty() ? "nothing" : String.join(" ", left))));
        }
        return facts;
    }

    /// Everything on the card but the phases, which have their own place on the page.
    private static List<CardRow> listRowsToApprove(CardView view, Plan plan) {
        var phases = PlanPhase.of(plan).stream().map(PlanPhase::title).toList();
        var remarks = view.details().stream().filter(row -> !phases.contains(row.label()));
        return Stream.concat(view.facts().stream(), remarks).toList();
    }

    /// A card drops the diagnosed cause once its plan is approved. The page is also read long afterwards.
    private static Line addCause(Line reason, Plan plan) {
        return plan.remarks()
                .wordsOfKind(Remark.Kind.CAUSE)
                .findFirst()
                .filter(cause -> !reason.toPlainText()
                        .contains(Line.of("").andWithBackticks(cause).toPlainText()))
                .map(cause -> Line.of("")
                        .andWithBackticks(cause + (cause.endsWith(".") ? " " : ". "))
                        .and(reason))
                .orElse(reason);
    }
}
