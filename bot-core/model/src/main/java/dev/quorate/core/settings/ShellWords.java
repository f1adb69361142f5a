package dev.quorate.core.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes any text one word of a POSIX shell's command, for the commands that Quorate sends and those that it prints.
public final class ShellWords {

    /// zsh expands a word that begins with `=`.
    private static final Pattern PLAIN = Pattern.compile("(?!=)[\\w@=:,./+-]+");

    private static final Pattern QUOTED_OR_NOT = Pattern.compile("'[^']*'|\\\\.|[^'\\\\]+");

    private ShellWords() {}

    /// Leaves a word as it is if no shell would change it as an argument.
    public static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : quoteAlways(word);
    }

    /// Inside single quotes, only the closing quote has a meaning.
    public static String quoteAlways(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /// Returns the command with a variable in place of each `placeholder`, also inside a word that this class has
    /// quoted. `expansion` is a text for double quotes, such as `$DATA`.
    public static String replaceByVariable(String command, String placeholder, String expansion) {
        return QUOTED_OR_NOT.matcher(command).replaceAll(part -> {
            var breakOut = part.group().startsWith("'") ? "'" : "";
            return Matcher.quoteReplacement(
                    part.group().replace(placeholder, breakOut + '"' + expansion + '"' + breakOut));
        });
    }
}
