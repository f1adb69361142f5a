package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.delivery.chat.MessageKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import net.dv8tion.jda.api.entities.Message.MessageFlag;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;

/// Builds messages for Discord's REST API. Each lists the users to notify, so its text never notifies anybody.
final class DiscordPayloads {
    private static final JsonMapper JSON = new JsonMapper();
    /// The type of a component that is text.
    private static final int TEXT_COMPONENT = 10;

    private static final Pattern MARKUP_CHAR = Pattern.compile("([\\\\*_~`|<>#\\[\\]()@:-])");
    private static final Pattern ESCAPED_CHAR = Pattern.compile("\\\\([\\\\*_~`|<>#\\[\\]()@:-])");

    /// The number by which the sender tells two files of one title apart. People do not need it.
    private static final Pattern TITLE_NUMBER = Pattern.compile(" \\((from )?\\d+\\)$");

    private DiscordPayloads() {}

    static ObjectNode forPost(String channel, MessageCreateData message, MessageKey key) {
        var body = toJson(message, message.getMentionedUsers());
        if (message.isUsingComponentsV2()) {
            var last = (ObjectNode)
                    body.withArray("components").findParents("content").getLast();
            last.put("content", HiddenMessageKey.appendKey(last.path("content").asText(), key));
        } else {
            body.put("content", HiddenMessageKey.appendKey(message.getContent(), key));
        }
        return withNonce(body, HiddenMessageKey.nonceFor(channel, String.valueOf(key.entry()), key.part()));
    }

    /// Builds an edit. Anything omitted would stay unchanged, buttons too. Every edit uses components, because any
    /// message can switch to components but none can switch back to plain content.
    static ObjectNode forEdit(MessageCreateData message) {
        var body = toJson(message, List.of());
        if (!message.isUsingComponentsV2()) {
            body.withArray("components")
                    .insertObject(0)
                    .put("type", TEXT_COMPONENT)
                    .put("content", message.getContent());
        }
        body.putArray("embeds");
        return body.putNull("content").put("flags", MessageFlag.IS_COMPONENTS_V2.getValue());
    }

    static ObjectNode forEphemeral(MessageCreateData message) {
        var body = toJson(message, List.of());
        return body.put("flags", body.path("flags").asInt() | MessageFlag.EPHEMERAL.getValue());
    }

    static ObjectNode forDirectMessage(String channel, MessageCreateData message) {
        var body = toJson(message, List.of());
        return withNonce(body, HiddenMessageKey.nonceFor(channel, "direct", body.toString()));
    }

    /// Builds the public fallback for a private reply.
    static ObjectNode forPublicFallback(MessageCreateData message, String nonce) {
        var body = toJson(message, List.of());
        body.put("flags", body.path("flags").asInt() | MessageFlag.NOTIFICATIONS_SUPPRESSED.getValue());
        return withNonce(body, nonce);
    }

    /// - `title`: the first line, by which the message is recognized later
    static ObjectNode forFile(String channel, String title, String comment) {
        var body = newObject();
        var number = TITLE_NUMBER.matcher(title);
        var line = number.find()
                ? escape(title.substring(0, number.start())) + HiddenMessageKey.encodeInvisibly(number.group())
                : escape(title);
        body.put("content", comment.isEmpty() ? line : line + "\n" + comment);
        body.put("flags", MessageFlag.NOTIFICATIONS_SUPPRESSED.getValue());
        body.set("allowed_mentions", allowedMentions(List.of()));
        return withNonce(body, HiddenMessageKey.nonceFor(channel, "file", title));
    }

    /// Returns all readable texts of the message, one below the other.
    static String readText(JsonNode message) {
        var texts = new ArrayList<String>();
        texts.add(message.path("content").asText());
        message.path("components").findValues("content").forEach(text -> texts.add(text.asText()));
        return String.join("\n", texts).strip();
    }

    /// Returns the file's title from the content of a message with a file.
    static String readFileTitle(String content) {
        var line = content.lines().findFirst().orElse("");
        var hidden = HiddenMessageKey.decodeInvisible(line);
        return ESCAPED_CHAR
                        .matcher(line.replace(HiddenMessageKey.encodeInvisibly(hidden), ""))
                        .replaceAll("$1")
                + hidden;
    }

    static ObjectNode newObject() {
        return JSON.createObjectNode();
    }

    private static String escape(String text) {
        return MARKUP_CHAR.matcher(text).replaceAll("\\\\$1");
    }

    private static ObjectNode toJson(MessageCreateData message, Collection<String> userIds) {
        try {
            var given = JSON.readTree(message.toData().toJson());
            var body = newObject();
            if (!message.isUsingComponentsV2()) {
                body.put("content", message.getContent());
                body.putArray("embeds");
            }
            var components = given.path("components");
            body.set("components", components.isArray() ? components : JSON.createArrayNode());
            body.put("flags", given.path("flags").asInt());
            body.set("allowed_mentions", allowedMentions(userIds));
            return body;
        } catch (IOException e) {
            throw new UncheckedIOException("JDA writes JSON", e);
        }
    }

    private static ObjectNode withNonce(ObjectNode body, String nonce) {
        return body.put("nonce", nonce).put("enforce_nonce", true);
    }

    private static ObjectNode allowedMentions(Collection<String> userIds) {
        var mentions = newObject();
        mentions.putArray("parse");
        userIds.forEach(id -> mentions.withArrayProperty("users").add(id));
        return mentions.put("replied_user", false);
    }
}
