package dev.quorate.core.command;

import dev.quorate.core.question.ChangesQuestion;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The command that somebody probably meant.
public final class TypoMatcher {
    private TypoMatcher() {}

    /// The nearest of these words, if one is near: at most a third of its letters have to change.
    public static Optional<String> findNearest(String typed, List<String> words) {
        var plain = typed.toLowerCase(Locale.ROOT);
        return words.stream()
                .min(Comparator.comparingInt(word -> editDistance(plain, word)))
                .filter(word -> editDistance(plain, word) <= Math.max(1, word.length() / 3));
    }

    /// Finds the one command whose leading words are these, but for a typo in each. Every word must fit, so that
    /// `move leader` is never taken for `move member`. Too many ordinary words are one letter away from `ack`
    /// and `changes`.
    static Optional<CommandDefinition> findCommand(List<String> typed, List<CommandDefinition> commands) {
        var near = commands.stream()
                .filter(command -> !(command.meaning() instanceof CommandDefinition.Ack)
                        && !(command.meaning() instanceof CommandDefinition.ClusterQuestion(ChangesQuestion _)))
                .filter(command -> countTypos(typed, command).isPresent())
                .collect(Collectors.groupingBy(
                        command -> countTypos(typed, command).orElseThrow(), TreeMap::new, Collectors.toList()));
        return near.values().stream()
                .findFirst()
                .filter(nearest -> nearest.size() == 1)
                .map(List::getFirst);
    }

    /// Counts the typos in the command's leading words; empty if one of them is another word.
    private static OptionalInt countTypos(List<String> typed, CommandDefinition command) {
        var head = command.leadingWords().split(" ", -1);
        var typos = 0;
        for (var at = 0; at < head.length; at++) {
            var word = at < typed.size() ? typed.get(at).toLowerCase(Locale.ROOT) : "";
            if (!isTypo(word, head[at])) {
                return OptionalInt.empty();
            }
            typos += word.equals(head[at]) ? 0 : 1;
        }
        return OptionalInt.of(typos);
    }

    /// Returns the edit distance. An insertion, a deletion, a substitution and a swap of neighbors each count one; a
    /// swap is the most common typo. Keeps three rows; the oldest is first read when computing the third.
    private static int editDistance(String from, String to) {
        var beforeThat = new int[0];
        var previous = new int[to.length() + 1];
        for (var j = 0; j <= to.length(); j++) {
            previous[j] = j;
        }
        for (var i = 1; i <= from.length(); i++) {
            var current = new int[to.length() + 1];
            current[0] = i;
            for (var j = 1; j <= to.length(); j++) {
                var change = from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1;
                current[j] = Math.min(Math.min(current[j - 1], previous[j]) + 1, previous[j - 1] + change);
                if (isSwapped(from, i, to, j)) {
                    current[j] = Math.min(current[j], beforeThat[j - 2] + 1);
                }
            }
            beforeThat = previous;
            previous = current;
        }
        return previous[to.length()];
    }

    private static boolean isSwapped(String from, int i, String to, int j) {
        return i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
    }

    static boolean isTypo(String typed, String word) {
        return Math.abs(typed.length() - word.length()) <= 1 && editDistance(typed, word) <= 1;
    }
}
