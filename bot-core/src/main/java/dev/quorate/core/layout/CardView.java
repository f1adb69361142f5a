package dev.quorate.core.layout;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A card as every chat and the terminal show it, without markup.
///
/// - `facts`: what people decide from, with every warning; `details`: all steps in phases, and the other remarks
/// - `missing`: says which warnings, steps and notes did not fit. Then only a reader of the plan's file can approve
public record CardView(String title, Line status, List<CardRow> facts, List<CardRow> details, Optional<Line> missing) {
    /// Nobody reads more steps than these on a card.
    private static final int MAX_STEPS = 100;

    private static final int LONGEST_FACT = 900;
    private static final int SHORTEST_FACT = 20;
    private static final int LONGEST_STATUS = 150;

    /// Reserved for `missing`.
    private static final int HIDDEN_NOTE_CHARS = 250;
    /// Reserved for the last line of a form.
    private static final int HIDDEN_WARNINGS_CHARS = 100;

    /// What a chat has room for, besides the title.
    ///
    /// - `all`: all lines together; `line`: each line; `length`: what a line takes there, with its markup
    public record SizeLimits(int all, int line, ToIntFunction<Line> length) {
        private int totalLength(List<CardRow> rows) {
            return rows.stream()
                    .mapToInt(row -> length.applyAsInt(row.toLine()) + 1)
                    .sum();
        }
    }

    /// A row below the facts, and the numbers of the steps that it shows. A remark shows none.
    private record DetailRow(CardRow row, List<Integer> steps) {}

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
        return new CardView(title, facts.statusLine(), rows, details, Optional.empty());
    }

    /// The facts other than warnings are shortened until they take half of the space at most. The rest of the space
    /// goes to the warnings first. A warning or a detail is shown in full or not at all.
    public static CardView of(Card card, SizeLimits limits) {
        var about = new CardSummaryRows(card);
        var status = about.statusLine().truncate(LONGEST_STATUS);
        var namer = MemberNames.of(card.plan()).forOneMessage();
        var title = namer.apply(title(card));
        var facts = shortenToFit(
                about.rows().stream().map(row -> row.withProse(namer)).toList(), limits);
        var room = limits.all() - limits.length().applyAsInt(status) - 1;
        var all = buildDetails(card, facts);
        if (dropExcessWarnings(facts, limits, room).size() == facts.size()
                && countFitting(all, limits, room - limits.totalLength(facts)) == all.size()) {
            return new CardView(
                    title, status, facts, all.stream().map(DetailRow::row).toList(), Optional.empty());
        }
        var kept = dropExcessWarnings(facts, limits, room - HIDDEN_NOTE_CHARS);
        var shown = countFitting(all, limits, room - HIDDEN_NOTE_CHARS - limits.totalLength(kept));
        return new CardView(
                title,
                status,
                kept,
                all.stream().limit(shown).map(DetailRow::row).toList(),
                Optional.of(describeHiddenRows(card, facts.size() - kept.size(), all.subList(shown, all.size()))));
    }

    /// Returns what can be lost, the warnings, and the members now and after, for the form of a vote. The last line
    /// counts the warnings that do not fit.
    public static List<Line> riskLines(Card card, SizeLimits limits) {
        var rows = shortenToFit(new CardSummaryRows(card).lossAndRiskRows(), limits);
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
        return new CardView(title, Line.of("This only shows the plan. Nothing runs."), facts, details, missing);
    }

    public boolean showsAll() {
        return missing.isEmpty();
    }

    /// Returns the status and the facts, for a chat without columns.
    public List<Line> summaryLines() {
        return Stream.concat(Stream.of(status), facts.stream().map(CardRow::toLine))
                .toList();
    }

    /// Returns the details, for a chat without columns. A card that is over may have none.
    public List<Line> detailLines() {
        return Stream.concat(details.stream().map(CardRow::toLine), missing.stream())
                .toList();
    }

    /// Returns the card as plain text in columns.
    public String toPlainText() {
        return title + "   " + status.toPlainText() + "\n" + formatColumns(facts)
                + (details.isEmpty() ? "" : "\n\n" + formatColumns(details))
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

    private static List<CardRow> shortenToFit(List<CardRow> facts, SizeLimits limits) {
        for (var most = LONGEST_FACT; ; most = most * 3 / 4) {
            var each = most;
            var cut = facts.stream().map(row -> row.truncate(each)).toList();
            if (limits.totalLength(withoutWarnings(cut)) <= limits.all() / 2 || most <= SHORTEST_FACT) {
                return cut;
            }
        }
    }

    private static List<DetailRow> buildDetails(Card card, List<CardRow> facts) {
        if (card.state().isOver() && card.state() != RunState.FAILED) {
            return List.of();
        }
        var plan = card.plan();
        var details = new ArrayList<DetailRow>();
        var rows = new PhaseRows(card);
        var names = PodNames.of(plan);
        for (var phase : PlanPhase.of(plan)) {
            var steps =
                    IntStream.rangeClosed(phase.first(), phase.last()).boxed().toList();
            details.add(new DetailRow(rows.rowOf(phase).withPodNames(names), steps));
        }
        var summary = new CardSummaryRows(card);
        if (summary.isBeforeFirstChange()) {
            summary.notesBelow(facts).stream()
                    .map(note -> new CardRow("Note", note).withPodNames(names))
                    .forEach(note -> details.add(new DetailRow(note, List.of())));
        }
        return details;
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
        var isWaiting = card.state() == RunState.WAITING;
        return Line.bold(Amounts.list(what) + Amounts.plural(warnings + steps.size() + notes, " is", " are")
                        + " not shown here. ")
                .and("The whole plan is in ")
                .andCode(FullPlanLayout.fileName(card))
                .and(isWaiting ? " in the thread of this card: read it before you approve." : ".");
    }
}
