package dev.quorate.http.page;

import dev.quorate.core.redaction.Redactor;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Masks secrets and units' environments in a text. The audit record keeps what etcd logs at its start and what
/// people type, and the page may be on a shared display.
record SecretMask(Redactor redaction) implements UnaryOperator<String> {

    /// `NAME=`, but not the `CN=` of a certificate, and etcd's JSON for the same. Nothing marks the end of a value, so
    /// the rest of the line goes with it.
    private static final Pattern ENV_ASSIGNMENT = Pattern.compile(
            "((?<![\\w-])(?:[A-Z][A-Z0-9_]{2,200}+|[a-z]{2,5}_proxy)=|\"(?:variable|environment)-value\\\\?\":)[^\\n"
                    + "]*+");

    @Override
    public String apply(String text) {
        return redaction.redactExceptHashes(hideEnvValues(text));
    }

    static String hideEnvValues(String text) {
        return ENV_ASSIGNMENT.matcher(text).replaceAll("$1[not shown]");
    }
}
