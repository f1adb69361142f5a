package dev.quorate.deploy.record;

import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A stretch of a run: the wait for votes, a step, or a wait for a person.
record RunPhase(Instant began, Duration took, String what) {
    static List<RunPhase> of(List<RunEntry> entries, Plan plan) {
        var phases = new ArrayList<RunPhase>();
        var began = entries.getFirst().at();
        for (var entry : entries) {
            var ended = switch (entry.event()) {
                case RunEvent.Permitted _ -> "Waiting for approval";
                case RunEvent.Verified(var mark, _, _, _, _, _, _) ->
                    (mark.isUndo() ? "Undoing " : "") + mark.step() + ". "
                            + plan.step(mark.step()).title();
                case RunEvent.NeedsPerson(var why, _) -> "Stuck: " + why;
                case RunEvent.Resumed(var person, _) -> "Stopped, until " + person + " resumed it";
                case RunEvent.RetryAsked(var person, _) -> "Waiting, until " + person + " retried";
                case RunEvent.AbortAsked(var person, _) -> "Waiting, until " + person + " aborted";
                case RunEvent.Recovered _ -> "Quorate was interrupted";
                case RunEvent.Closed(var state, _) ->
                    state == RunState.DENIED ? "Waiting for approval" : "Until the end: " + state.label();
                default -> "";
            };
            if (!ended.isEmpty()) {
                phases.add(new RunPhase(began, Duration.between(began, entry.at()), TextEscaper.escapeLine(ended)));
                began = entry.at();
            }
        }
        return phases;
    }

    String formatStart() {
        return began.toString().substring(11, 19);
    }

    String formatSeconds() {
        return String.format(Locale.ROOT, "%.1f s", took.toMillis() / 1000.0);
    }
}
