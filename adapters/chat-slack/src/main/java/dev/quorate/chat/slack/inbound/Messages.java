package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.port.IncomingMessage.Addressing;
import dev.quorate.core.port.MessageHandler;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Sorts Slack's events. What a person says to the bot goes to the handler. Everything else is ignored, edits of
/// messages included. `changes` receives the ids of changed accounts, so that they are looked up again.
record Messages(
        BotIdentity self,
        MessageIndex messageIndex,
        MessageHandler handler,
        Outsiders outsiders,
        Consumer<String> changes) {
    /// The subtypes of messages that people write. All others come from Slack itself or from a program.
    private static final Set<String> WRITTEN = Set.of("", "file_share", "thread_broadcast", "me_message");

    void event(JsonObject payload) {
        var event = Field.object(payload, "event").orElseGet(JsonObject::new);
        switch (Field.text(event, "type")) {
            case "app_mention", "message" -> message(payload, event);
            case "user_change" -> Field.object(event, "user").ifPresent(user -> changes.accept(Field.text(user, "id")));
            default -> {}
        }
    }

    private void message(JsonObject payload, JsonObject event) {
        var delivery = Field.text(payload, "event_id");
        if (delivery.isEmpty() || !isWritten(event)) {
            return;
        }
        var isOneOfUs = isInternalUser(payload, event);
        if (isOneOfUs && isInternalChannel(payload)) {
            manner(event)
                    .ifPresent(addressing ->
                            said(event).ifPresent(location -> handle(event, location, addressing, delivery)));
        } else if (Field.text(event, "type").equals("app_mention")) {
            said(event).ifPresent(location -> outsiders.reject(location, isOneOfUs));
        }
    }

    private void handle(JsonObject event, SlackLocation location, Addressing addressing, String delivery) {
        var text = IncomingText.typed(Field.text(event, "text"), self.user());
        handler.handle(location.toIncoming(text, addressing, delivery));
    }

    /// Checks that the event is a new message written by a person.
    private boolean isWritten(JsonObject event) {
        return WRITTEN.contains(Field.text(event, "subtype"))
                && !event.has("bot_id")
                && !event.has("bot_profile")
                && !event.has("app_id")
                && !event.has("edited")
                && !Field.text(event, "user").equals(self.user());
    }

    /// Checks that the channel is not shared with another organization.
    private static boolean isInternalChannel(JsonObject payload) {
        return !Field.text(payload, "is_ext_shared_channel").equals("true");
    }

    private boolean isInternalUser(JsonObject payload, JsonObject event) {
        return isOurTeam(Field.text(payload, "team_id"))
                && isOurTeam(Field.text(event, "team"))
                && isOurTeam(Field.text(event, "user_team"))
                && isOurTeam(Field.text(event, "source_team"));
    }

    private boolean isOurTeam(String team) {
        return team.isEmpty() || self.mayBeOurs(team);
    }

    /// A mention in a channel arrives twice, as a mention and as a message. Only the mention counts.
    private Optional<Addressing> manner(JsonObject event) {
        if (Field.text(event, "type").equals("app_mention")) {
            return Optional.of(Addressing.ADDRESSED);
        }
        var direct = Field.text(event, "channel_type").equals("im");
        if (direct) {
            return Optional.of(Addressing.PRIVATE);
        }
        var mentions = Field.text(event, "text").contains("<@" + self.user());
        var root = Field.text(event, "thread_ts");
        return !mentions && !root.isEmpty() && messageIndex.isOurThread(Field.text(event, "channel"), root)
                ? Optional.of(Addressing.OVERHEARD)
                : Optional.empty();
    }

    private static Optional<SlackLocation> said(JsonObject event) {
        var root = Field.text(event, "thread_ts");
        var ts = Field.text(event, "ts");
        return root.isEmpty() || root.equals(ts)
                ? SlackLocation.atTopLevel(Field.text(event, "channel"), ts, Field.text(event, "user"))
                : SlackLocation.inThread(Field.text(event, "channel"), root, Field.text(event, "user"));
    }
}
