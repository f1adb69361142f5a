package dev.quorate.core.layout;

import java.util.List;
/// A labeled line of a card. A phase has one part for each step; every other row has one part.
///
/// - `isWarning`: the row quotes a warning of the plan. It is never shortened: it is shown, or counted as not shown

public record CardRow(String label, List<Line> parts, boolean isWarning) {
    public CardRow {
        parts = List.copyOf(parts);
    }

    CardRow(String label, List<Line> parts) {
        this(label, parts, false);
    }

    static CardRow ofWarning(String label, String words) {
        return new CardRow(label, List.of(Line.fromProse(words)), true);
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

    CardRow truncate(int most) {
        return isWarning
                ? this
                : new CardRow(label, joinParts(CardSymbols.SEPARATOR).truncate(most));
    }
}
