package dev.quorate.core.notice;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.plan.Action;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The key facts of a run, for the end of its thread and the top of its exported record.
public record PostMortem(Progress run) {
    /// Matches the step times in the recorded summary. They separate what changed from what is left to do.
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

    private String result() {
        var said = parts().getFirst();
        var title = run.request().plan().title();
        var result = said.startsWith(title) ? said.substring(title.length()).replaceFirst("^[:;] ", "") : said;
        return (result.isEmpty() ? run.state().word() : result) + snapshots();
    }

    private String snapshots() {
        return run.request().plan().steps().stream()
                .limit(run.verified())
                .flatMap(step -> step.action().as(Action.SaveSnapshot.class).stream())
                .map(saved -> " Snapshot: " + saved.fileName() + ".")
                .collect(Collectors.joining());
    }

    /// The last words on record, parted into what happened and what is left to do, if they say that.
    private List<String> parts() {
        var facts = run.state() == RunState.FAILED ? HaltedRunText.givenUp(run) : "";
        return !facts.isEmpty() && run.last().startsWith(facts)
                ? List.of(facts, run.last().substring(facts.length()))
                : List.of(TIMES.split(run.last(), 2));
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
        var parts = parts();
        if (parts.size() == 2 && !parts.getLast().isBlank()) {
            return parts.getLast().strip();
        }
        if (run.state() == RunState.DONE) {
            return "nothing";
        }
        return run.state().over()
                ? "ask `health`, for the repair was not finished"
                : "it is still " + run.state().word();
    }
}
