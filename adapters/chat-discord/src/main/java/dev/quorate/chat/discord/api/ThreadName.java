package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names a thread after the plan on its card, `plan 7f3a: replace member 10.0.1.2 in prod-eu`, without the state,
/// which changes. A thread below any other message is named after that message's first line.
final class ThreadName {
    private static final int MAX_LENGTH = 100;
    private static final int DIGEST_DIGITS = 4;
    private static final Pattern MARKDOWN_MARKS = Pattern.compile("\\*\\*|`|\\\\(?=\\p{Punct})");
    private static final Pattern DIGEST = Pattern.compile("[a-z-]+:([0-9a-f]{64})");
    private static final String DEFAULT_NAME = "answer";

    private ThreadName() {}

    /// - `message`: the reply to the lookup of the root message, which may have failed
    static String of(RestReply message) {
        var name = message instanceof RestReply.Done(var body) ? nameFor(body) : "";
        return name.isBlank() ? DEFAULT_NAME : truncate(name);
    }

    private static String nameFor(JsonNode message) {
        var title = DiscordPayloads.readText(message).lines().findFirst().orElse("");
        var plan = findDigest(message).map(digest -> "plan " + digest.substring(0, DIGEST_DIGITS) + ": ");
        if (plan.isEmpty()) {
            return stripMarkdown(title);
        }
        var colon = title.indexOf(": ");
        return plan.get() + stripMarkdown(colon < 0 ? title : title.substring(colon + 2));
    }

    private static Optional<String> findDigest(JsonNode message) {
        return message.findValues("custom_id").stream()
                .map(id -> DIGEST.matcher(id.asText()))
                .filter(Matcher::matches)
                .map(match -> match.group(1))
                .findFirst();
    }

    /// Names have no markdown.
    private static String stripMarkdown(String markdown) {
        return MARKDOWN_MARKS.matcher(markdown).replaceAll("").strip();
    }

    private static String truncate(String name) {
        if (name.length() <= MAX_LENGTH) {
            return name;
        }
        var points = Math.min(MAX_LENGTH - 3, name.codePointCount(0, name.length()) - 1);
        return name.substring(0, name.offsetByCodePoints(0, points)) + "...";
    }
}
