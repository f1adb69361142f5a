package dev.quorate.core.layout;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Escaped;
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
public record CardView(String title, Line status, List<Row> facts, List<Row> details, Optional<Line> missing) {
    /// Nobody reads more steps than these on a card.
    private static final int MOST_STEPS = 100;

    private static final int LONGEST_FACT = 900;
    private static final int SHORTEST_FACT = 20;
    private static final int LONGEST_STATUS = 150;

    private static final Pattern DOWN = Pattern.compile("(\\S+) is down: ");

    /// Reserved for `missing`.
    private static final int REST = 250;

    /// What a chat has room for, besides the title.
    ///
    /// - `all`: all lines together; `line`: each line; `length`: what a line takes there, with its markup
    public record Space(int all, int line, ToIntFunction<Line> length) {
        private int taken(List<Row> rows) {
            return rows.stream()
                    .mapToInt(row -> length.applyAsInt(row.line()) + 1)
                    .sum();
        }
    }

    /// A row below the facts, and the steps that it shows. A remark shows none.
    private record Detail(Row row, List<Step> steps) {}

    public CardView {
        facts = List.copyOf(facts);
        details = List.copyOf(details);
    }

    /// Returns the card for a terminal, which has room for everything.
    public static CardView whole(Card card) {
        var facts = new CardFacts(card);
        var rows =
                Stream.concat(facts.rows().stream(), facts.deciders().stream()).toList();
        var details = details(card, rows).stream().map(Detail::row).toList();
        return new CardView(title(card), facts.status(), rows, details, Optional.empty());
    }

    /// The facts are shortened until they take half of the space at most. A detail is shown in full or not at all.
    public static CardView of(Card card, Space space) {
        var about = new CardFacts(card);
        var status = about.status().within(LONGEST_STATUS);
        var facts = fitted(
                Stream.concat(about.rows().stream(), about.deciders().stream()).toList(), space);
        var remaining = space.all() - space.length().applyAsInt(status) - 1 - space.taken(facts);
        var all = details(card, facts);
        var shown = fitting(all, space, remaining) == all.size() ? all.size() : fitting(all, space, remaining - REST);
        return new CardView(
                title(card),
                status,
                facts,
                all.stream().limit(shown).map(Detail::row).toList(),
                shown == all.size() ? Optional.empty() : Optional.of(missing(card, all.subList(shown, all.size()))));
    }

    /// Returns what can be lost and the members now and after, for the form of a vote.
    public static List<Line> stakes(Card card) {
        return new CardFacts(card)
                .stakes().stream()
                        .map(row -> row.within(LONGEST_FACT / 2).line())
                        .toList();
    }

    /// Returns the same card for a plan that nobody is asked to approve.
    public CardView asPreview() {
        var rest =
                facts.stream().filter(row -> !row.label().equals(CardFacts.WHO)).toList();
        return new CardView(title, Line.of("This only shows the plan. Nothing runs."), rest, details, missing);
    }

    public boolean showsAll() {
        return missing.isEmpty();
    }

    /// Returns the status and the facts, for a chat without columns.
    public List<Line> top() {
        return Stream.concat(Stream.of(status), facts.stream().map(Row::line)).toList();
    }

    /// Returns the details, for a chat without columns. A card that is over may have none.
    public List<Line> bottom() {
        return Stream.concat(details.stream().map(Row::line), missing.stream()).toList();
    }

    /// Returns the card as plain text in columns.
    public String text() {
        return title + "   " + status.plain() + "\n" + columns(facts)
                + (details.isEmpty() ? "" : "\n\n" + columns(details))
                + missing.map(line -> "\n" + line.plain()).orElse("");
    }

    private static String columns(List<Row> rows) {
        var widest = rows.stream().mapToInt(CardView::width).max().orElse(0);
        return rows.stream()
                .map(row -> Escaped.forChat(row.label())
                        + " ".repeat(widest - width(row) + 2)
                        + row.joined("   ").marked())
                .collect(Collectors.joining("\n"));
    }

    private static int width(Row row) {
        return Symbols.plain(row.label()).length();
    }

    private static String title(Card card) {
        var title = card.plan().title();
        return Escaped.forChat(card.state() == RunState.WAITING ? Headline.capital(title) : Headline.of(card));
    }

    private static List<Row> fitted(List<Row> facts, Space space) {
        for (var most = LONGEST_FACT; ; most = most * 3 / 4) {
            var each = most;
            var cut = facts.stream().map(row -> row.within(each)).toList();
            if (space.taken(cut) <= space.all() / 2 || most <= SHORTEST_FACT) {
                return cut;
            }
        }
    }

    private static List<Detail> details(Card card, List<Row> facts) {
        if (card.state().over() && card.state() != RunState.FAILED) {
            return List.of();
        }
        var plan = card.plan();
        var remarks = plan.typedRemarks().all().stream()
                .filter(remark -> isUnchanged(card) && !isAmong(facts, remark))
                .toList();
        var details = new ArrayList<Detail>();
        remarks.stream().filter(Remark::isWarning).forEach(remark -> details.add(remark("Warning", remark.words())));
        var rows = new PhaseRows(card);
        Phase.of(plan)
                .forEach(phase ->
                        details.add(new Detail(rows.of(phase), plan.steps().subList(phase.first() - 1, phase.last()))));
        remarks.stream()
                .filter(remark -> !remark.isWarning() && !repeatsCause(facts, remark.text()))
                .forEach(remark -> details.add(remark("Note", withoutLoss(facts, remark.text()))));
        return details;
    }

    /// A runbook says that its member is down. The diagnosis at the top also says why.
    private static boolean repeatsCause(List<Row> facts, String remark) {
        var down = DOWN.matcher(remark);
        return down.lookingAt()
                && facts.stream()
                        .filter(row ->
                                row.label().equals(CardFacts.WHY) || row.label().equals(CardFacts.MILDER))
                        .map(row -> row.line().plain().split(": \"", 2)[0])
                        .anyMatch(cause -> cause.contains(" " + down.group(1) + " "));
    }

    /// Drops the first of several sentences, if the row of the loss has it already.
    private static String withoutLoss(List<Row> facts, String remark) {
        var parts = remark.split("(?<= lost\\.) ", 2);
        var isSaid = facts.stream()
                .anyMatch(row ->
                        row.label().equals(CardFacts.LOSS) && row.line().plain().contains(parts[0]));
        return isSaid && parts.length > 1 ? parts[1] : remark;
    }

    private static Detail remark(String label, String text) {
        return new Detail(new Row(label, Line.prose(text)), List.of());
    }

    /// Whether a fact shows this remark in full. One that was cut there is repeated below.
    private static boolean isAmong(List<Row> facts, Remark remark) {
        var words = Line.prose(remark.words()).plain();
        return Set.of(
                                Remark.Kind.DENIED,
                                Remark.Kind.MILDER,
                                Remark.Kind.CAUSE,
                                Remark.Kind.PROVEN,
                                Remark.Kind.DEPENDENTS,
                                Remark.Kind.READY)
                        .contains(remark.kind())
                && facts.stream().anyMatch(row -> row.line().plain().contains(words));
    }

    /// The remarks describe the cluster before the first change. Until then `resume` and `retry` count as approvals.
    private static boolean isUnchanged(Card card) {
        return card.plan().steps().stream().limit(card.verified()).allMatch(step -> step.risk() == Risk.READ_ONLY);
    }

    /// Returns how many of the leading details fit.
    private static int fitting(List<Detail> details, Space space, int remaining) {
        var left = remaining;
        var steps = 0;
        for (var at = 0; at < details.size(); at++) {
            var taken = space.length().applyAsInt(details.get(at).row().line());
            left -= taken + 1;
            steps += details.get(at).steps().size();
            if (left < 0 || taken > space.line() || steps > MOST_STEPS) {
                return at;
            }
        }
        return details.size();
    }

    private static Line missing(Card card, List<Detail> hidden) {
        var steps = hidden.stream().flatMap(detail -> detail.steps().stream()).toList();
        var notes = hidden.stream().filter(detail -> detail.steps().isEmpty()).count();
        var what = new ArrayList<String>();
        if (!steps.isEmpty()) {
            what.add(Amounts.count(steps.size(), "step") + " ("
                    + steps.stream().filter(Stakes::isFinal).count() + " without a way back)");
        }
        if (notes > 0) {
            what.add(Amounts.count(notes, "note"));
        }
        return Line.bold(String.join(" and ", what) + Amounts.plural(steps.size() + notes, " is", " are")
                        + " not shown here. ")
                .and("The whole plan is in ")
                .andCode(WholePlan.fileName(card))
                .and(
                        card.state() == RunState.WAITING
                                ? " in the thread of this card: read it before you approve."
                                : ".");
    }
}
