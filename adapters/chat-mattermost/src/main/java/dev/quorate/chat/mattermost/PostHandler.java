package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.chat.ChatInputNormalizer;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Passes on the posts that are meant for the bot. Edits are ignored.
record PostHandler(MessageHandler handler, MessageIndex index) {
    /// A webhook posts with its creator's id. Anybody who knows its URL could approve in that person's name.
    private static final List<String> AUTOMATION_PROPS =
            List.of("from_webhook", "from_bot", "from_oauth_app", "from_plugin");

    void onPost(JsonNode self, JsonNode data) {
        var post = ForeignJson.parse(data.path("post").asText());
        var user = post.path("user_id").asText();
        if (user.equals(self.path("id").asText())
                || !post.path("type").asText().isEmpty()
                || AUTOMATION_PROPS.stream().anyMatch(post.path("props")::has)) {
            return;
        }
        var channel = post.path("channel_id").asText();
        var root = post.path("root_id").asText();
        var mention = Pattern.compile(
                        "(?i)(?<!\\S)@" + Pattern.quote(self.path("username").asText()) + "(?![\\w.-])")
                .matcher(ChatInputNormalizer.normalize(post.path("message").asText()));
        var addressing = data.path("channel_type").asText().equals("D")
                ? IncomingMessage.Addressing.PRIVATE
                : mention.find() ? IncomingMessage.Addressing.ADDRESSED : IncomingMessage.Addressing.OVERHEARD;
        var id = post.path("id").asText();

        if (addressing != IncomingMessage.Addressing.OVERHEARD
                || (!root.isEmpty() && index.isOurThread(channel, root))) {
            handler.handle(new IncomingMessage(
                    People.Account.ofId(MattermostDialect.CHAT_NAME, user),
                    MattermostDialect.toPlace(channel, user, id, root),
                    ChatInputNormalizer.unquote(mention.replaceFirst("").strip()),
                    addressing,
                    Optional.of("msg/" + id)));
        }
    }
}
