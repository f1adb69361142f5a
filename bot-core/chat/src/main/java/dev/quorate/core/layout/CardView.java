package dev.quorate.core.layout;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A card as every chat and the terminal show it, without markup.
///
/// A chat edits its card, and an edit never takes a fact away. So the plan is laid out once, as it is shown for
/// approval, whatever the state. The rest of the room goes to the votes, the status, the steps' outcomes and the rows
/// about the present, in that order. The thread has these too, so they may be shortened or left out.
///
/// - `facts`: what people decide from, with every warning; `details`: all steps in phases, and the other remarks
/// - `heading`: stands above the details once they hold the whole plan. The facts are then about the present
/// - `missing`: says which warnings, steps and notes did not fit. Then only a reader of the whole plan can approve
@Copyable
public record CardView(
        String title,
        Line status,
        List<CardRow> facts,
        Optional<Line> heading,
        List<CardRow> details,
        Optional<Line> missing)
        implements CardViewBuilder.With {
    /// Nobody reads more steps than these on a card.
    private static final int MAX_STEPS = 100;

    private static final int LONGEST_FACT = 900;
    private static final int SHORTEST_FACT = 20;
    private static final int LONGEST_STATUS = 150;

    /// A vote or a row about the present that is cut shorter than this says nothing.
    private static final int SHORTEST_LIVE_ROW = 60;

    /// Reserved for `missing`, the votes and the present, on a card that cannot show its whole plan anyway.
    private static final int PARTIAL_CARD_CHARS = 700;
    /// Reserved for the last line of a form.
    private static final int HIDDEN_WARNINGS_CHARS = 100;

    private static final String READ_FIRST = " Read it before you approve.";

    /// What a chat has room for, besides the title.
    ///
    /// - `all`: all lines together; `line`: each line; `length`: what a line takes there, with its markup
    public record SizeLimits(int all, int line, ToIntFunction<Line> length) {
        private int totalLength(List<CardRow> rows) {
            return rows.stream().mapToInt(row -> lengthOf(row.toLine())).sum();
        }

        /// Counts the line's end too.
        private int lengthOf(Line text) {
            return length.applyAsInt(text) + 1;
        }

        private boolean fit(List<CardRow> rows, int room) {
            return totalLength(rows) <= room && rows.stream().allMatch(row -> length.applyAsInt(row.toLine()) <= line);
        }
    }

    /// A row below the facts, and the numbers of the steps that it shows. A remark shows none.
    private record DetailRow(CardRow row, List<Integer> steps) {}

    /// What a card keeps in every state. `room` is what it leaves for the status and all other rows.
    private record Proposal(List<CardRow> facts, List<DetailRow> details, Optional<Line> missing, int room) {}

    public CardView {
        facts = CardRow.labelOnce(facts);
        details = CardRow.labelOnce(details);
    }

    /// Returns the whole card, with the members only by their addresses.
    public static CardView unabridged(Card card) {
        return unabridged(card, MemberNames.NONE);
    }

    /// Returns the card for a terminal, which has room for everything.
    public static CardView unabridged(Card card, MemberNames names) {
        var facts = new CardSummaryRows(card);
        var namer = names.forOneMessage();
        var title = namer.apply(title(card));
        var rows = facts.rows().stream().map(row -> row.withProse(namer)).toList();
        var details = buildDetails(card, rows).stream().map(DetailRow::row).toList();
        return new CardView(title, facts.statusLine(), rows, Optional.empty(), details, Optional.empty());
    }

    /// Returns the card for a chat.
    public static CardView of(Card card, SizeLimits limits) {
        var about = new CardSummaryRows(card);
        var namer = MemberNames.of(card.plan()).forOneMessage();
        var title = namer.apply(title(card));
        var posted = asPosted(card);
        var proposal = layOutProposal(posted, namer, limits);
        var votes = fitVotes(about.voteRows(), limits, proposal.room() - measureStatus(posted, limits));

        // The room of the first status is enough for the heading, the longer labels and the start of a later status.
        var heading = about.planHeading();
        var facts = proposal.facts().stream().map(about::relabel).toList();
        var room = proposal.room()
                - limits.totalLength(votes)
                - heading.map(limits::lengthOf).orElse(0)
                - (limits.totalLength(facts) - limits.totalLength(proposal.facts()));
        var status = fitStatus(about.statusLine(), limits, room);
        room -= limits.lengthOf(status);

        var present = new ArrayList<>(
                about.presentRows().stream().map(row -> row.withProse(namer)).toList());
        var details = proposal.details().stream().map(DetailRow::row).toList();
        var marked = markOutcomes(card, details);
        room += limits.totalLength(details);
        if (limits.fit(marked, room)) {
            details = marked;
        } else {
            new PhaseRows(card).summarizeOutcomes().ifPresent(present::addFirst);
        }
        var shown = fitLiveRows(present, limits, room - limits.totalLength(details));
        return card.state() == RunState.WAITING
                ? new CardView(
                        title,
                        status,
                        join(facts, join(votes, shown)),
                        heading,
                        details,
                        proposal.missing().map(line -> line.and(READ_FIRST)))
                : new CardView(title, status, join(shown, votes), heading, join(facts, details), proposal.missing());
    }

    /// Returns the card as it was before the first vote.
    private static Card asPosted(Card card) {
        return new Card(
                card.run(),
                card.request(),
                RunState.WAITING,
                Mark.forward(1),
                0,
                List.of(),
                "",
                card.request().posted(),
                card.evidenceAge(),
                card.via(),
                Card.Now.UNKNOWN);
    }

    /// The facts other than warnings are shortened until they take half of the space at most. The rest of the space
    /// goes to the warnings first. A warning or a detail is shown in full or not at all.
    private static Proposal layOutProposal(Card posted, UnaryOperator<String> namer, SizeLimits limits) {
        var rows = new CardSummaryRows(posted).proposalRows();
        var facts = shortenFacts(rows.stream().map(row -> row.withProse(namer)).toList(), limits);
        var details = buildDetails(posted, facts);
        var missing = Optional.<Line>empty();
        var room = limits.all() - measureStatus(posted, limits);
        if (dropExcessWarnings(facts, limits, room).size() < facts.size()
                || countFitting(details, limits, room - limits.totalLength(facts)) < details.size()) {
            var kept = dropExcessWarnings(facts, limits, room - PARTIAL_CARD_CHARS);
            var shown = countFitting(details, limits, room - PARTIAL_CARD_CHARS - limits.totalLength(kept));
            missing = Optional.of(
                    describeHiddenRows(posted, facts.size() - kept.size(), details.subList(shown, details.size())));
            facts = kept;
            details = details.subList(0, shown);
        }
        var taken = limits.totalLength(
                        join(facts, details.stream().map(DetailRow::row).toList()))
                + missing.map(line -> limits.lengthOf(line.and(READ_FIRST))).orElse(0);
        return new Proposal(facts, details, missing, limits.all() - taken);
    }

    private static int measureStatus(Card posted, SizeLimits limits) {
        return limits.lengthOf(new CardSummaryRows(posted).statusLine().truncate(LONGEST_STATUS));
    }

    private static Line fitStatus(Line status, SizeLimits limits, int room) {
        var most = LONGEST_STATUS;
        while (most > CardRow.CUT_MARK_LENGTH && limits.lengthOf(status.truncate(most)) > room) {
            most--;
        }
        return status.truncate(most);
    }

    /// A vote gets half of the room that the earlier ones have left, so a later vote never changes how it reads.
    private static List<CardRow> fitVotes(List<CardRow> votes, SizeLimits limits, int room) {
        var shown = new ArrayList<CardRow>();
        for (var vote : votes) {
            var left = room - limits.totalLength(shown);
            shown.addAll(fitLiveRows(List.of(vote), limits, Math.min(left, Math.max(left / 2, 2 * SHORTEST_LIVE_ROW))));
        }
        return shown;
    }

    /// Shortens the rows, and leaves out those for which there is no room even then.
    private static List<CardRow> fitLiveRows(List<CardRow> rows, SizeLimits limits, int room) {
        var shown = new ArrayList<CardRow>();
        for (var row : shortenToFit(rows, limits, room, SHORTEST_LIVE_ROW)) {
            if (limits.fit(List.of(row), room - limits.totalLength(shown))) {
                shown.add(row);
            }
        }
        return shown;
    }

    /// Returns the details with what became of each step. They begin with the phases.
    private static List<CardRow> markOutcomes(Card card, List<CardRow> details) {
        var phases = buildPhases(card);
        return IntStream.range(0, details.size())
                .mapToObj(at -> at < phases.size() ? phases.get(at).row() : details.get(at))
                .toList();
    }

    private static List<CardRow> join(List<CardRow> first, List<CardRow> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /// Returns what can be lost, the warnings, and the members now and after, for the form of a vote. The last line
    /// counts the warnings that do not fit.
    public static List<Line> riskLines(Card card, SizeLimits limits) {
        var rows = shortenFacts(new CardSummaryRows(card).lossAndRiskRows(), limits);
        var kept = dropExcessWarnings(rows, limits, limits.all() - HIDDEN_WARNINGS_CHARS);
        var lines = new ArrayList<>(
                CardRow.labelOnce(kept).stream().map(CardRow::toLine).toList());
        var hidden = rows.size() - kept.size();
        if (hidden > 0) {
            lines.add(Line.bold(Amounts.count(hidden, "warning") + Amounts.plural(hidden, " is", " are")
                    + " not shown in this form. Read the whole plan before you decide."));
        }
        return lines;
    }

    /// Returns the rows without the warnings for which `room` has no space. Earlier warnings get theirs first.
    private static List<CardRow> dropExcessWarnings(List<CardRow> rows, SizeLimits limits, int room) {
        var left = room - limits.totalLength(withoutWarnings(rows));
        var kept = new ArrayList<CardRow>();
        for (var row : rows) {
            var taken = limits.length().applyAsInt(row.toLine());
            if (!row.isWarning()) {
                kept.add(row);
            } else if (taken < left && taken <= limits.line()) {
                kept.add(row);
                left -= taken + 1;
            }
        }
        return kept;
    }

    private static List<CardRow> withoutWarnings(List<CardRow> rows) {
        return rows.stream().filter(row -> !row.isWarning()).toList();
    }

    /// Returns the same card for a plan that nobody is asked to approve.
    public CardView asPreview() {
        return withStatus(Line.of("This only shows the plan. Nothing runs."));
    }

    public boolean showsAll() {
        return missing.isEmpty();
    }

    /// Returns the status and the facts, for a chat without columns.
    public List<Line> summaryLines() {
        return Stream.concat(Stream.of(status), facts.stream().map(CardRow::toLine))
                .toList();
    }

    /// Returns the details, for a chat without columns.
    public List<Line> detailLines() {
        return Stream.of(heading.stream(), details.stream().map(CardRow::toLine), missing.stream())
                .flatMap(lines -> lines)
                .toList();
    }

    /// Returns the card as plain text in columns.
    public String toPlainText() {
        return title + "   " + status.toPlainText() + "\n" + formatColumns(facts)
                + (details.isEmpty()
                        ? ""
                        : "\n\n"
                                + heading.map(line -> line.toPlainText() + "\n").orElse("") + formatColumns(details))
                + missing.map(line -> "\n" + line.toPlainText()).orElse("");
    }

    private static String formatColumns(List<CardRow> rows) {
        var widest = rows.stream().mapToInt(CardView::labelWidth).max().orElse(0);
        return rows.stream()
                .map(row -> TextEscaper.escapeForChat(row.label())
                        + " ".repeat(widest - labelWidth(row) + 2)
                        + row.joinParts("   ").toBacktickText())
                .collect(Collectors.joining("\n"));
    }

    private static int labelWidth(CardRow row) {
        return CardSymbols.toAscii(row.label()).length();
    }

    private static String title(Card card) {
        var title = card.plan().title();
        return TextEscaper.escapeForChat(
                card.state() == RunState.WAITING ? CardHeadline.capitalize(title) : CardHeadline.of(card));
    }

    private static List<CardRow> shortenFacts(List<CardRow> facts, SizeLimits limits) {
        return shortenToFit(facts, limits, limits.all() / 2, SHORTEST_FACT);
    }

    private static List<CardRow> shortenToFit(List<CardRow> rows, SizeLimits limits, int room, int shortest) {
        for (var most = LONGEST_FACT; ; most = most * 3 / 4) {
            var each = most;
            var cut = rows.stream().map(row -> row.truncate(each)).toList();
            if (limits.totalLength(withoutWarnings(cut)) <= room || most <= shortest) {
                return cut;
            }
        }
    }

    private static List<DetailRow> buildDetails(Card card, List<CardRow> facts) {
        if (card.state().isOver() && card.state() != RunState.FAILED) {
            return List.of();
        }
        var details = new ArrayList<>(buildPhases(card));
        var names = PodNames.of(card.plan());
        var summary = new CardSummaryRows(card);
        if (summary.isBeforeFirstChange()) {
            summary.notesBelow(facts).stream()
                    .map(note -> CardRow.of("Note", note).withPodNames(names))
                    .forEach(note -> details.add(new DetailRow(note, List.of())));
        }
        return details;
    }

    private static List<DetailRow> buildPhases(Card card) {
        var rows = new PhaseRows(card);
        var names = PodNames.of(card.plan());
        return PlanPhase.of(card.plan()).stream()
                .map(phase -> new DetailRow(
                        rows.rowOf(phase).withPodNames(names),
                        IntStream.rangeClosed(phase.first(), phase.last())
                                .boxed()
                                .toList()))
                .toList();
    }

    /// Returns how many of the leading details fit.
    private static int countFitting(List<DetailRow> details, SizeLimits limits, int remaining) {
        var left = remaining;
        var steps = 0;
        for (var at = 0; at < details.size(); at++) {
            var taken = limits.length().applyAsInt(details.get(at).row().toLine());
            left -= taken + 1;
            steps += details.get(at).steps().size();
            if (left < 0 || taken > limits.line() || steps > MAX_STEPS) {
                return at;
            }
        }
        return details.size();
    }

    private static Line describeHiddenRows(Card card, int warnings, List<DetailRow> hidden) {
        var steps = hidden.stream().flatMap(detail -> detail.steps().stream()).toList();
        var notes = hidden.stream().filter(detail -> detail.steps().isEmpty()).count();
        var what = new ArrayList<String>();
        if (warnings > 0) {
            what.add(Amounts.count(warnings, "warning"));
        }
        if (!steps.isEmpty()) {
            var irreversible =
                    steps.stream().filter(card.plan()::isIrreversible).count();
            what.add(Amounts.count(steps.size(), "step")
                    + (irreversible == 0 ? "" : " (" + irreversible + " without a way back)"));
        }
        if (notes > 0) {
            what.add(Amounts.count(notes, "note"));
        }
        return Line.bold(Amounts.list(what) + Amounts.plural(warnings + steps.size() + notes, " is", " are")
                        + " not shown here. ")
                .and("The whole plan follows in the thread of this card.");
    }
}
