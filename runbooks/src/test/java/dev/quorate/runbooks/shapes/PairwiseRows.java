package dev.quorate.runbooks.shapes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/// Makes rows in which each value meets each value of the other columns. The same calls give the same rows.
final class PairwiseRows {
    private final List<Row> rows = new ArrayList<>();
    private final Map<Set<Object>, Integer> meetings = new HashMap<>();

    /// Adds a row with these values. Each other column gets the value that has met the rest least often.
    void add(Object... given) {
        var chosen = new ArrayList<>(List.of(given));
        for (var column : Row.COLUMNS) {
            if (Collections.disjoint(column, chosen)) {
                chosen.add(column.stream()
                        .filter(value -> chosen.stream().allMatch(other -> Row.fit(value, other)))
                        .max(Comparator.comparingDouble(value -> rateNovelty(value, chosen)))
                        .orElseThrow());
            }
        }
        forEachPair(chosen, (one, other) -> meetings.merge(Set.of(one, other), 1, Integer::sum));
        rows.add(new Row(listValues().stream().filter(chosen::contains).toList()));
    }

    /// Adds a row for each pair that has not met yet, and returns all rows.
    List<Row> complete() {
        forEachPair(listValues(), (one, other) -> {
            if (!one.getClass().equals(other.getClass())
                    && Row.fit(one, other)
                    && !meetings.containsKey(Set.of(one, other))) {
                add(one, other);
            }
        });
        return List.copyOf(rows);
    }

    static List<Object> listValues() {
        return Row.COLUMNS.stream().<Object>flatMap(List::stream).toList();
    }

    private double rateNovelty(Object value, List<Object> others) {
        return others.stream()
                .mapToDouble(other -> 1.0 / (1 + meetings.getOrDefault(Set.of(value, other), 0)))
                .sum();
    }

    private static void forEachPair(List<Object> values, BiConsumer<Object, Object> visitor) {
        for (var at = 0; at < values.size(); at++) {
            for (var other : values.subList(at + 1, values.size())) {
                visitor.accept(values.get(at), other);
            }
        }
    }
}
