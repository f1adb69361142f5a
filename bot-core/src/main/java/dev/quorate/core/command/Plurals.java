package dev.quorate.core.command;

import java.util.regex.Pattern;

/// Reads `replace member X with Y` and `replace member X,Y` as `replace members`, and `add member X,Y` as `add
/// members`. The commands need leading words of their own, but nobody should have to know that. Only a comma makes a
/// list: other words after X are a reason.
final class Plurals {

    /// Every repetition is possessive, so that it matches in one pass.
    private static final Pattern SEVERAL = Pattern.compile(
            "(?i)\\s*+(?:preview\\s++)?+(?:replace|add)\\s++member"
                + "(?=\\s++[^\\s,]++(?:\\s++with\\s|(?:\\s*+,\\s*+[^\\s,]++){1,8}+(?:\\s*+$|\\s++(?:with|on|because)\\s)))");

    private Plurals() {}

    static String in(String line) {
        var head = SEVERAL.matcher(line);
        return head.lookingAt() ? head.group() + "s" + line.substring(head.end()) : line;
    }
}
