package dev.quorate.runbooks.steps;

import dev.quorate.core.settings.ExecStartArguments;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Removes etcd flags, word by word, from the text after `sh -c` in an ExecStart.
final class ShellFlagRemover {
    /// Matches a shell word and the blanks before it.
    private static final Pattern SHELL_WORD =
            Pattern.compile("([ \\t]*)((?:[^\\s\"'\\\\]|\\\\.|\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+')++)");

    /// Matches a word that has no special meaning to a shell, quoted or not.
    private static final Pattern PLAIN_WORD = Pattern.compile("(?:[\\w./:=,@+\\[\\]\"'-]|\\$\\w+|\\$\\{\\w+})+");

    private ShellFlagRemover() {}

    /// Removes these flags and their values. Keeps a word, and its flag, if a shell might read it differently.
    static String removeFlags(Predicate<String> dropped, String text) {
        var kept = new StringBuilder();
        var end = 0;
        var value = false;
        var words = SHELL_WORD.matcher(text);
        while (words.find()) {
            var word = words.group(2);
            var flag = word.split("=", 2)[0];
            var goes = PLAIN_WORD.matcher(word).matches() && (value || dropped.test(flag));
            value = goes && !value && !word.contains("=") && ExecStartArguments.takesValue(flag);
            kept.append(text, end, goes ? words.start() : words.end());
            end = words.end();
        }
        return kept.append(text.substring(end)).toString();
    }
}
