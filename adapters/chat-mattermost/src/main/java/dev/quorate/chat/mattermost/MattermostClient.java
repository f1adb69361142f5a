package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Sends posts, edits and files. A post's key is stored in its `props`, which people do not see.
record MattermostClient(MattermostRest rest, String url, WrittenPosts written)
        implements ChatClient<MattermostMessage> {
    private static final int PAGE_SIZE = 200;
    private static final int MAX_PAGES = 25;

    MattermostClient(MattermostRest rest, String url) {
        this(rest, url, new WrittenPosts());
    }

    @Override
    public Result<String> post(Post<MattermostMessage> post) {
        return withMentions(post.message()).flatMap(markdown -> {
            var body = newPost(
                    post.channel(), post.thread(), markdown, post.message().hasLink());
            body.withObjectProperty("props").putPOJO("quorate_key", post.key());
            var ack = post.message().ack();
            ack.ifPresent(command -> body.withObjectProperty("props").put(ReactionHandler.COMMAND_PROP, command));
            var posted = rest.send("POST", "posts", body);
            if (ack.isPresent() && posted instanceof Result.Done<JsonNode>(var made)) {
                ReactionHandler.addAckReaction(rest, made);
            }
            return remember(posted);
        });
    }

    private Result<String> withMentions(MattermostMessage message) {
        Result<String> text = new Result.Done<>(message.markdown());
        for (var user : message.calls()) {
            text = text.flatMap(soFar -> lookUpMention(user).map(name -> soFar + name));
        }
        return text;
    }

    /// Returns the mention of a user. If the lookup keeps failing, the post goes out without it.
    private Result<String> lookUpMention(String user) {
        var found = rest.get("users/" + user);
        if (found instanceof Result.Unknown) {
            found = rest.get("users/" + user);
        }
        if (found instanceof Result.Refused || found instanceof Result.Unknown) {
            return new Result.Done<>("");
        }
        return found.map(account -> account.hasNonNull("username")
                ? "\n@" + account.path("username").asText()
                : "");
    }

    @Override
    public Result<String> update(String channel, String id, MattermostMessage message) {
        var edited = withMentions(message)
                .map(markdown -> MattermostRest.JSON.createObjectNode().put("message", markdown))
                .flatMap(patch -> remember(rest.send("PUT", "posts/" + id + "/patch", patch)));
        // The server answers an edit of a deleted post with a permission error.
        return edited instanceof Result.Refused<String> no && no.reach() == Result.Scope.UNCLEAR
                ? new Result.Refused<>(no.error(), no.whatToDo(), Result.Scope.MESSAGE)
                : edited;
    }

    /// Posts publicly. An ephemeral post needs system administrator rights, which the bot should not have.
    @Override
    public Result<Boolean> postEphemeral(
            String channel, String user, Optional<String> thread, MattermostMessage message) {
        return rest.send("POST", "posts", newPost(channel, thread, message.markdown(), message.hasLink()))
                .map(_ -> true);
    }

    @Override
    public Result<SecretDelivery> sendSecret(
            String channel, String user, Optional<String> thread, MattermostMessage message) {
        return idOf(rest.get("users/me"))
                .map(me -> MattermostRest.JSON.createArrayNode().add(me).add(user))
                .flatMap(members -> idOf(rest.send("POST", "channels/direct", members)))
                .map(direct -> newPost(direct, Optional.empty(), message.markdown(), message.hasLink()))
                .flatMap(post -> rest.send("POST", "posts", post))
                .map(_ -> SecretDelivery.IN_A_DIRECT_MESSAGE);
    }

    @Override
    public Result<String> upload(Upload file, FileBody content) {
        return rest.upload(file.channel(), file.fileName(), content).flatMap(stored -> {
            var body = newPost(file.channel(), file.thread(), file.comment(), false);
            var id = stored.at("/file_infos/0/id").asText();
            if (id.isEmpty()) {
                return new Result.Unreached<>("Mattermost did not tell the id of the file");
            }
            body.putArray("file_ids").add(id);
            body.withObjectProperty("props").put("quorate_file", file.title());
            return remember(rest.send("POST", "posts", body));
        });
    }

    /// Reads page by page, because the parameter `since` stops at 1,000 posts and does not say which it left out.
    @Override
    public Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since) {
        return idOf(rest.get("users/me")).flatMap(me -> {
            var ours = new ArrayList<OwnMessage>();
            for (var page = 0; page < MAX_PAGES; page++) {
                var read = rest.get("channels/" + channel + "/posts?per_page=" + PAGE_SIZE + "&page=" + page);
                if (!(read instanceof Result.Done<JsonNode>(var list))) {
                    return read.map(_ -> List.of());
                }
                var recent = list.path("order")
                        .valueStream()
                        .map(id -> list.path("posts").path(id.asText()))
                        .filter(post -> post.path("create_at").asLong() >= since.toEpochMilli())
                        .toList();
                recent.stream()
                        .filter(post -> post.path("user_id").asText().equals(me))
                        .filter(post -> post.path("root_id").asText().equals(thread.orElse("")))
                        .map(MattermostClient::toOwnMessage)
                        .forEach(ours::add);
                if (recent.size() < PAGE_SIZE) {
                    break;
                }
            }
            return new Result.Done<>(List.copyOf(ours.reversed()));
        });
    }

    @Override
    public Optional<String> permalink(String channel, String id) {
        return Optional.of(url + "_redirect/pl/" + id);
    }

    @Override
    public Result<Boolean> isIntact(String channel, String id) {
        var found = rest.get("posts/" + id);
        if (found instanceof Result.Refused<JsonNode> no && no.error().endsWith("get.app_error")) {
            return new Result.Done<>(false);
        }
        return found.flatMap(post -> post.path("id").asText().equals(id)
                ? new Result.Done<>(written.isAsWritten(post))
                : new Result.Unknown<>("Mattermost did not return the post"));
    }

    private Result<String> remember(Result<JsonNode> answer) {
        if (answer instanceof Result.Done<JsonNode>(var post)) {
            written.remember(post);
        }
        return idOf(answer);
    }

    private static OwnMessage toOwnMessage(JsonNode post) {
        var props = post.path("props");
        var key = Optional.ofNullable(props.get("quorate_key"))
                .map(found -> new MessageKey(
                        found.path("entry").asLong(),
                        found.path("with").valueStream().map(JsonNode::asLong).toList(),
                        found.path("part").asText()));
        // The server accepts a post even if it cannot attach its file.
        var titles = post.path("file_ids").isEmpty() ? List.<String>of() : props.findValuesAsText("quorate_file");
        return new OwnMessage(post.path("id").asText(), key, titles);
    }

    /// Under `unsafe_links` clients show every link as text, also ours, and the server fetches no preview. It is a
    /// second guard for posts without a link of ours: the renderer has already broken all other links.
    private static ObjectNode newPost(String channel, Optional<String> thread, String markdown, boolean hasLink) {
        var body = MattermostRest.JSON
                .createObjectNode()
                .put("channel_id", channel)
                .put("root_id", thread.orElse(""))
                .put("message", markdown);
        if (!hasLink) {
            body.putObject("props").put("unsafe_links", "true");
        }
        return body;
    }

    private static Result<String> idOf(Result<JsonNode> result) {
        return result.map(json -> json.path("id").asText())
                .flatMap(id -> id.isEmpty() ? new Result.Unknown<>("the answer has no id") : new Result.Done<>(id));
    }
}
