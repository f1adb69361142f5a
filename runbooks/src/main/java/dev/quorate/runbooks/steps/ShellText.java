package dev.quorate.runbooks.steps;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The text after `sh -c` in an ExecStart, out of which flags of etcd can be taken word by word.
final class ShellText {
    /// A word of a shell with the blanks before it.
    private static final Pattern WORD =
            Pattern.compile("([ \\t]*)((?:[^\\s\"'\\\\]|\\\\.|\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+')++)");

    /// A shell makes nothing else of such a word, in quotes or not.
    private static final Pattern PLAIN = Pattern.compile("(?:[\\w./:=,@+\\[\\]\"'-]|\\$\\w+|\\$\\{\\w+})+");

    private ShellText() {}

    /// Without these flags and their values. What a shell might read in another way stays, and with it the flag.
    static String without(Predicate<String> dropped, String text) {
        var kept = new StringBuilder();
        var end = 0;
        var value = false;
        var words = WORD.matcher(text);
        while (words.find()) {
            var word = words.group(2);
            var flag = word.split("=", 2)[0];
            var goes = PLAIN.matcher(word).matches() && (value || dropped.test(flag));
            value = goes && !value && !word.contains("=") && Bootstrap.takesWord(flag);
            kept.append(text, end, goes ? words.start() : words.end());
            end = words.end();
        }
        return kept.append(text.substring(end)).toString();
    }
}
