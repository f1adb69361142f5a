package dev.quorate.core.layout;

import dev.quorate.core.notice.PodNames;
import dev.quorate.core.notice.Sentences;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A labeled line of a card. A phase has one part for each step; every other row has one part. A row without a label
/// continues the one above it.
///
/// - `isWarning`: the row quotes a warning of the plan. It is never shortened: it is shown, or counted as not shown
/// - `quotes`: the sentences that the row shows in full, each with the position up to which the row must stay uncut
public record CardRow(String label, List<Line> parts, boolean isWarning, Map<String, Integer> quotes) {
    /// What a shortened line ends with takes at most this many characters.
    static final int CUT_MARK_LENGTH = 6;

    public CardRow {
        parts = List.copyOf(parts);
        quotes = Map.copyOf(quotes);
    }

    static CardRow ofWarning(String label, String words) {
        var row = ofProse(label, words);
        return new CardRow(label, row.parts(), true, row.quotes());
    }

    static CardRow ofProse(String label, String words) {
        return of(label, Line.fromProse(words), words);
    }

    /// Returns a row whose text begins with `words`. No note repeats their sentences, unless they are cut.
    static CardRow of(String label, Line text, String words) {
        var end = Math.min(text.length(), words.length());
        var quotes = Sentences.split(words).distinct().collect(Collectors.toMap(sentence -> sentence, _ -> end));
        return new CardRow(label, List.of(text), false, quotes);
    }

    /// Returns the rows with each label only on the first of its neighbors. The others continue that row.
    static List<CardRow> labelOnce(List<CardRow> rows) {
        return IntStream.range(0, rows.size())
                .mapToObj(at -> {
                    var row = rows.get(at);
                    var continues = at > 0 && rows.get(at - 1).label.equals(row.label);
                    return continues ? row.withLabel("") : row;
                })
                .toList();
    }

    static CardRow of(String label, Line text) {
        return new CardRow(label, List.of(text), false, Map.of());
    }

    /// Returns the row for a chat without columns.
    public Line toLine() {
        var start = label.isEmpty() ? Line.of("\u2022") : Line.bold(label + ":");
        return start.and(" ").and(joinParts(CardSymbols.SEPARATOR));
    }

    Line joinParts(String between) {
        return parts.stream()
                .reduce((left, right) -> left.and(between).and(right))
                .orElseThrow();
    }

    CardRow withLabel(String other) {
        return new CardRow(other, parts, isWarning, quotes);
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
