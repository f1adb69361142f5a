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
    public static MessageLayout of(Notice notice, MessageSizeLimits sizeLimits) {
        return switch (notice) {
            case Notice.CardShown(var card) -> MessageLayout.of(List.of(Line.bold(CardHeadline.of(card))));
            case Notice.PlanPreviewed(var card) ->
                new MessageLayout(
                        List.of(Line.bold(CardHeadline.of(card))),
                        List.of(),
                        false,
                        Optional.of(FullPlanLayout.toAttachment(card)));
            case Notice.Offered(var text, var commands) ->
                layOutText("", text, sizeLimits).withButtons(commands);
            case Notice.AlreadyAsked(var card) ->
                layOutText("Asked before", notice.text(), sizeLimits)
                        .withButtons(List.of("brief " + card.plan().digest().brief()));
            case Notice.Timed(var answer, var times) -> of(answer, sizeLimits).withTimes(times, sizeLimits.line());
            case Notice.Refused refused
            when !refused.commands().isEmpty()
                    || isProseWithCommands(refused.refusal().remedy()) -> ReportLayout.of(refused, sizeLimits);
            // Commands to type must never be cut.
            case Notice.Refused(var refusal, _, _)
            when refusal.instead().contains("\n") ->
                layOutColumns(
                        List.of(Line.bold("Not done: ")
                                .andWithBackticks(refusal.what() + " " + refusal.why())
                                .truncate(sizeLimits.line() / 2)),
                        refusal.instead()
                                .lines()
                                .flatMap(line -> Stream.of(line.split("`\\.?", 0)))
                                .map(Line::of)
                                .toList(),
                        sizeLimits);
            case Notice.Refused(var refusal, _, _) ->
                layOutLines(
                        List.of(
                                Line.bold("Not done: ").andWithBackticks(refusal.what()),
                                Line.of("").andWithBackticks(refusal.why()),
                                Line.of("").andWithBackticks(refusal.instead())),
                        sizeLimits);
            case Notice.VoteCast vote -> layOutLines(List.of(voteLine(vote)), sizeLimits);
            case Notice.RunChanged run ->
                layOutLines(
                                run.text()
                                        .lines()
                                        .map(line -> withStateHeading(line, run.state()))
                                        .toList(),
                                sizeLimits)
                        .withButtons(
                                run.state() == RunState.EXPIRED || run.state() == RunState.VOID
                                        ? List.of("ask again " + run.plan())
                                        : List.of());
            case Notice.StepChanged step -> layOutLines(List.of(stepLine(step)), sizeLimits);
            case Notice.HostLines output -> HostOutputLayout.excerpt(output, output.lines(), sizeLimits);
            case Notice.Abridged(var whole, _) -> of(whole, sizeLimits);
            case Notice.HostSpill spill -> of(spill.toHostLines(), sizeLimits);
            case Notice.HealthSeen seen -> layOutHealth(seen, sizeLimits);
            case Notice.Incident incident ->
                ReportLayout.inOneMessage(incident.report(), sizeLimits).withMentions(incident.calls());
            case Notice.Reported reported -> ReportLayout.of(reported.report(), sizeLimits);
            case Notice.Answered(var text, _) -> layOutText("", text, sizeLimits);
            case Notice.Broken(_, var text) ->
                layOutLines(List.of(Line.bold("Error: ").andWithBackticks(text)), sizeLimits);
        };
    }

    /// Leads to the card instead of repeating its buttons. People decide where they can read the steps, and only the
    /// card loses its buttons when the plan is over.
    public static MessageLayout linkToCard(Notice.AlreadyAsked asked, String url, MessageSizeLimits sizeLimits) {
        var plan = asked.card().request().plan().digest().brief();
        return of(asked, sizeLimits).withButtons(List.of()).withLink(new MessageLayout.Link("Go to plan " + plan, url));
    }

    /// Drops the prefix `health: ` that the core adds, because the heading already says it.
    private static MessageLayout layOutHealth(Notice.HealthSeen seen, MessageSizeLimits sizeLimits) {
        var text = seen.text().startsWith("health: ") ? seen.text().substring("health: ".length()) : seen.text();
        return layOutText(seen.healthy() ? "All voters are healthy" : "Health is not good", text, sizeLimits);
    }

    private static Line voteLine(Notice.VoteCast vote) {
        var line = vote.counted()
                ? Line.bold("Vote counted: ")
                : Line.bold("Vote not counted, by ").andBold(vote.person()).andBold(": ");
        return line.andWithBackticks(vote.text());
    }

    /// Returns `Verified: step 3 of 14: ...`. A word replaces the symbol that the core puts before the step.
    private static Line stepLine(Notice.StepChanged step) {
        var from = step.text().indexOf(step.mark().toString());
        var text = from < 0 ? step.text().strip() : step.text().substring(from);
        return Line.bold(stepStateLabel(step.state()) + ": ").andWithBackticks(text);
    }

    private static String stepStateLabel(Notice.StepState state) {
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
    private static Line withStateHeading(String text, RunState state) {
        return Stream.of(state.label(), CardHeadline.stateLabel(state), "withdrawn", "aborted")
                .map(word -> word + ":")
                .filter(text::startsWith)
                .findFirst()
                .map(heading ->
                        Line.bold(CardHeadline.capitalize(heading)).andWithBackticks(text.substring(heading.length())))
                .orElseGet(() -> Line.of("").andWithBackticks(text));
    }

    /// What is cut may be what somebody has to do, so all of it follows as a file.
    private static MessageLayout layOutLines(List<Line> lines, MessageSizeLimits sizeLimits) {
        var kept = lines.stream()
                .limit(MOST_LINES)
                .map(line -> line.truncate(sizeLimits.line()))
                .toList();
        return new MessageLayout(
                kept, List.of(), false, kept.equals(lines) ? Optional.empty() : Optional.of(asAttachment(lines)));
    }

    private static TextAttachment asAttachment(List<Line> lines) {
        return new TextAttachment(
                "answer.txt",
                "The whole answer",
                String.join("\n", lines.stream().map(Line::toPlainText).toList()) + "\n");
    }

    /// A multi-line answer keeps its columns. An answer too long for a message is also sent as a file.
    private static MessageLayout layOutText(String heading, String text, MessageSizeLimits sizeLimits) {
        var lines = Arrays.stream(text.split("\n", -1)).map(Line::of).toList();
        if (lines.size() == 1 && lines.getFirst().length() < sizeLimits.line()) {
            var line = (heading.isEmpty() ? Line.of("") : Line.bold(heading + ": ")).andWithBackticks(text);
            return layOutLines(List.of(line.length() == 0 ? Line.of("(nothing)") : line), sizeLimits);
        }
        var head = heading.isEmpty() ? List.<Line>of() : List.of(Line.bold(heading + "."));
        return layOutColumns(head, lines, sizeLimits);
    }

    private static MessageLayout layOutColumns(List<Line> head, List<Line> lines, MessageSizeLimits sizeLimits) {
        var remaining = sizeLimits.message() - Line.countCharacters(head) - 200;
        var kept = new ArrayList<Line>();
        for (var line : lines) {
            remaining -= line.length() + 1;
            if (remaining < 0 || line.length() > sizeLimits.line()) {
                break;
            }
            kept.add(line);
        }
        var missing = lines.size() - kept.size();
        if (missing == 0) {
            return new MessageLayout(head, kept, false, Optional.empty());
        }
        var textAttachment = asAttachment(lines);
        var first = new ArrayList<>(head);
        first.add(Line.of("The first " + kept.size() + " of " + lines.size() + " lines; all of them are in the file ")
                .andCode(textAttachment.fileName())
                .and("."));
        return new MessageLayout(first, kept, false, Optional.of(textAttachment));
    }

    /// Numbered steps for a shell are one cure of many lines, and are set as code.
    private static boolean isProseWithCommands(Remedy remedy) {
        return !remedy.commands().isEmpty()
                && !remedy.cures().getFirst().words().contains("\n");
    }
}
