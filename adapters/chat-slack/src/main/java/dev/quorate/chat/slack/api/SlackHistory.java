package dev.quorate.chat.slack.api;

import com.slack.api.methods.response.auth.AuthTestResponse;
import com.slack.api.methods.response.conversations.ConversationsHistoryResponse;
import com.slack.api.methods.response.conversations.ConversationsRepliesResponse;
import com.slack.api.model.File;
import com.slack.api.model.Message;
import com.slack.api.model.ResponseMetadata;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads our own messages back from Slack. Goes by the author, because another app could imitate our metadata.
final class SlackHistory {
    private static final int PAGE_SIZE = 200;
    private static final int MAX_PAGES = 25;
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(30);

    private final SlackClient api;
    private final Clock clock;
    private final RateLimiter threadLimiter = SlackDialect.newTier3Limiter();
    private final RateLimiter channelLimiter = SlackDialect.newTier3Limiter();
    private volatile @Nullable AuthTestResponse botIdentity;

    SlackHistory(SlackClient api, Clock clock) {
        this.api = api;
        this.clock = clock;
    }

    Result<List<ChatClient.OwnMessage>> readSince(String channel, Optional<String> thread, Instant since) {
        var me = botIdentity;
        if (me != null) {
            return readPages(me, channel, thread, since);
        }
        Result<AuthTestResponse> asked =
                api.call("auth.test", slack -> slack.authTest(request -> request), answer -> answer);
        return asked.flatMap(answer -> {
            botIdentity = answer;
            return readPages(answer, channel, thread, since);
        });
    }

    private Result<List<ChatClient.OwnMessage>> readPages(
            AuthTestResponse me, String channel, Optional<String> thread, Instant since) {
        var ours = new ArrayList<ChatClient.OwnMessage>();
        var cursor = "";
        for (var page = 0; page < MAX_PAGES; page++) {
            var outcome = readPageThrottled(channel, thread, since, cursor);
            if (!(outcome instanceof Result.Done<Page>(var read))) {
                return outcome.map(_ -> List.of());
            }
            read.messages().stream()
                    .filter(message -> isFrom(me, message))
                    .map(SlackHistory::toOwnMessage)
                    .forEach(ours::add);
            cursor = read.next();
            if (cursor.isEmpty()) {
                return new Result.Done<>(List.copyOf(ours));
            }
        }
        return new Result.Done<>(List.copyOf(ours));
    }

    private record Page(List<Message> messages, String next) {}

    /// Waits for a turn before each page, because Slack's rate limit counts every page.
    private Result<Page> readPageThrottled(String channel, Optional<String> thread, Instant since, String cursor) {
        try {
            return (thread.isPresent() ? threadLimiter : channelLimiter).awaitTurn(clock, TURN_TIMEOUT)
                    ? readPage(channel, thread, since, cursor)
                    : new Result.Later<>(TURN_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Unreached<>("Quorate is shutting down");
        }
    }

    private Result<Page> readPage(String channel, Optional<String> thread, Instant since, String cursor) {
        // Slack answers a zero with decimals with invalid_ts_oldest.
        var oldest = since.getEpochSecond() > 0 ? since.getEpochSecond() + ".000000" : null;
        var next = cursor.isEmpty() ? null : cursor;
        if (thread.isPresent()) {
            SlackCall<ConversationsRepliesResponse> replies =
                    slack -> slack.conversationsReplies(request -> request.channel(channel)
                            .ts(thread.get())
                            .oldest(oldest)
                            .cursor(next)
                            .limit(PAGE_SIZE)
                            .includeAllMetadata(true));
            return api.call(
                    "conversations.replies", replies, got -> toPage(got.getMessages(), got.getResponseMetadata()));
        }
        SlackCall<ConversationsHistoryResponse> history =
                slack -> slack.conversationsHistory(request -> request.channel(channel)
                        .oldest(oldest)
                        .cursor(next)
                        .limit(PAGE_SIZE)
                        .includeAllMetadata(true));
        return api.call("conversations.history", history, got -> toPage(got.getMessages(), got.getResponseMetadata()));
    }

    private static Page toPage(List<Message> messages, @Nullable ResponseMetadata metadata) {
        return new Page(messages, metadata == null ? "" : Objects.requireNonNullElse(metadata.getNextCursor(), ""));
    }

    private static boolean isFrom(AuthTestResponse me, Message message) {
        return (message.getBotId() != null && Objects.equals(me.getBotId(), message.getBotId()))
                || (message.getUser() != null && Objects.equals(me.getUserId(), message.getUser()));
    }

    private static ChatClient.OwnMessage toOwnMessage(Message message) {
        var key = Optional.ofNullable(message.getMetadata()).flatMap(MessageKeyMetadata::readKey);
        var files = Objects.requireNonNullElse(message.getFiles(), List.<File>of());
        var titles = files.stream().map(File::getTitle).filter(Objects::nonNull).toList();
        return new ChatClient.OwnMessage(message.getTs(), key, titles);
    }
}
