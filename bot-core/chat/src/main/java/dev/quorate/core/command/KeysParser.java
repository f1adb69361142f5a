package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Takes a key or a prefix out of a typed line. [CommandWords] would change it: a key keeps its commas and its
/// port, and may be any word.
final class KeysParser {

    /// Stands for the key in the rest of the line.
    static final String PLACEHOLDER = "KEY";

    private static final String QUOTES = "[\"'`\u201c\u201d\u201e\u2018\u2019]";

    /// A key with blanks needs quotes.
    private static final String KEY = "(?:" + QUOTES + "(?<quoted>.+?)" + QUOTES + "(?!\\S)|(?<plain>\\S++))";

    private static final Pattern RESTORE =
            Pattern.compile("(?is)\\s*+(?<preview>preview\\s++)?+(?<verb>restore|revert)\\s++keys?\\s++(?!from\\s++\\d)"
                    + KEY + "(?<rest>.*)");

    private static final Pattern RUN_WITHOUT_KEYS =
            Pattern.compile("(?i)^(\\s*+(?:preview\\s++)?+revert)\\s++keys?\\s++(?:from|of)\\s++(?:plan|run)(?=\\s)");

    /// The first word of a time, or of another clause.
    private static final String NO_KEY = "(?:\\d++(?:[:._-]\\S*+|[wdhms][a-z\\d-]*+|[ap]m\\S*+)?+"
        + "|(?:in|of|for|to|under|since|the|last|past|from|between|after|on|because|minute|hour|day|week|only|an|half"
        + "|tonight|(?:today|yesterday)(?:-\\d\\S*+)?+))(?:_\\S*+)?+[.,?!]?+(?!\\S)";

    private static final Pattern CHANGES =
            Pattern.compile("(?is)\\s*+changes\\s++(?:(?:under|to|in|of|for)\\s++(?=\\S*/))?+(?:(?=\\S*[/*])|(?!"
                    + NO_KEY + "))" + KEY + "(?<rest>.*)");

    /// `line` is the whole command, with [#PLACEHOLDER] for the key.
    record Split(KeyPattern keys, String line) {}

    private KeysParser() {}

    /// Empty unless the line begins with `restore keys` or `revert keys`, and names a key. The keys of a run need no
    /// name.
    static Optional<Split> splitRestore(String line) {
        var found = RESTORE.matcher(RUN_WITHOUT_KEYS.matcher(line).replaceFirst("$1 keys * from plan"));
        if (!found.matches()) {
            return Optional.empty();
        }
        var rest = (found.group("preview") == null ? "" : "preview ") + found.group("verb") + " keys " + PLACEHOLDER
                + found.group("rest");
        return readKey(found).map(keys -> new Split(keys, rest));
    }

    /// Empty unless the line begins with `changes` and a key. The split line has only what follows the key.
    static Optional<Split> splitChanges(String line) {
        var found = CHANGES.matcher(line);
        return found.matches()
                ? readKey(found).map(keys -> new Split(keys, "changes" + found.group("rest")))
                : Optional.empty();
    }

    private static Optional<KeyPattern> readKey(Matcher found) {
        return found.group("quoted") == null ? readWord(found.group("plain")) : KeyPattern.parse(found.group("quoted"));
    }

    /// Leaves out the punctuation of the sentence. A key that ends in it needs quotes or an escape.
    static Optional<KeyPattern> readWord(String word) {
        return KeyPattern.parse(word.replaceFirst("[.,?!]{1,3}$", ""));
    }
}
