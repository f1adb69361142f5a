package dev.quorate.core.layout;

import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Remark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A labeled line of a card. A phase has one part for each step; every other row has one part.
///
/// - `isWarning`: the row quotes a warning of the plan. It is never shortened: it is shown, or counted as not shown
/// - `quotes`: the other remarks that the row shows in full, each with the position at which it ends
public record CardRow(String label, List<Line> parts, boolean isWarning, Map<Remark, Integer> quotes) {
    /// What a shortened line ends with takes at most this many characters.
    private static final int CUT_MARK_LENGTH = 6;

    public CardRow {
        parts = List.copyOf(parts);
        quotes = Map.copyOf(quotes);
    }

    CardRow(String label, List<Line> parts) {
        this(label, parts, false, Map.of());
    }

    static CardRow ofWarning(String label, String words) {
        return new CardRow(label, List.of(Line.fromProse(words)), true, Map.of());
    }

    CardRow(String label, Line text) {
        this(label, List.of(text));
    }

    /// Returns the row for a chat without columns.
    public Line toLine() {
        return Line.bold(label + ":").and(" ").and(joinParts(CardSymbols.SEPARATOR));
    }

    Line joinParts(String between) {
        return parts.stream()
                .reduce((left, right) -> left.and(between).and(right))
                .orElseThrow();
    }

    /// Returns this row, marked as showing these remarks. They count as shown only while the row is whole.
    CardRow quoting(List<Remark> remarks) {
        return quoting(remarks, joinParts(CardSymbols.SEPARATOR).length());
    }

    /// The same for remarks that end at this position.
    CardRow quoting(List<Remark> remarks, int end) {
        return new CardRow(
                label,
                parts,
                isWarning,
                remarks.stream().distinct().collect(Collectors.toMap(remark -> remark, _ -> end)));
    }

    CardRow withPodNames(PodNames names) {
        var shortened = parts.stream().map(part -> part.withPodNames(names)).toList();
        return new CardRow(names.shorten(label), shortened, isWarning, quotes);
    }

    /// Rewrites the text outside of code. The quotes move by all that it adds, so that a cut one never counts as whole.
    CardRow withProse(UnaryOperator<String> rewrite) {
        var rewritten = parts.stream().map(part -> part.withProse(rewrite)).toList();
        var added = Line.countCharacters(rewritten) - Line.countCharacters(parts);
        var moved = new HashMap<>(quotes);
        moved.replaceAll((_, end) -> end + added);
        return new CardRow(label, rewritten, isWarning, moved);
    }

    CardRow truncate(int most) {
        if (isWarning) {
            return this;
        }
        var whole = joinParts(CardSymbols.SEPARATOR);
        var cut = whole.truncate(most);
        var kept = new HashMap<>(quotes);
        if (whole.length() > most) {
            kept.values().removeIf(end -> end > cut.length() - CUT_MARK_LENGTH);
        }
        return new CardRow(label, List.of(cut), false, kept);
    }
}
