package dev.quorate.core.layout;

import java.util.List;
/// A labeled line of a card. A phase has one part for each step; every other row has one part.

public record Row(String label, List<Line> parts) {
    public Row {
        parts = List.copyOf(parts);
    }

    Row(String label, Line text) {
        this(label, List.of(text));
    }

    /// Returns the row for a chat without columns.
    public Line line() {
        return Line.bold(label + ":").and(" ").and(joined(Symbols.BETWEEN));
    }

    Line joined(String between) {
        return parts.stream()
                .reduce((left, right) -> left.and(between).and(right))
                .orElseThrow();
    }

    Row within(int most) {
        return new Row(label, joined(Symbols.BETWEEN).within(most));
    }
}
