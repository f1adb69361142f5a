package dev.quorate.core.layout;

import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lays out each kind of notice for a thread. Host output is kept separate: a host's lines never share a message with
/// a state.
public final class NoticeLayout {
    private static final int MOST_LINES = 4;

    private NoticeLayout() {}

    /// Lays out a notice. A card becomes a single line here, because each chat has its own card layout.
    public static Sheet of(Notice notice, Budget budget) {
        return switch (notice) {
            case Notice.CardShown(var card) -> Sheet.of(List.of(Line.bold(Headline.of(card))));
            case Notice.PlanPreviewed(var card) ->
                new Sheet(
                        List.of(Line.bold(Headline.of(card))), List.of(), false, Optional.of(WholePlan.document(card)));
            case Notice.Offered(var text, var commands) ->
                text("", text, budget).offering(commands);
            case Notice.AlreadyAsked(var card) ->
                text("Asked before", notice.text(), budget)
                        .offering(List.of("brief " + card.plan().digest().brief()));
            case Notice.Timed(var answer, var times) -> of(answer, budget).withTimes(times, budget.line());
            case Notice.Refused refused
            when !refused.commands().isEmpty()
                    || isProseWithCommands(refused.refusal().remedy()) -> ReportLayout.of(refused, budget);
            // Commands to type must never be cut.
            case Notice.Refused(var refusal, _, _)
            when refusal.instead().contains("\n") ->
                columns(
                        List.of(Line.bold("Not done: ")
                                .andMarked(refusal.what() + " " + refusal.why())
                                .within(budget.line() / 2)),
                        refusal.instead()
                                .lines()
                                .flatMap(line -> Stream.of(line.split("`\\.?", 0)))
                                .map(Line::of)
                                .toList(),
                        budget);
            case Notice.Refused(var refusal, _, _) ->
                lines(
                        List.of(
                                Line.bold("Not done: ").andMarked(refusal.what()),
                                Line.of("").andMarked(refusal.why()),
                                Line.of("").andMarked(refusal.instead())),
                        budget);
            case Notice.VoteCast vote -> lines(List.of(vote(vote)), budget);
            case Notice.RunChanged run ->
                lines(run.text().lines().map(line -> headed(line, run.state())).toList(), budget)
                        .offering(
                                run.state() == RunState.EXPIRED || run.state() == RunState.VOID
                                        ? List.of("ask again " + run.plan())
                                        : List.of());
            case Notice.StepChanged step -> lines(List.of(step(step)), budget);
            case Notice.HostLines output -> HostOutput.excerpt(output, output.lines(), budget);
            case Notice.Abridged(var whole, _) -> of(whole, budget);
            case Notice.HostSpill spill -> of(spill.told(), budget);
            case Notice.HealthSeen seen -> health(seen, budget);
            case Notice.Incident incident ->
                ReportLayout.inOneMessage(incident.report(), budget).calling(incident.calls());
            case Notice.Reported reported -> ReportLayout.of(reported.report(), budget);
            case Notice.Answered(var text, _) -> text("", text, budget);
            case Notice.Broken(_, var text) ->
                lines(List.of(Line.bold("Error: ").andMarked(text)), budget);
        };
    }

    /// Leads to the card instead of repeating its buttons. People decide where they can read the steps, and only the
    /// card loses its buttons when the plan is over.
    public static Sheet linked(Notice.AlreadyAsked asked, String url, Budget budget) {
        var plan = asked.card().request().plan().digest().brief();
        return of(asked, budget).offering(List.of()).linking(new Sheet.Link("Go to plan " + plan, url));
    }

    /// Drops the prefix `health: ` that the core adds, because the heading already says it.
    private static Sheet health(Notice.HealthSeen seen, Budget budget) {
        var text = seen.text().startsWith("health: ") ? seen.text().substring("health: ".length()) : seen.text();
        return text(seen.healthy() ? "All voters are healthy" : "Health is not good", text, budget);
    }

    private static Line vote(Notice.VoteCast vote) {
        var line = vote.counted()
                ? Line.bold("Vote counted: ")
                : Line.bold("Vote not counted, by ").andBold(vote.person()).andBold(": ");
        return line.andMarked(vote.text());
    }

    /// Returns `Verified: step 3 of 14: ...`. A word replaces the symbol that the core puts before the step.
    private static Line step(Notice.StepChanged step) {
        var from = step.text().indexOf(step.mark().toString());
        var text = from < 0 ? step.text().strip() : step.text().substring(from);
        return Line.bold(word(step.state()) + ": ").andMarked(text);
    }

    private static String word(Notice.StepState state) {
        return switch (state) {
            case STARTED -> "Begun";
            case ACTED -> "Answered";
            case DEFERRED -> "Put off";
            case UNKNOWN -> "Unknown";
            case NOT_DONE -> "Not done";
            case VERIFIED -> "Verified";
            case FAILED -> "Failed";
            case WAITING -> "Waiting";
        };
    }

    /// The notice's state stands out where its text begins with it.
    private static Line headed(String text, RunState state) {
        return Stream.of(state.word(), Headline.word(state), "withdrawn", "aborted")
                .map(word -> word + ":")
                .filter(text::startsWith)
                .findFirst()
                .map(heading -> Line.bold(Headline.capital(heading)).andMarked(text.substring(heading.length())))
                .orElseGet(() -> Line.of("").andMarked(text));
    }

    /// What is cut may be what somebody has to do, so all of it follows as a file.
    private static Sheet lines(List<Line> lines, Budget budget) {
        var kept = lines.stream()
                .limit(MOST_LINES)
                .map(line -> line.within(budget.line()))
                .toList();
        return new Sheet(kept, List.of(), false, kept.equals(lines) ? Optional.empty() : Optional.of(whole(lines)));
    }

    private static Document whole(List<Line> lines) {
        return new Document(
                "answer.txt",
                "The whole answer",
                String.join("\n", lines.stream().map(Line::plain).toList()) + "\n");
    }

    /// A multi-line answer keeps its columns. An answer too long for a message is also sent as a file.
    private static Sheet text(String heading, String text, Budget budget) {
        var lines = Arrays.stream(text.split("\n", -1)).map(Line::of).toList();
        if (lines.size() == 1 && lines.getFirst().length() < budget.line()) {
            var line = (heading.isEmpty() ? Line.of("") : Line.bold(heading + ": ")).andMarked(text);
            return lines(List.of(line.length() == 0 ? Line.of("(nothing)") : line), budget);
        }
        var head = heading.isEmpty() ? List.<Line>of() : List.of(Line.bold(heading + "."));
        return columns(head, lines, budget);
    }

    private static Sheet columns(List<Line> head, List<Line> lines, Budget budget) {
        var remaining = budget.message() - Line.characters(head) - 200;
        var kept = new ArrayList<Line>();
        for (var line : lines) {
            remaining -= line.length() + 1;
            if (remaining < 0 || line.length() > budget.line()) {
                break;
            }
            kept.add(line);
        }
        var missing = lines.size() - kept.size();
        if (missing == 0) {
            return new Sheet(head, kept, false, Optional.empty());
        }
        var document = whole(lines);
        var first = new ArrayList<>(head);
        first.add(Line.of("The first " + kept.size() + " of " + lines.size() + " lines; all of them are in the file ")
                .andCode(document.fileName())
                .and("."));
        return new Sheet(first, kept, false, Optional.of(document));
    }

    /// Numbered steps for a shell are one cure of many lines, and are set as code.
    private static boolean isProseWithCommands(Remedy remedy) {
        return !remedy.commands().isEmpty()
                && !remedy.cures().getFirst().words().contains("\n");
    }
}
