package dev.quorate.core.notice;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.plan.Action;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The key facts of a run, for the end of its thread and the top of its exported record.
public record RunSummary(RunProgress run) {
    /// Returns the facts by their headings; none is empty.
    public SequencedMap<String, String> facts() {
        var facts = new LinkedHashMap<String, String>();
        facts.put(
                "Asked by",
                run.request().asker()
                        + run.plan().ask().reason().map(" because "::concat).orElse(""));
        facts.put("Approved by", approvers());
        facts.put("Before", describeStartState());
        facts.put("Result", describeResult());
        facts.put("Took", describeDuration());
        return facts;
    }

    public String approvers() {
        var names = Vote.approvals(run.votes()).stream().map(Vote::voterLabel).collect(Collectors.joining(", "));
        return names.isEmpty() ? "nobody" : names;
    }

    private String describeStartState() {
        var start = run.plan().start();
        var down = start.seats().stream()
                .filter(seat -> !seat.healthy())
                .map(seat -> seat.address().value())
                .collect(Collectors.joining(", "));
        return (down.isEmpty() ? "" : down + " down; ") + HealthText.describeCount(run.plan(), start.quorum());
    }

    private String describeResult() {
        var hasOwnResult =
                DefragmentResultText.appliesTo(run.plan()) || run.plan().restoresKeys();
        var result = run.state() == RunState.DONE && !hasOwnResult
                ? run.quorum().words() + "." + new ComparisonText(run).describeForResult()
                : splitLastStatus().getFirst();
        return (result.isEmpty() ? run.stateLabel() : result)
                + DataLossText.describeResult(run).map(" "::concat).orElse("")
                + describeSnapshots();
    }

    private String describeSnapshots() {
        return run.plan().steps().stream()
                .limit(run.verified())
                .flatMap(step -> step.action().as(Action.SaveSnapshot.class).stream())
                .map(saved -> " I saved the snapshot " + saved.fileName() + ".")
                .collect(Collectors.joining());
    }

    /// The last status on record, split into what happened and what is left to do, if they say that.
    private List<String> splitLastStatus() {
        return run.state().isOver() ? List.of(run.last().split("\n", 2)) : List.of(run.statusInOneLine());
    }

    public String describeDuration() {
        return run.permitted().equals(Instant.EPOCH)
                ? "it never ran"
                : Amounts.duration(Duration.between(run.permitted(), run.updated()));
    }

    /// Returns whole sentences, or empty if nothing is left to do.
    Optional<String> findRemainingWork() {
        var parts = splitLastStatus();
        if (parts.size() == 2 && !parts.getLast().isBlank()) {
            return Optional.of(parts.getLast().strip());
        }
        if (run.state() == RunState.DONE) {
            return Optional.empty();
        }
        return Optional.of(
                run.state().isOver()
                        ? "The plan was not completed. Ask `health` to see the state of the cluster."
                        : "The run is not over. Ask `status`.");
    }
}
