package dev.quorate.core.notice;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Joins the parts of a message.
public final class Sentences {
    private Sentences() {}

    /// Ends a text from elsewhere with a full stop, unless it has one.
    public static String withFullStop(String text) {
        return text.endsWith(".") || text.endsWith("!") || text.endsWith("?") ? text : text + ".";
    }

    /// Splits a text after each full stop. Joining the parts with spaces gives the text back.
    public static Stream<String> split(String text) {
        return Stream.of(text.split("(?<=\\.) ")).filter(sentence -> !sentence.isEmpty());
    }

    /// Gives each part that says something a line of its own.
    public static String joinLines(String... parts) {
        return Stream.of(parts)
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    /// Such as `a, b or c`.
    public static String joinWithOr(List<String> words) {
        return words.size() == 1
                ? words.getFirst()
                : String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
    }
}
