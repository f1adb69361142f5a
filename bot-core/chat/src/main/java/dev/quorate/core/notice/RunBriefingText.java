package dev.quorate.core.notice;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Summarizes a run for a latecomer: what was observed, what is done and pending, and the next commands.
public final class RunBriefingText {
    private RunBriefingText() {}

    public static String of(RunProgress run, List<RunEntry> entries) {
        var plan = run.plan();
        var lines = new ArrayList<String>();
        lines.add("plan " + run.digest() + " - " + plan.title() + " - " + run.stateLabel() + " - run " + run.run());
        lines.add("asked by " + run.request().asker()
                + plan.ask().reason().map(why -> " because " + why).orElse("") + describeVotes(run));
        plan.denials().forEach(denial -> lines.add("denied before: " + denial));
        lines.add("seen: " + describeLastQuorum(run, entries));
        addStepLines(run, lines);
        if (!run.last().isEmpty()) {
            lines.add("last: " + run.statusInOneLine());
        }
        lines.add("next: " + describeNextCommand(run));
        return String.join("\n", lines);
    }

    private static String describeVotes(RunProgress run) {
        var by = run.votes().stream()
                .map(vote -> switch (vote) {
                    case Vote.Yes yes -> "approved by " + yes.person();
                    case Vote.No no -> "denied by " + no.person();
                })
                .collect(Collectors.joining(", "));
        return by.isEmpty() ? ", nobody has decided yet" : ", " + by;
    }

    /// Returns the quorum of the latest verification, or else the one that the plan was made from.
    private static String describeLastQuorum(RunProgress run, List<RunEntry> entries) {
        var quorum = lastVerification(entries)
                .map(RunEvent.Verified::quorum)
                .orElseGet(run.plan().forecast()::first);
        return HealthText.describeCount(run.plan(), quorum) + ", " + Utc.clock(lastObservedAt(run, entries));
    }

    /// Returns when that quorum was seen.
    public static Instant lastObservedAt(RunProgress run, List<RunEntry> entries) {
        return lastVerification(entries).map(proof -> proof.evidence().at()).orElseGet(run.plan()::observedAt);
    }

    private static Optional<RunEvent.Verified> lastVerification(List<RunEntry> entries) {
        return entries.reversed().stream()
                .map(RunEntry::event)
                .filter(RunEvent.Verified.class::isInstance)
                .map(RunEvent.Verified.class::cast)
                .findFirst();
    }

    private static void addStepLines(RunProgress run, List<String> lines) {
        for (var number = 1; number <= run.stepCount(); number++) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%-8s%2d %s",
                    stepStatus(run, number),
                    number,
                    run.plan().step(number).title()));
        }
    }

    private static String stepStatus(RunProgress run, int number) {
        if (run.state().isUnderWay() && run.mark().step() == number) {
            return run.mark().isUndo() ? "undoing" : "now";
        }
        if (number > run.verified()) {
            return run.state().isOver() ? "not run" : "pending";
        }
        return run.mark().isUndo() && number > run.mark().step() && !run.left().contains(number) ? "undone" : "done";
    }

    private static String describeNextCommand(RunProgress run) {
        var plan = run.digest().brief();
        return switch (run.state()) {
            case WAITING ->
                "`recheck " + plan + "`; then `" + ApprovalDecision.approveCommand(run.request(), run.votes())
                        + "` or `deny " + plan
                        + " because ...` ("
                        + run.request().describeNeededVotes(run.votes()) + ", expires "
                        + Utc.clock(run.request().expires()) + ")";
            case RUNNING -> "nothing; `stop " + plan + "` stops it before its next step";
            case PAUSED -> "nothing; it continues when Quorate starts again";
            case NEEDS_PERSON, STOPPED ->
                run.choices().stream()
                        .map(choice -> "`" + choice + " " + plan + "`")
                        .collect(Collectors.joining(" or "));
            case DONE -> "nothing; `health` says how the cluster is";
            case FAILED, DENIED, EXPIRED, VOID -> "`health`, then ask again for a new plan";
        };
    }
}
