package dev.quorate.core.command;

import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.settings.TypoSuggestions;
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
                .min(Comparator.comparingInt(word -> TypoSuggestions.countEdits(plain, word)))
                .filter(word -> TypoSuggestions.countEdits(plain, word) <= Math.max(1, word.length() / 3));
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
            if (!TypoSuggestions.isTypo(word, head[at])) {
                return OptionalInt.empty();
            }
            typos += word.equals(head[at]) ? 0 : 1;
        }
        return OptionalInt.of(typos);
    }
}
