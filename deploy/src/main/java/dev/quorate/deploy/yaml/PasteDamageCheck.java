package dev.quorate.deploy.yaml;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Detects the damage that editors, wikis and chats do to a copied file.
public final class PasteDamageCheck {
    private static final Pattern CODE_FENCE = Pattern.compile("(?m)^```[\\w-]*+[ \\t]*+$");
    private static final Pattern TAB = Pattern.compile("^ *+\\t\\s*+[^#]");
    private static final Pattern NO_BREAK_SPACE = Pattern.compile("^[ -]*+(?:[\\w.\"-]++: *+)?[\\u00a0\\u202f]");

    private PasteDamageCheck() {}

    /// `instead` says what to write.
    public record Flaw(int line, String what, String instead) {}

    /// Finds a Markdown fence, or a no-break space where YAML needs a space. Either may parse with a wrong meaning.
    public static Optional<Flaw> findPasteFlaw(String text) {
        return findFirstMatch(text, CODE_FENCE, "a Markdown code fence", "remove the lines that begin with ```")
                .or(() -> findFirstMatch(
                        text, NO_BREAK_SPACE, "a no-break space, as copied from a web page", "write a normal space"));
    }

    /// Finds a tab in the indentation of a text that did not parse as YAML.
    public static Optional<Flaw> findIndentingTab(String text) {
        return findFirstMatch(text, TAB, "a tab in the indentation", "indent with spaces");
    }

    private static Optional<Flaw> findFirstMatch(String text, Pattern flaw, String what, String instead) {
        var lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(at -> flaw.matcher(lines.get(at)).find())
                .mapToObj(at -> new Flaw(at + 1, what, instead))
                .findFirst();
    }
}
