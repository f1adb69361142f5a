package dev.quorate.chat.slack.fake;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// A channel: what conversations.info says of it, who is in it, and its messages by their ts.
final class Room {
    private final JsonObject info;
    private final Set<String> members = new HashSet<>();
    private final NavigableMap<String, JsonObject> messages = new TreeMap<>();
    private final Set<String> deleted = new HashSet<>();
    private final List<JsonObject> whispers = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();

    Room(JsonObject info) {
        this.info = info;
    }

    String id() {
        return Json.text(info, "id");
    }

    JsonObject info() {
        return info;
    }

    Set<String> members() {
        return members;
    }

    /// Deletes as an administrator or a retention rule does. Slack leaves a tombstone if the message has replies.
    void delete(String ts) {
        var gone = messages.remove(ts);
        if (gone != null
                && messages.values().stream()
                        .anyMatch(reply -> Json.text(reply, "thread_ts").equals(ts))) {
            messages.put(
                    ts,
                    Json.of(
                            "type",
                            "message",
                            "subtype",
                            "tombstone",
                            "user",
                            "USLACKBOT",
                            "ts",
                            ts,
                            "thread_ts",
                            ts,
                            "text",
                            "This message was deleted."));
        }
        deleted.add(ts);
    }

    void deleteFiles(String ts) {
        Objects.requireNonNull(messages.get(ts))
                .getAsJsonArray("files")
                .asList()
                .replaceAll(file -> Json.of("id", Json.text(file.getAsJsonObject(), "id"), "mode", "tombstone"));
    }

    /// Slack posts a reply to such a message at the top level of the channel, and does not say so.
    boolean isDeleted(String ts) {
        return deleted.contains(ts) && !messages.containsKey(ts);
    }

    NavigableMap<String, JsonObject> messages() {
        return messages;
    }

    /// Ephemeral messages: seen by one person, kept nowhere.
    List<JsonObject> whispers() {
        return whispers;
    }

    /// Every message, edit and whisper as it was when the bot sent it.
    List<String> sent() {
        return sent;
    }

    List<JsonObject> topLevel() {
        return messages.values().stream().filter(Room::isTopLevel).toList();
    }

    /// The root and what is below it.
    List<JsonObject> thread(String root) {
        return messages.values().stream()
                .filter(message -> Json.text(message, "ts").equals(root)
                        || Json.text(message, "thread_ts").equals(root))
                .toList();
    }

    private static boolean isTopLevel(JsonObject message) {
        var root = Json.text(message, "thread_ts");
        return root.isEmpty() || root.equals(Json.text(message, "ts")) || Json.flag(message, "reply_broadcast");
    }
}
