package dev.quorate.core.settings;

import java.util.regex.Pattern;

/// Makes any text one word of a POSIX shell's command, for the commands that Quorate sends and those that it prints.
public final class ShellWords {

    /// zsh expands a word that begins with `=`.
    private static final Pattern PLAIN = Pattern.compile("(?!=)[\\w@=:,./+-]+");

    private ShellWords() {}

    /// Leaves a word as it is if no shell would change it as an argument.
    public static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : quoteAlways(word);
    }

    /// Inside single quotes, only the closing quote has a meaning.
    public static String quoteAlways(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
