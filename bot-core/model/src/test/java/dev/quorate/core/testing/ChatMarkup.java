package dev.quorate.core.testing;

import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Turns the Markdown of Discord and Mattermost into the text that a reader in UTC sees. That leaves out the
/// invisible characters in which Discord's adapter hides a message's key.
public final class ChatMarkup {
    private static final Pattern MARKUP = Pattern.compile(
            "```\\n?(?<block>(?s:.*?))\\n?```|`(?<code>[^`\\n]+)`|\\\\(?<escaped>\\p{Punct})|&#(?<entity>\\d+);"
                    + "|<t:(?<time>\\d+):(?<style>\\w)>|\\*\\*|(?m:^-# )|[\\x{E0000}-\\x{E007F}]");

    private ChatMarkup() {}

    public static String toPlainText(String markdown) {
        return MARKUP.matcher(markdown).replaceAll(match -> Matcher.quoteReplacement(show(match)));
    }

    private static String show(MatchResult match) {
        if (match.group("time") != null) {
            var at = Instant.ofEpochSecond(Long.parseLong(match.group("time")));
            return match.group("style").equalsIgnoreCase("t") ? Utc.clock(at) : Utc.day(at);
        }
        if (match.group("entity") != null) {
            return Character.toString(Integer.parseInt(match.group("entity")));
        }
        for (var literal : new String[] {"block", "code", "escaped"}) {
            if (match.group(literal) != null) {
                return match.group(literal);
            }
        }
        return "";
    }
}
