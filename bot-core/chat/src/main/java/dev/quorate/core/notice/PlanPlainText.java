package dev.quorate.core.notice;

import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.shell.Commands;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.Locale;
import java.util.StringJoiner;

/// A plan in full as plain text, for its file, the record and the golden files. Its card is `layout.CardView`.
public final class PlanPlainText {

    private PlanPlainText() {}

    /// Returns every step with its quorum and its undo, and every remark.
    public static String of(Plan plan) {
        var lines = new StringJoiner("\n");
        lines.add(plan.title() + " - observed " + Utc.clock(plan.observedAt()));
        addBody(plan, lines);
        return PodNames.of(plan).shorten(lines.toString());
    }

    /// Every command and every file, step by step.
    public static String listCommands(Card card) {
        var plan = card.plan();
        var names = PodNames.of(plan);
        var lines = new StringJoiner("\n");
        for (var number = 1; number <= plan.steps().size(); number++) {
            var step = plan.step(number);
            lines.add(" " + number + " " + step.title());
            lines.add("     before: " + names.shorten(step.before().words()));
            Commands.of(plan, step, card.via())
                    .forEach(command -> lines.add("     $ " + command.replace("\n", "\n       ")));
            lines.add("     after (within " + Amounts.duration(Duration.ofSeconds(step.waitSeconds()))
                    + (step.getsData() ? " of the last progress): " : "): ")
                    + names.shorten(step.after().words()));
        }
        return lines.toString();
    }

    private static void addBody(Plan plan, StringJoiner lines) {
        var forecast = plan.forecast();
        lines.add("risk: " + plan.risk().word() + " - " + HealthText.describeCount(plan, forecast.first())
                + " -> at worst "
                + HealthText.describeCount(plan, forecast.worst().during()) + " -> after "
                + forecast.last().words());
        lines.add("cluster " + plan.ask().cluster() + " (" + plan.clusterId() + "), etcd " + plan.versions()
                + ", state " + Sha256.of(plan.fingerprint().hex()).substring(0, 8));
        for (var number = 1; number <= plan.steps().size(); number++) {
            lines.add(formatStep(plan, number, forecast.row(number)));
        }
        lines.add("The numbers after each step are: voting members/healthy members/members needed for a quorum.");
        forecast.window().ifPresent(window -> lines.add("! " + window));
        plan.remarkTexts().forEach(remark -> lines.add("! " + remark));
    }

    private static String describeUndo(Plan plan, int number) {
        var step = plan.step(number);
        if (plan.isIrreversible(number)) {
            return "undo: " + step.undo().words() + "   POINT OF NO RETURN"
                    + (step.pointOfNoReturn() ? "" : " once clients can write");
        }
        return switch (step.undo()) {
            case Undo.By by -> "undo: " + by.words();
            case Undo.Impossible(var why) ->
                "After this step, `abort` no longer undoes the steps before it: " + why + ".";
            case Undo.NotNeeded _ -> "";
        };
    }

    private static String formatStep(Plan plan, int number, Forecast.Row row) {
        var step = plan.step(number);
        var isSteady = row.before().equals(row.after()) && row.during().equals(row.before());
        var atEnds = Math.min(row.before().failureTolerance(), row.after().failureTolerance());
        var dip = row.during().failureTolerance() < atEnds ? row.during() + " -> " : "";
        var quorum = isSteady ? row.before().toString() : row.before() + " -> " + dip + row.after();
        return String.format(
                        Locale.ROOT, "%2d %-58s %-16s %s", number, step.title(), quorum, describeUndo(plan, number))
                .stripTrailing();
    }
}
