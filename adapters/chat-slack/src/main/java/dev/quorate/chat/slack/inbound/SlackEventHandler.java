package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.chat.MessageHandler;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Sorts Slack's events. What a person says to the bot goes to the handler. Everything else is ignored, edits of
/// messages included. `changes` receives the ids of changed accounts, so that they are looked up again.
record SlackEventHandler(
        BotIdentity self,
        MessageIndex messageIndex,
        MessageHandler handler,
        ExternalMentionRejecter outsiders,
        Consumer<String> changes) {
    /// The subtypes of messages that people write. All others come from Slack itself or from a program.
    private static final Set<String> HUMAN_SUBTYPES = Set.of("", "file_share", "thread_broadcast", "me_message");

    void onEvent(JsonObject payload) {
        var event = JsonFields.getObject(payload, "event").orElseGet(JsonObject::new);
        switch (JsonFields.getText(event, "type")) {
            case "app_mention", "message" -> onMessage(payload, event);
            case "user_change" ->
                JsonFields.getObject(event, "user").ifPresent(user -> changes.accept(JsonFields.getText(user, "id")));
            default -> {}
        }
    }

    private void onMessage(JsonObject payload, JsonObject event) {
        var delivery = JsonFields.getText(payload, "event_id");
        if (delivery.isEmpty() || !isWrittenByPerson(event)) {
            return;
        }
        var isOneOfUs = isInternalUser(payload, event);
        if (isOneOfUs && isInternalChannel(payload)) {
            addressingOf(event)
                    .ifPresent(addressing ->
                            locationOf(event).ifPresent(location -> handle(event, location, addressing, delivery)));
        } else if (JsonFields.getText(event, "type").equals("app_mention")) {
            locationOf(event).ifPresent(location -> outsiders.reject(location, isOneOfUs));
        }
    }

    private void handle(JsonObject event, SlackLocation location, Addressing addressing, String delivery) {
        var text = SlackText.toPlainText(JsonFields.getText(event, "text"), self.user());
        handler.handle(location.toIncoming(text, addressing, delivery));
    }

    /// Checks that the event is a new message written by a person.
    private boolean isWrittenByPerson(JsonObject event) {
        return HUMAN_SUBTYPES.contains(JsonFields.getText(event, "subtype"))
                && !event.has("bot_id")
                && !event.has("bot_profile")
                && !event.has("app_id")
                && !event.has("edited")
                && !JsonFields.getText(event, "user").equals(self.user());
    }

    /// Checks that the channel is not shared with another organization.
    private static boolean isInternalChannel(JsonObject payload) {
        return !JsonFields.getText(payload, "is_ext_shared_channel").equals("true");
    }

    private boolean isInternalUser(JsonObject payload, JsonObject event) {
        return isOurTeam(JsonFields.getText(payload, "team_id"))
                && isOurTeam(JsonFields.getText(event, "team"))
                && isOurTeam(JsonFields.getText(event, "user_team"))
                && isOurTeam(JsonFields.getText(event, "source_team"));
    }

    private boolean isOurTeam(String team) {
        return team.isEmpty() || self.mayBeOurTeam(team);
    }

    /// A mention in a channel arrives twice, as a mention and as a message. Only the mention counts.
    private Optional<Addressing> addressingOf(JsonObject event) {
        if (JsonFields.getText(event, "type").equals("app_mention")) {
            return Optional.of(Addressing.ADDRESSED);
        }
        var direct = JsonFields.getText(event, "channel_type").equals("im");
        if (direct) {
            return Optional.of(Addressing.PRIVATE);
        }
        var mentions = JsonFields.getText(event, "text").contains("<@" + self.user());
        var root = JsonFields.getText(event, "thread_ts");
        return !mentions && !root.isEmpty() && messageIndex.isOurThread(JsonFields.getText(event, "channel"), root)
                ? Optional.of(Addressing.OVERHEARD)
                : Optional.empty();
    }

    private static Optional<SlackLocation> locationOf(JsonObject event) {
        var root = JsonFields.getText(event, "thread_ts");
        var ts = JsonFields.getText(event, "ts");
        return root.isEmpty() || root.equals(ts)
                ? SlackLocation.atTopLevel(JsonFields.getText(event, "channel"), ts, JsonFields.getText(event, "user"))
                : SlackLocation.inThread(JsonFields.getText(event, "channel"), root, JsonFields.getText(event, "user"));
    }
}
