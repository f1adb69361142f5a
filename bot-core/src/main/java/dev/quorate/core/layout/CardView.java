package dev.quorate.core.layout;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A card as every chat and the terminal show it, without markup.
///
/// - `facts`: what people decide from; `details`: the warnings, all steps in phases, and the other remarks
/// - `missing`: says which steps and remarks did not fit. Such a plan can be approved only after reading its file.
public record CardView(String title, Line status, List<CardRow> facts, List<CardRow> details, Optional<Line> missing) {
    /// Nobody reads more steps than these on a card.
    private static final int MAX_STEPS = 100;

    private static final int LONGEST_FACT = 900;
    private static final int SHORTEST_FACT = 20;
    private static final int LONGEST_STATUS = 150;

    private static final Pattern MEMBER_DOWN_REMARK = Pattern.compile("(\\S+) is down: ");

    private static final Set<Remark.Kind> KINDS_IN_FACTS = Set.of(
            Remark.Kind.DENIED,
            Remark.Kind.MILDER,
            Remark.Kind.CAUSE,
            Remark.Kind.PROVEN,
            Remark.Kind.DEPENDENTS,
            Remark.Kind.READY);

    /// Reserved for `missing`.
    private static final int HIDDEN_NOTE_CHARS = 250;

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

    /// A row below the facts, and the steps that it shows. A remark shows none.
    private record DetailRow(CardRow row, List<Step> steps) {}

    public CardView {
        facts = List.copyOf(facts);
        details = List.copyOf(details);
    }

    /// Returns the card for a terminal, which has room for everything.
    public static CardView unabridged(Card card) {
        var facts = new CardSummaryRows(card);
        var rows = Stream.concat(facts.rows().stream(), facts.whoMayDecideRow().stream())
                .toList();
        var details = buildDetails(card, rows).stream().map(DetailRow::row).toList();
        return new CardView(title(card), facts.statusLine(), rows, details, Optional.empty());
    }

    /// The facts are shortened until they take half of the space at most. A detail is shown in full or not at all.
    public static CardView of(Card card, SizeLimits limits) {
        var about = new CardSummaryRows(card);
        var status = about.statusLine().truncate(LONGEST_STATUS);
        var facts = shortenToFit(
                Stream.concat(about.rows().stream(), about.whoMayDecideRow().stream())
                        .toList(),
                limits);
        var remaining = limits.all() - limits.length().applyAsInt(status) - 1 - limits.totalLength(facts);
        var all = buildDetails(card, facts);
        var shown = countFitting(all, limits, remaining) == all.size()
                ? all.size()
                : countFitting(all, limits, remaining - HIDDEN_NOTE_CHARS);
        return new CardView(
                title(card),
                status,
                facts,
                all.stream().limit(shown).map(DetailRow::row).toList(),
                shown == all.size()
                        ? Optional.empty()
                        : Optional.of(describeHiddenRows(card, all.subList(shown, all.size()))));
    }

    /// Returns what can be lost and the members now and after, for the form of a vote.
    public static List<Line> riskLines(Card card) {
        return new CardSummaryRows(card)
                .lossAndRiskRows().stream()
                        .map(row -> row.truncate(LONGEST_FACT / 2).toLine())
                        .toList();
    }

    /// Returns the same card for a plan that nobody is asked to approve.
    public CardView asPreview() {
        var rest = facts.stream()
                .filter(row -> !row.label().equals(CardSummaryRows.WHO_LABEL))
                .toList();
        return new CardView(title, Line.of("This only shows the plan. Nothing runs."), rest, details, missing);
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
            if (limits.totalLength(cut) <= limits.all() / 2 || most <= SHORTEST_FACT) {
                return cut;
            }
        }
    }

    private static List<DetailRow> buildDetails(Card card, List<CardRow> facts) {
        if (card.state().isOver() && card.state() != RunState.FAILED) {
            return List.of();
        }
        var plan = card.plan();
        var remarks = plan.typedRemarks().all().stream()
                .filter(remark -> isBeforeFirstChange(card) && !isShownInFacts(facts, remark))
                .toList();
        var details = new ArrayList<DetailRow>();
        remarks.stream().filter(Remark::isWarning).forEach(remark -> details.add(remarkRow("Warning", remark.words())));
        var rows = new PhaseRows(card);
        PlanPhase.of(plan)
                .forEach(phase -> details.add(
                        new DetailRow(rows.rowOf(phase), plan.steps().subList(phase.first() - 1, phase.last()))));
        remarks.stream()
                .filter(remark -> !remark.isWarning() && !repeatsCause(facts, remark.text()))
                .forEach(remark -> details.add(remarkRow("Note", dropRepeatedLoss(facts, remark.text()))));
        return details;
    }

    /// A runbook says that its member is down. The diagnosis at the top also says why.
    private static boolean repeatsCause(List<CardRow> facts, String remark) {
        var down = MEMBER_DOWN_REMARK.matcher(remark);
        return down.lookingAt()
                && facts.stream()
                        .filter(row -> row.label().equals(CardSummaryRows.WHY_LABEL)
                                || row.label().equals(CardSummaryRows.MILDER_CURE_LABEL))
                        .map(row -> row.toLine().toPlainText().split(": \"", 2)[0])
                        .anyMatch(cause -> cause.contains(" " + down.group(1) + " "));
    }

    /// Drops the first of several sentences, if the row of the loss has it already.
    private static String dropRepeatedLoss(List<CardRow> facts, String remark) {
        var parts = remark.split("(?<= lost\\.) ", 2);
        var isSaid = facts.stream()
                .anyMatch(row -> row.label().equals(CardSummaryRows.DATA_LOSS_LABEL)
                        && row.toLine().toPlainText().contains(parts[0]));
        return isSaid && parts.length > 1 ? parts[1] : remark;
    }

    private static DetailRow remarkRow(String label, String text) {
        return new DetailRow(new CardRow(label, Line.fromProse(text)), List.of());
    }

    /// Whether a fact shows this remark in full. One that was cut there is repeated below.
    private static boolean isShownInFacts(List<CardRow> facts, Remark remark) {
        var words = Line.fromProse(remark.words()).toPlainText();
        return KINDS_IN_FACTS.contains(remark.kind())
                && facts.stream().anyMatch(row -> row.toLine().toPlainText().contains(words));
    }

    /// The remarks describe the cluster before the first change. Until then `resume` and `retry` count as approvals.
    private static boolean isBeforeFirstChange(Card card) {
        return card.plan().steps().stream().limit(card.verified()).allMatch(step -> step.risk() == Risk.READ_ONLY);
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

    private static Line describeHiddenRows(Card card, List<DetailRow> hidden) {
        var steps = hidden.stream().flatMap(detail -> detail.steps().stream()).toList();
        var notes = hidden.stream().filter(detail -> detail.steps().isEmpty()).count();
        var what = new ArrayList<String>();
        if (!steps.isEmpty()) {
            what.add(Amounts.count(steps.size(), "step") + " ("
                    + steps.stream().filter(PlanRiskText::isIrreversible).count() + " without a way back)");
        }
        if (notes > 0) {
            what.add(Amounts.count(notes, "note"));
        }
        var isWaiting = card.state() == RunState.WAITING;
        return Line.bold(String.join(" and ", what) + Amounts.plural(steps.size() + notes, " is", " are")
                        + " not shown here. ")
                .and("The whole plan is in ")
                .andCode(FullPlanLayout.fileName(card))
                .and(isWaiting ? " in the thread of this card: read it before you approve." : ".");
    }
}
