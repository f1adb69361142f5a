package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The button for `ack`. Mattermost sends the click on a real button unsigned, but a reaction arrives over the bot's
/// own WebSocket, like a post.
record ReactionHandler(MattermostRest rest, MessageHandler handler) {
    static final String ACK_EMOJI = "eyes";

    /// The property of a post that holds the command.
    static final String COMMAND_PROP = "quorate_ack";

    private static final Logger LOG = LoggerFactory.getLogger(ReactionHandler.class);

    /// Reacts to our own post, so that people only have to click. If that fails, they can still add the reaction.
    static void addAckReaction(MattermostRest rest, JsonNode post) {
        var reaction = MattermostRest.JSON
                .createObjectNode()
                .put("user_id", post.path("user_id").asText())
                .put("post_id", post.path("id").asText())
                .put("emoji_name", ACK_EMOJI);
        if (rest.send("POST", "reactions", reaction) instanceof Result.Refused<JsonNode> no) {
            LOG.warn("Mattermost refuses the reaction that stands for `ack`: {}", no.error());
        }
    }

    /// Anybody can give a post of their own the property, so only ours count.
    void onReaction(JsonNode self, JsonNode data) {
        var reaction = ForeignJson.parse(data.path("reaction").asText());
        var user = reaction.path("user_id").asText();
        var id = reaction.path("post_id").asText();
        if (reaction.path("emoji_name").asText().equals(ACK_EMOJI)
                && !user.equals(self.path("id").asText())
                && id.matches("\\w+")
                && rest.get("posts/" + id) instanceof Result.Done<JsonNode>(var post)
                && post.path("user_id").equals(self.path("id"))
                && post.path("props").has(COMMAND_PROP)) {
            var channel = post.path("channel_id").asText();
            var root = post.path("root_id").asText();
            var at = reaction.path("create_at").asLong();
            handler.handle(new IncomingMessage(
                    People.Account.ofId(MattermostDialect.CHAT_NAME, user),
                    MattermostDialect.toPlace(channel, user, id, root),
                    post.path("props").path(COMMAND_PROP).asText(),
                    IncomingMessage.Addressing.ADDRESSED,
                    Optional.of("click/" + id + "/" + user + "/" + at)));
        }
    }
}
