package dev.quorate.core.layout;

import java.util.List;
/// A labeled line of a card. A phase has one part for each step; every other row has one part.

public record CardRow(String label, List<Line> parts) {
    public CardRow {
        parts = List.copyOf(parts);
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
        return new CardRow(label, joinParts(CardSymbols.SEPARATOR).truncate(most));
    }
}
