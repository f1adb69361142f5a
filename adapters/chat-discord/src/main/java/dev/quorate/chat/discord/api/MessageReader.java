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

/// Reads our own messages back from Discord. Goes by the author, because anybody can imitate our small print.
final class MessageReader {
    private static final int PAGE = 100;
    private static final int PAGES = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long EPOCH_MILLIS = 1_420_070_400_000L;
    private static final int TIME_BITS = 22;

    private final Rest rest;
    private volatile @Nullable String self;

    MessageReader(Rest rest) {
        this.rest = rest;
    }

    /// Reads both the thread and the channel. A thread's messages go to the channel if no thread could be created.
    Result<List<ChatClient.OwnMessage>> since(String channel, Optional<String> thread, Instant since) {
        var me = self;
        if (me == null) {
            var asked = rest.call(Call.get("users/@me"));
            if (!(asked instanceof Reply.Done(var user))) {
                return failed(asked);
            }
            me = user.path("id").asText();
            self = me;
        }
        var ours = new ArrayList<ChatClient.OwnMessage>();
        if (thread.isPresent()) {
            var reply = pages(thread.get(), thread, since, me, ours);
            if (!(reply instanceof Reply.Done) && !isClosed(reply)) {
                return failed(reply);
            }
        }
        var reply = pages(channel, Optional.empty(), since, me, ours);
        return reply instanceof Reply.Done ? new Result.Done<>(List.copyOf(ours)) : failed(reply);
    }

    /// A thread that was never created, or that we cannot see, holds none of our messages.
    private static boolean isClosed(Reply reply) {
        return reply instanceof Reply.No no && no.status() != 401;
    }

    private static Result<List<ChatClient.OwnMessage>> failed(Reply reply) {
        return Advice.of(reply, _ -> List.of());
    }

    private Reply pages(
            String channel, Optional<String> thread, Instant since, String me, List<ChatClient.OwnMessage> ours) {
        var after = snowflake(since);
        Reply reply = new Reply.Later(Duration.ZERO);
        for (var page = 0; page < PAGES; page++) {
            reply = rest.call(
                    Call.get("channels/{}/messages", channel)
                            .asking("limit=" + PAGE + "&after=" + Long.toUnsignedString(after)),
                    TIMEOUT);
            if (!(reply instanceof Reply.Done(var messages))) {
                return reply;
            }
            for (var message : messages) {
                after = Math.max(after, message.path("id").asLong());
                if (message.path("author").path("id").asText().equals(me)) {
                    ours.add(ours(thread, message));
                }
            }
            if (messages.size() < PAGE) {
                return reply;
            }
        }
        return reply;
    }

    private static ChatClient.OwnMessage ours(Optional<String> thread, JsonNode message) {
        var content = Payloads.text(message);
        return new ChatClient.OwnMessage(
                new MessageAt(thread, message.path("id").asText()).toString(),
                HiddenKey.key(content),
                message.path("attachments").isEmpty() ? List.of() : List.of(Payloads.title(content)));
    }

    /// Returns the lowest id that a message of that time can have.
    static long snowflake(Instant at) {
        return Math.max(0, at.toEpochMilli() - EPOCH_MILLIS) << TIME_BITS;
    }
}
