package dev.quorate.core.layout;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.shell.Commands;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The answer to `explain step N`: the step's check before, its commands, its check after, and its undo.
///
/// - `via`: the healthy endpoint that the commands point at
public record StepExplanation(Plan plan, Url via) {
    public List<Report.Row> rows(int number) {
        if (number < 1 || number > plan.steps().size()) {
            return List.of(Report.Row.text("There is no step " + number + ". The plan has "
                    + Amounts.count(plan.steps().size(), "step") + "."));
        }
        var step = plan.step(number);
        var rows = new ArrayList<Report.Row>();
        rows.add(Report.Row.headline("Step " + number + " of " + plan.steps().size() + ": " + step.title()));
        rows.add(Report.Row.text("Before it, I check that " + step.before().words() + "."));
        var commands = Commands.of(plan, step, via);
        if (!commands.isEmpty()) {
            rows.add(Report.Row.text(
                    step.changes() ? "It does the same as these commands:" : "It only reads, as these commands do:"));
            commands.stream().flatMap(String::lines).map(Report.Row::command).forEach(rows::add);
        } else if (!step.changes()) {
            rows.add(Report.Row.text("It only reads."));
        }
        var wait = Amounts.duration(Duration.ofSeconds(step.waitSeconds()));
        rows.add(Report.Row.text("It is done when " + step.after().words() + ". I halt if that takes more than " + wait
                + (step.getsData() ? " without progress." : ".")));
        var quorum = plan.forecast().row(number);
        if (!quorum.after().equals(quorum.before())) {
            rows.add(Report.Row.text("Afterwards: " + quorum.after().words() + "."));
        }
        rows.add(Report.Row.text("Undo: " + describeUndo(number)));
        return rows;
    }

    private String describeUndo(int number) {
        var step = plan.step(number);
        return switch (step.undo()) {
            case Undo.By by ->
                "`abort` will " + by.words() + "."
                        + (plan.isIrreversible(number) ? " Once clients can write, there is no way back." : "");
            case Undo.Impossible(var why) ->
                (plan.isIrreversible(number)
                                ? "This step cannot be undone"
                                : "After this step, `abort` no longer undoes the steps before it")
                        + ", because " + why + ".";
            case Undo.NotNeeded _ ->
                step.changes() && step.risk() != Risk.READ_ONLY
                        ? "This step stays in effect after `abort`."
                        : "This step changes nothing in the cluster.";
        };
    }
}
