package dev.quorate.core.command;

import java.util.Locale;

/// A possible value for a field: the text to type, and the label that a person sees.
public record CompletionItem(String value, String label) {
    public static CompletionItem of(String value) {
        return new CompletionItem(value, value);
    }

    /// Checks whether the text typed so far is a prefix of the value or a part of the label.
    public boolean matches(String typed) {
        var start = typed.strip();
        return value.regionMatches(true, 0, start, 0, start.length())
                || label.toLowerCase(Locale.ROOT).contains(start.toLowerCase(Locale.ROOT));
    }
}
