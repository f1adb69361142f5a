package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads our own messages back from Discord. Goes by the author, because anybody can imitate our hidden keys.
final class DiscordHistory {
    private static final int PAGE_SIZE = 100;
    private static final int MAX_PAGES = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long EPOCH_MILLIS = 1_420_070_400_000L;
    private static final int TIME_BITS = 22;

    private final DiscordRest rest;
    private volatile @Nullable String botUserId;

    DiscordHistory(DiscordRest rest) {
        this.rest = rest;
    }

    /// Reads both the thread and the channel. A thread's messages go to the channel if no thread could be created.
    Result<List<ChatClient.OwnMessage>> readSince(String channel, Optional<String> thread, Instant since) {
        var me = botUserId;
        if (me == null) {
            var asked = rest.call(RestCall.get("users/@me"));
            if (!(asked instanceof RestReply.Done(var user))) {
                return toFailure(asked);
            }
            me = user.path("id").asText();
            botUserId = me;
        }
        var ours = new ArrayList<ChatClient.OwnMessage>();
        if (thread.isPresent()) {
            var reply = readPages(thread.get(), thread, since, me, ours);
            if (!(reply instanceof RestReply.Done) && !isThreadUnavailable(reply)) {
                return toFailure(reply);
            }
        }
        var reply = readPages(channel, Optional.empty(), since, me, ours);
        return reply instanceof RestReply.Done ? new Result.Done<>(List.copyOf(ours)) : toFailure(reply);
    }

    /// A thread that was never created, or that we cannot see, holds none of our messages.
    private static boolean isThreadUnavailable(RestReply reply) {
        return reply instanceof RestReply.Refused refused && refused.status() != 401;
    }

    private static Result<List<ChatClient.OwnMessage>> toFailure(RestReply reply) {
        return DiscordErrors.toResult(reply, _ -> List.of());
    }

    private RestReply readPages(
            String channel, Optional<String> thread, Instant since, String me, List<ChatClient.OwnMessage> ours) {
        var after = firstSnowflakeAt(since);
        RestReply reply = new RestReply.RetryLater(Duration.ZERO);
        for (var page = 0; page < MAX_PAGES; page++) {
            var query = "limit=" + PAGE_SIZE + "&after=" + Long.toUnsignedString(after);
            reply = rest.call(RestCall.get("channels/{}/messages", channel).withQuery(query), TIMEOUT);
            if (!(reply instanceof RestReply.Done(var messages))) {
                return reply;
            }
            for (var message : messages) {
                after = Math.max(after, message.path("id").asLong());
                if (message.path("author").path("id").asText().equals(me)) {
                    ours.add(toOwnMessage(thread, message));
                }
            }
            if (messages.size() < PAGE_SIZE) {
                return reply;
            }
        }
        return reply;
    }

    private static ChatClient.OwnMessage toOwnMessage(Optional<String> thread, JsonNode message) {
        var content = DiscordPayloads.readText(message);
        return new ChatClient.OwnMessage(
                new MessageRef(thread, message.path("id").asText()).toString(),
                HiddenMessageKey.findKey(content),
                message.path("attachments").isEmpty() ? List.of() : List.of(DiscordPayloads.readFileTitle(content)));
    }

    /// Returns the lowest id that a message of that time can have.
    static long firstSnowflakeAt(Instant at) {
        return Math.max(0, at.toEpochMilli() - EPOCH_MILLIS) << TIME_BITS;
    }
}
