package dev.quorate.chat.slack.fake;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.stream.Collectors;

/// The text of a message as a reader in UTC sees it, without its buttons. A mention reads `<@ID>`.
public final class VisibleText {
    private VisibleText() {}

    /// Slack shows `text` only in notifications, unless the message has no blocks.
    public static String of(JsonObject message) {
        return message.has("blocks") && !message.getAsJsonArray("blocks").isEmpty()
                ? join(message, "blocks", "\n")
                : unescape(Json.text(message, "text"));
    }

    private static String read(JsonElement element) {
        var part = element.getAsJsonObject();
        return switch (Json.text(part, "type")) {
            case "actions", "divider" -> "";
            case "text", "plain_text" -> Json.text(part, "text");
            case "mrkdwn" -> unescape(Json.text(part, "text"));
            case "date" -> Json.text(part, "fallback");
            case "user" -> "<@" + Json.text(part, "user_id") + ">";
            case "link" -> Json.text(part, part.has("text") ? "text" : "url");
            case "header", "section" -> part.has("text") ? read(part.get("text")) : join(part, "fields", "\n");
            case "rich_text", "rich_text_list", "context" -> join(part, "elements", "\n");
            default -> part.has("elements") ? join(part, "elements", "") : "";
        };
    }

    private static String join(JsonObject parent, String children, String between) {
        return parent.getAsJsonArray(children).asList().stream()
                .map(VisibleText::read)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(between));
    }

    private static String unescape(String text) {
        return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    }
}
