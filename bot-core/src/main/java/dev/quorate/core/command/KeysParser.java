package dev.quorate.core.command;

import dev.quorate.core.cluster.KeyPattern;
import java.util.Optional;
import java.util.regex.Pattern;

/// Takes a key or a prefix out of a typed line. [CommandWords] would change it: a key keeps its commas and its port, and
/// may be any word.
final class KeysParser {

    /// Stands for the key in the rest of the line.
    static final String PLACEHOLDER = "KEY";

    private static final String QUOTES = "[\"'`\u201c\u201d\u201e\u2018\u2019]";

    /// A key with blanks needs quotes.
    private static final String KEY = "(?:" + QUOTES + "(?<quoted>.+?)" + QUOTES + "(?!\\S)|(?<plain>\\S++))";

    private static final Pattern RESTORE =
            Pattern.compile("(?is)\\s*+(?<preview>preview\\s++)?+restore\\s++keys?\\s++(?!from\\s++\\d)" + KEY + "(?<rest>.*)");

    /// `line` is the whole command, with [#PLACEHOLDER] for the key.
    record Split(KeyPattern keys, String line) {}

    private KeysParser() {}

    /// Empty unless the line begins with `restore keys` or `restore key`, and names one.
    static Optional<Split> splitRestore(String line) {
        var found = RESTORE.matcher(line);
        if (!found.matches()) {
            return Optional.empty();
        }
        var rest = (found.group("preview") == null ? "" : "preview ") + "restore keys " + PLACEHOLDER + found.group("rest");
        return KeyPattern.parse(found.group(found.group("quoted") == null ? "plain" : "quoted"))
                .map(keys -> new Split(keys, rest));
    }
}
