package dev.quorate.core.notice;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What a run comes down to, for the end of its thread and the top of its exported record.
public record PostMortem(Progress run) {
    /// The summary on record has the time of each step between what changed and what is left.
    private static final Pattern TIMES = Pattern.compile(" Approval to here: [^)]*\\)\\.");

    /// Returns the facts by their headings; none is empty.
    public SequencedMap<String, String> facts() {
        var facts = new LinkedHashMap<String, String>();
        facts.put(
                "Asked by",
                run.request().asker()
                        + run.request()
                                .plan()
                                .ask()
                                .reason()
                                .map(" because "::concat)
                                .orElse(""));
        facts.put("Approved by", approvers());
        facts.put("Before", before());
        facts.put("Result", result());
        facts.put("Took", took());
        facts.put("Left to do", left());
        return facts;
    }

    public String approvers() {
        var names = run.votes().stream()
                .filter(Vote.Yes.class::isInstance)
                .map(Vote::speaker)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "nobody" : names;
    }

    private String before() {
        var start = run.request().plan().start();
        var down = start.seats().stream()
                .filter(seat -> !seat.healthy())
                .map(seat -> seat.peerUrl().host())
                .collect(Collectors.joining(", "));
        return (down.isEmpty() ? "" : down + " down; ") + start.quorum().words();
    }

    public String result() {
        return run.last().isEmpty() ? run.state().word() : TIMES.split(run.last(), 2)[0];
    }

    public String took() {
        var seconds =
                Math.max(0, Duration.between(run.permitted(), run.updated()).toSeconds());
        if (run.permitted().equals(Instant.EPOCH)) {
            return "it never ran";
        }
        return (seconds < 60 ? "" : seconds / 60 + " min ") + seconds % 60 + " s";
    }

    public String left() {
        var parts = TIMES.split(run.last(), 2);
        if (run.state() == RunState.DONE) {
            return parts.length == 2 && !parts[1].isBlank() ? parts[1].strip() : "nothing";
        }
        return run.state().over()
                ? "ask `health`, for the repair was not finished"
                : "it is still " + run.state().word();
    }
}
