package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatLookup;
import dev.quorate.core.delivery.chat.FileBody;
import dev.quorate.core.delivery.chat.Result;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;

/// Posts to Discord with the bot's token, because an interaction's token lasts 15 minutes and a run may take longer.
/// Message ids have the format of MessageRef.
public final class DiscordClient implements ChatClient<MessageCreateData> {
    private static final String MESSAGES_ROUTE = "channels/{}/messages";
    private static final int MAX_NONCES = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final DiscordRest rest;
    private final InteractionTokens tokens;
    private final ThreadPoster threadPoster;
    private final DiscordHistory historyReader;

    /// The nonces of private replies that were posted publicly instead and whose outcome is unknown.
    private final Cache<String, String> unconfirmedNonces =
            Caffeine.newBuilder().maximumSize(MAX_NONCES).build();

    public DiscordClient(DiscordRest rest, InteractionTokens tokens) {
        this.rest = rest;
        this.tokens = tokens;
        threadPoster = new ThreadPoster(rest);
        historyReader = new DiscordHistory(rest);
    }

    /// Posts the message. A thread is shown below its message anyway, so there is nothing to broadcast.
    @Override
    public Result<String> post(Post<MessageCreateData> post) {
        var posted = threadPoster.post(
                post.channel(),
                post.thread(),
                where -> postTo(where, DiscordPayloads.forPost(where, post.message(), post.key())));
        return toMessageRef(recheckAccountRefusal(DiscordErrors.toResult(posted.reply(), DiscordClient::idOf)), posted);
    }

    private RestReply postTo(String channel, ObjectNode body) {
        return rest.call(RestCall.post(MESSAGES_ROUTE, body, channel));
    }

    /// Narrows an account-wide refusal if another call succeeds. One message that a proxy blocks must not hold up the
    /// others forever.
    private <T> Result<T> recheckAccountRefusal(Result<T> outcome) {
        return outcome instanceof Result.Refused<T>(var error, var whatToDo, var scope)
                        && scope == Result.Scope.ACCOUNT
                        && rest.call(RestCall.get("users/@me")) instanceof RestReply.Done
                ? new Result.Refused<>(error, whatToDo, Result.Scope.UNCLEAR)
                : outcome;
    }

    @Override
    public Result<String> update(String channel, String id, MessageCreateData message) {
        var at = MessageRef.parse(id);
        var body = DiscordPayloads.forEdit(message);
        var edited = threadPoster.edit(
                at.containingChannel(channel),
                where -> rest.call(RestCall.patch(MESSAGES_ROUTE + "/{}", body, where, at.id())));
        return isMessageGone(edited)
                ? DiscordErrors.toMessageResult(edited, _ -> id)
                : recheckAccountRefusal(DiscordErrors.toResult(edited, _ -> id));
    }

    private static boolean isMessageGone(RestReply reply) {
        return reply instanceof RestReply.Refused refused
                && refused.hasCode(DiscordErrorCodes.UNKNOWN_CHANNEL, DiscordErrorCodes.UNKNOWN_MESSAGE);
    }

    /// Answers the person's newest interaction in that channel. Without a recent one it posts in public,
    /// without a notification.
    @Override
    public Result<Boolean> postEphemeral(
            String channel, String user, Optional<String> thread, MessageCreateData message) {
        return tryEphemeralReply(channel, user, message)
                .orElseGet(() -> postPublicFallback(channel, user, thread, message));
    }

    @Override
    public void forgetInteraction(String channel, String user) {
        tokens.forget(channel, user);
    }

    /// Without a recent interaction it sends a direct message.
    @Override
    public Result<SecretDelivery> sendSecret(
            String channel, String user, Optional<String> thread, MessageCreateData message) {
        return tryEphemeralReply(channel, user, message)
                .map(result -> result.map(_ -> SecretDelivery.IN_THE_CHANNEL))
                .orElseGet(() -> sendDirectMessage(user, message));
    }

    /// Empty if there is no interaction to answer.
    private Optional<Result<Boolean>> tryEphemeralReply(String channel, String user, MessageCreateData message) {
        var pass = tokens.findNewest(channel, user);
        if (pass.isPresent()) {
            var reply = rest.call(ephemeralCall(pass.get(), message));
            if (!(reply instanceof RestReply.Refused)) {
                var sent = DiscordErrors.toResult(reply, DiscordClient::idOf);
                return Optional.of(ChatLookup.requireComplete(sent, "a private answer", DiscordLocation::isId)
                        .map(_ -> true));
            }
            tokens.forget(channel, user, pass.get());
        }
        return Optional.empty();
    }

    private Result<SecretDelivery> sendDirectMessage(String user, MessageCreateData message) {
        var opened = rest.call(
                RestCall.post("users/@me/channels", DiscordPayloads.newObject().put("recipient_id", user)));
        return DiscordErrors.toResult(opened, DiscordClient::idOf)
                .flatMap(channel -> DiscordErrors.toResult(
                        postTo(channel, DiscordPayloads.forDirectMessage(channel, message)),
                        _ -> SecretDelivery.IN_A_DIRECT_MESSAGE));
    }

    private static RestCall ephemeralCall(InteractionTokens.AppToken pass, MessageCreateData message) {
        var body = DiscordPayloads.forEphemeral(message);
        var token = pass.token().secret();
        return RestCall.post("webhooks/{}/{}", body, pass.application(), token).withoutBotToken();
    }

    private Result<Boolean> postPublicFallback(
            String channel, String user, Optional<String> thread, MessageCreateData message) {
        var name = channel + " " + user + " " + message.toData();
        var nonce = unconfirmedNonces.get(
                name, _ -> HiddenMessageKey.nonceFor(UUID.randomUUID().toString()));
        var body = DiscordPayloads.forPublicFallback(message, nonce);
        var postOutcome = threadPoster.post(channel, thread, where -> postTo(where, body));
        if (!(postOutcome.reply() instanceof RestReply.Unknown)) {
            unconfirmedNonces.invalidate(name);
        }
        return recheckAccountRefusal(DiscordErrors.toResult(postOutcome.reply(), _ -> true));
    }

    /// Uploads a file. A refusal applies only to that file; other messages may pass.
    @Override
    public Result<String> upload(Upload file, FileBody body) {
        if (body.length() > MultipartUpload.MAX_FILE_BYTES) {
            return new Result.Refused<>(
                    "the file has " + body.length() + " bytes", "It is in the record.", Result.Scope.MESSAGE);
        }
        try {
            return upload(file, body, MultipartUpload.splitIntoParts(file.fileName(), body));
        } catch (IOException e) {
            return new Result.Unreached<>("the file cannot be read: " + e.getMessage());
        }
    }

    private Result<String> upload(Upload file, FileBody body, List<MultipartUpload.Part> parts) {
        var postOutcome = threadPoster.post(file.channel(), file.thread(), where -> {
            var form = MultipartUpload.buildForm(where, file, body, parts);
            return rest.call(RestCall.post(MESSAGES_ROUTE, DiscordPayloads.newObject(), where)
                    .withBody(form));
        });
        return toMessageRef(
                recheckAccountRefusal(DiscordErrors.toMessageResult(postOutcome.reply(), DiscordClient::idOf)),
                postOutcome);
    }

    @Override
    public Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since) {
        return historyReader.readSince(channel, thread, since);
    }

    /// A link names the server, which only the channel tells.
    @Override
    public Optional<String> permalink(String channel, String id) {
        var at = MessageRef.parse(id);
        if (!(rest.call(RestCall.get("channels/{}", channel), TIMEOUT) instanceof RestReply.Done(var room))) {
            return Optional.empty();
        }
        var guild = room.path("guild_id").asText();
        var url = String.join("/", "https://discord.com/channels", guild, at.containingChannel(channel), at.id());
        return DiscordLocation.isId(guild) ? Optional.of(url) : Optional.empty();
    }

    /// Nobody but its author can edit a message. One with an embed does not count, because Discord does not show
    /// embeds to everybody. The preview of a link is an embed of another type.
    @Override
    public Result<Boolean> isIntact(String channel, String id) {
        var at = MessageRef.parse(id);
        var found = rest.call(RestCall.get(MESSAGES_ROUTE + "/{}", at.containingChannel(channel), at.id()), TIMEOUT);
        if (isMessageGone(found)) {
            return new Result.Done<>(false);
        }
        if (found instanceof RestReply.Done(var message) && !idOf(message).equals(at.id())) {
            return new Result.Unknown<>("Discord did not return the message");
        }
        return DiscordErrors.toResult(
                found,
                message -> message.path("embeds")
                        .valueStream()
                        .noneMatch(embed -> embed.path("type").asText("rich").equals("rich")));
    }

    private static String idOf(JsonNode message) {
        return message.path("id").asText();
    }

    /// Adds the thread to the posted message's id. The outcome is unknown if Discord returned no valid id.
    private static Result<String> toMessageRef(Result<String> outcome, ThreadPoster.PostOutcome postOutcome) {
        if (!(outcome instanceof Result.Done<String>(var id))) {
            return outcome;
        }
        return DiscordLocation.isId(id)
                ? new Result.Done<>(new MessageRef(postOutcome.thread(), id).toString())
                : new Result.Unknown<>("Discord did not tell the id of the message");
    }
}
