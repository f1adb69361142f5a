package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.quorate.core.delivery.chat.ChatClient;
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
/// Message ids have the format of MessageAt.
public final class DiscordClient implements ChatClient<MessageCreateData> {
    private static final String MESSAGES = "channels/{}/messages";
    private static final int MOST = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Rest rest;
    private final Tokens tokens;
    private final RunThreads threads;
    private final MessageReader reader;

    /// The nonces of private replies that were posted publicly instead and whose outcome is unknown.
    private final Cache<String, String> unsettled =
            Caffeine.newBuilder().maximumSize(MOST).build();

    public DiscordClient(Rest rest, Tokens tokens) {
        this.rest = rest;
        this.tokens = tokens;
        threads = new RunThreads(rest);
        reader = new MessageReader(rest);
    }

    /// Posts the message. A thread is shown below its message anyway, so there is nothing to broadcast.
    @Override
    public Result<String> post(Post<MessageCreateData> post) {
        var said = threads.say(
                post.channel(),
                post.thread(),
                where -> rest.call(Call.post(MESSAGES, Payloads.post(where, post.message(), post.key()), where)));
        return at(narrowed(Advice.of(said.reply(), DiscordClient::id)), said);
    }

    /// Narrows an account-wide refusal if another call succeeds. One message that a proxy blocks must not hold up the
    /// others forever.
    private <T> Result<T> narrowed(Result<T> outcome) {
        return outcome instanceof Result.Refused<T>(var error, var whatToDo, var scope)
                        && scope == Result.Scope.ACCOUNT
                        && rest.call(Call.get("users/@me")) instanceof Reply.Done
                ? new Result.Refused<>(error, whatToDo, Result.Scope.UNCLEAR)
                : outcome;
    }

    @Override
    public Result<String> update(String channel, String id, MessageCreateData message) {
        var at = MessageAt.of(id);
        var body = Payloads.edit(message);
        var edited =
                threads.edit(at.in(channel), where -> rest.call(Call.patch(MESSAGES + "/{}", body, where, at.id())));
        return isGone(edited) ? Advice.ofMessage(edited, _ -> id) : narrowed(Advice.of(edited, _ -> id));
    }

    private static boolean isGone(Reply reply) {
        return reply instanceof Reply.No no && no.isAny(Codes.UNKNOWN_CHANNEL, Codes.UNKNOWN_MESSAGE);
    }

    /// Answers the person's newest interaction in that channel. Without a recent one it posts in public,
    /// without a notification.
    @Override
    public Result<Boolean> postEphemeral(
            String channel, String user, Optional<String> thread, MessageCreateData message) {
        return whispered(channel, user, message).orElseGet(() -> publicFallback(channel, user, thread, message));
    }

    /// Without a recent interaction it sends a direct message.
    @Override
    public Result<SecretDelivery> sendSecret(
            String channel, String user, Optional<String> thread, MessageCreateData message) {
        return whispered(channel, user, message)
                .map(result -> result.map(_ -> SecretDelivery.IN_THE_CHANNEL))
                .orElseGet(() -> direct(user, message));
    }

    /// Empty if there is no interaction to answer.
    private Optional<Result<Boolean>> whispered(String channel, String user, MessageCreateData message) {
        var pass = tokens.newest(channel, user);
        if (pass.isPresent()) {
            var reply = rest.call(whisper(pass.get(), message));
            if (!(reply instanceof Reply.No)) {
                return Optional.of(Advice.of(reply, _ -> true));
            }
            tokens.forget(channel, user, pass.get());
        }
        return Optional.empty();
    }

    private Result<SecretDelivery> direct(String user, MessageCreateData message) {
        var opened = rest.call(Call.post("users/@me/channels", Payloads.object().put("recipient_id", user)));
        return Advice.of(opened, DiscordClient::id)
                .flatMap(channel -> Advice.of(
                        rest.call(Call.post(MESSAGES, Payloads.direct(channel, message), channel)),
                        _ -> SecretDelivery.IN_A_DIRECT_MESSAGE));
    }

    private static Call whisper(Tokens.Grant pass, MessageCreateData message) {
        var body = Payloads.whisper(message);
        return Call.post(
                        "webhooks/{}/{}", body, pass.application(), pass.token().secret())
                .open();
    }

    private Result<Boolean> publicFallback(
            String channel, String user, Optional<String> thread, MessageCreateData message) {
        var name = channel + " " + user + " " + message.toData();
        var nonce = unsettled.get(name, _ -> HiddenKey.nonce(UUID.randomUUID().toString()));
        var said = threads.say(
                channel,
                thread,
                where -> rest.call(Call.post(MESSAGES, Payloads.publicFallback(message, nonce), where)));
        if (!(said.reply() instanceof Reply.Unknown)) {
            unsettled.invalidate(name);
        }
        return narrowed(Advice.of(said.reply(), _ -> true));
    }

    /// Uploads a file. A refusal applies only to that file; other messages may pass.
    @Override
    public Result<String> upload(Upload file, FileBody body) {
        if (body.length() > FileUpload.LARGEST) {
            return new Result.Refused<>(
                    "the file has " + body.length() + " bytes", "It is in the record.", Result.Scope.MESSAGE);
        }
        try {
            return upload(file, body, FileUpload.parts(file.fileName(), body));
        } catch (IOException e) {
            return new Result.Unreached<>("the file cannot be read: " + e.getMessage());
        }
    }

    private Result<String> upload(Upload file, FileBody body, List<FileUpload.Part> parts) {
        var said = threads.say(
                file.channel(),
                file.thread(),
                where -> rest.call(
                        Call.post(MESSAGES, Payloads.object(), where).with(FileUpload.form(where, file, body, parts))));
        return at(narrowed(Advice.ofMessage(said.reply(), DiscordClient::id)), said);
    }

    @Override
    public Result<List<OwnMessage>> readBack(String channel, Optional<String> thread, Instant since) {
        return reader.since(channel, thread, since);
    }

    /// A link names the server, which only the channel tells.
    @Override
    public Optional<String> permalink(String channel, String id) {
        var at = MessageAt.of(id);
        return rest.call(Call.get("channels/{}", channel), TIMEOUT) instanceof Reply.Done(var room)
                ? Optional.of(room.path("guild_id").asText())
                        .filter(DiscordLocation::isId)
                        .map(guild -> String.join("/", "https://discord.com/channels", guild, at.in(channel), at.id()))
                : Optional.empty();
    }

    /// Checks that the messages still exist. An embed does not count, because Discord does not show embeds to
    /// everybody. Earlier versions posted their cards as embeds.
    @Override
    public Result<Boolean> stillExist(String channel, Optional<String> thread, List<String> ids) {
        for (var id : ids) {
            var at = MessageAt.of(id);
            var found = rest.call(Call.get(MESSAGES + "/{}", at.in(channel), at.id()), TIMEOUT);
            if (isGone(found)) {
                return new Result.Done<>(false);
            }
            var exists = Advice.of(found, message -> message.path("embeds").isEmpty());
            if (!exists.equals(new Result.Done<>(true))) {
                return exists;
            }
        }
        return new Result.Done<>(true);
    }

    private static String id(JsonNode message) {
        return message.path("id").asText();
    }

    /// Adds the thread to the posted message's id. The outcome is unknown if Discord returned no valid id.
    private static Result<String> at(Result<String> outcome, RunThreads.Said said) {
        if (!(outcome instanceof Result.Done<String>(var id))) {
            return outcome;
        }
        return DiscordLocation.isId(id)
                ? new Result.Done<>(new MessageAt(said.thread(), id).toString())
                : new Result.Unknown<>("Discord did not tell the id of the message");
    }
}
