package dev.quorate.core.layout;

import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lays out each kind of notice for a thread. Host output is kept separate: a host's lines never share a message with
/// a state.
public final class NoticeLayout {
    /// So many lines always fit a message, whatever their length.
    private static final int MIN_LINES = 4;

    private static final int MAX_LINES = 20;

    /// The part of a message that is kept free for mentions and markup.
    private static final int RESERVED_CHARS = 400;

    private NoticeLayout() {}

    /// Lays out a notice. A card becomes a single line here, because each chat has its own card layout.
    public static MessageLayout of(Notice notice, MessageSizeLimits limits) {
        return switch (notice) {
            case Notice.CardShown(var card) -> MessageLayout.of(List.of(Line.bold(CardHeadline.of(card))));
            case Notice.PlanPreviewed preview ->
                MessageLayout.of(
                        List.of(Line.bold(CardHeadline.of(preview.card()))),
                        List.of(),
                        false,
                        Optional.of(FullPlanLayout.toAttachment(preview)));
            case Notice.Offered(var text, var commands) ->
                ReportLayout.of(
                        Report.of(text.lines().map(Report.Row::text).toList()).offering(commands), limits);
            case Notice.AlreadyAsked(var card) ->
                layOutText("Asked before", notice.text(), limits)
                        .withCommandButtons(List.of("brief " + card.digest().brief()));
            case Notice.Timed(var answer, var times) -> of(answer, limits).withTimes(times, limits.line());
            case Notice.Refused refused when refused.refusal().isHint() -> ReportLayout.of(refused, limits);
            case Notice.Refused refused when ShellWorkLayout.appliesTo(refused) -> ShellWorkLayout.of(refused, limits);
            case Notice.Refused refused
            when !refused.commands().isEmpty()
                    || isProseWithCommands(refused.refusal().remedy()) -> ReportLayout.of(refused, limits);
            // Commands to type must never be cut.
            case Notice.Refused(var refusal, _, _)
            when refusal.instead().contains("\n") -> layOutMultilineRefusal(refusal, limits);
            case Notice.Refused(var refusal, _, _) ->
                layOutLines(
                        List.of(
                                Line.bold("Not done: ").andWithBackticks(refusal.what()),
                                Line.of("").andWithBackticks(refusal.why()),
                                Line.of("").andWithBackticks(refusal.instead())),
                        limits);
            case Notice.VoteCast vote -> layOutLines(List.of(voteLine(vote)), limits);
            case Notice.RunChanged run -> layOutRun(run, limits);
            case Notice.StepChanged step -> layOutLines(List.of(stepLine(step)), limits);
            case Notice.HostLines output -> HostOutputLayout.excerpt(output, output.lines(), limits);
            case Notice.Abridged(var whole, _) -> of(whole, limits);
            case Notice.HostSpill spill -> of(spill.toHostLines(), limits);
            case Notice.HealthSeen seen -> layOutHealth(seen, limits);
            case Notice.Incident incident ->
                ReportLayout.inOneMessage(incident.report(), "Say `diagnose` for the rest.", limits)
                        .withMentions(incident.calls());
            // No chat shows a file to only one person of a room.
            case Notice.Reported(_, var report, var audience)
            when audience == Notice.Audience.CONFIDENTIAL && report.file().isEmpty() ->
                ReportLayout.inOneMessage(report, "The rest does not fit into a private message.", limits);
            case Notice.Reported reported -> ReportLayout.of(reported.report(), limits);
            case Notice.QuorumShown _, Notice.PlanAttached _ -> layOutText("", notice.text(), limits);
            case Notice.Answered(var text, _) -> layOutText("", text, limits);
            case Notice.Broken(_, var text) ->
                layOutLines(List.of(Line.bold("Error: ").andWithBackticks(text)), limits);
        };
    }

    /// Leads to the card instead of repeating its buttons. People decide where they can read the steps, and only the
    /// card loses its buttons when the plan is over.
    public static MessageLayout linkToCard(Notice.AlreadyAsked asked, String url, MessageSizeLimits limits) {
        var plan = asked.card().request().digest().brief();
        return of(asked, limits)
                .withCommandButtons(List.of())
                .withLink(new MessageLayout.Link("Go to plan " + plan, url));
    }

    private static MessageLayout layOutMultilineRefusal(Refusal refusal, MessageSizeLimits limits) {
        var head = Line.bold("Not done: ").andWithBackticks(refusal.what() + " " + refusal.why());
        var parts = refusal.instead().lines().flatMap(line -> Stream.of(line.split("`\\.?", 0)));
        return layOutColumns(
                List.of(head.truncate(limits.line() / 2)), parts.map(Line::of).toList(), limits);
    }

    private static MessageLayout layOutRun(Notice.RunChanged run, MessageSizeLimits limits) {
        var lines = run.text().lines().map(line -> withStateHeading(line, run.state()));
        var isStale = run.state() == RunState.EXPIRED || run.state() == RunState.VOID;
        return layOutLines(lines.toList(), limits)
                .withCommandButtons(isStale ? List.of("ask again " + run.plan()) : List.of());
    }

    /// Drops the prefix `health: ` that the core adds, because the heading already says it.
    private static MessageLayout layOutHealth(Notice.HealthSeen seen, MessageSizeLimits limits) {
        var text = seen.text().startsWith("health: ") ? seen.text().substring("health: ".length()) : seen.text();
        return layOutText(seen.healthy() ? "All members are healthy" : "The cluster is not healthy", text, limits);
    }

    private static Line voteLine(Notice.VoteCast vote) {
        var line = vote.counted()
                ? Line.bold("Vote counted: ")
                : Line.bold("Vote not counted, by ").andBold(vote.person()).andBold(": ");
        return line.andWithBackticks(vote.text());
    }

    /// Returns `Verified: step 3 of 14: ...`, where a word replaces the symbol that the core puts before the step. A
    /// line without a symbol is a whole sentence, and needs no word.
    private static Line stepLine(Notice.StepChanged step) {
        var symbol = step.state().symbol();
        return step.text().startsWith(symbol)
                ? Line.bold(stepStateLabel(step.state()) + ": ")
                        .andWithBackticks(step.text().substring(symbol.length()))
                : Line.of("").andWithBackticks(step.text());
    }

    private static String stepStateLabel(Notice.StepState state) {
        return switch (state) {
            case STARTED -> "Started";
            case ACTED -> "Answered";
            case DEFERRED -> "Delayed";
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
    private static MessageLayout layOutLines(List<Line> lines, MessageSizeLimits limits) {
        var kept = new ArrayList<Line>();
        lines.stream()
                .limit(MAX_LINES)
                .map(line -> line.truncate(limits.line()))
                .forEach(kept::add);
        while (kept.size() > MIN_LINES && Line.countCharacters(kept) > limits.message() - RESERVED_CHARS) {
            kept.removeLast();
        }
        var file = kept.equals(lines) ? Optional.<TextAttachment>empty() : Optional.of(asAttachment(lines));
        return MessageLayout.of(kept, List.of(), false, file);
    }

    private static TextAttachment asAttachment(List<Line> lines) {
        return new TextAttachment(
                "answer.txt",
                "The whole answer",
                String.join("\n", lines.stream().map(Line::toPlainText).toList()) + "\n");
    }

    /// A multi-line answer keeps its columns. An answer too long for a message is also sent as a file.
    private static MessageLayout layOutText(String heading, String text, MessageSizeLimits limits) {
        var lines = Arrays.stream(text.split("\n", -1)).map(Line::of).toList();
        if (lines.size() == 1 && lines.getFirst().length() < limits.line()) {
            var line = (heading.isEmpty() ? Line.of("") : Line.bold(heading + ": ")).andWithBackticks(text);
            return layOutLines(List.of(line.length() == 0 ? Line.of("(nothing)") : line), limits);
        }
        var head = heading.isEmpty() ? List.<Line>of() : List.of(Line.bold(heading + "."));
        return layOutColumns(head, lines, limits);
    }

    private static MessageLayout layOutColumns(List<Line> head, List<Line> lines, MessageSizeLimits limits) {
        var remaining = limits.message() - Line.countCharacters(head) - 200;
        var kept = new ArrayList<Line>();
        for (var line : lines) {
            remaining -= line.length() + 1;
            if (remaining < 0 || line.length() > limits.line()) {
                break;
            }
            kept.add(line);
        }
        var missing = lines.size() - kept.size();
        if (missing == 0) {
            return MessageLayout.of(head, kept, false, Optional.empty());
        }
        var textAttachment = asAttachment(lines);
        var first = new ArrayList<>(head);
        first.add(Line.of("The first " + kept.size() + " of " + lines.size() + " lines; all of them are in the file ")
                .andCode(textAttachment.fileName())
                .and("."));
        return MessageLayout.of(first, kept, false, Optional.of(textAttachment));
    }

    /// Numbered steps for a shell are one cure of many lines, and are set as code.
    private static boolean isProseWithCommands(Remedy remedy) {
        return !remedy.commands().isEmpty()
                && !remedy.cures().getFirst().words().contains("\n");
    }
}
