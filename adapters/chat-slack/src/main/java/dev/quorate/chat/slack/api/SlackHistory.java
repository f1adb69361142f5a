package dev.quorate.chat.slack.api;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.slack.api.methods.Methods;
import com.slack.api.methods.RequestFormBuilder;
import com.slack.api.methods.request.conversations.ConversationsHistoryRequest;
import com.slack.api.methods.request.conversations.ConversationsRepliesRequest;
import com.slack.api.methods.response.api.ApiTestResponse;
import com.slack.api.methods.response.auth.AuthTestResponse;
import com.slack.api.model.Message;
import com.slack.api.model.ResponseMetadata;
import com.slack.api.util.json.GsonFactory;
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
    private static final Gson GSON = GsonFactory.createSnakeCase();
    private static final int PAGE_SIZE = 200;
    private static final int MAX_PAGES = 25;
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(30);

    private final SlackClient api;
    private final SlackToken token;
    private final Clock clock;
    private final RateLimiter threadLimiter = SlackDialect.newTier3Limiter();
    private final RateLimiter channelLimiter = SlackDialect.newTier3Limiter();
    private volatile @Nullable AuthTestResponse botIdentity;

    SlackHistory(SlackClient api, SlackToken token, Clock clock) {
        this.token = token;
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
            var outcome = readPageThrottled(me, channel, thread, since, cursor);
            if (!(outcome instanceof Result.Done<Page>(var read))) {
                return outcome.map(_ -> List.of());
            }
            ours.addAll(read.messages());
            cursor = read.next();
            if (cursor.isEmpty()) {
                return new Result.Done<>(List.copyOf(ours));
            }
        }
        return new Result.Done<>(List.copyOf(ours));
    }

    private record Page(List<ChatClient.OwnMessage> messages, String next) {}

    private record UsedFields(
            @Nullable String ts,
            Message.@Nullable Metadata metadata,
            @Nullable List<FileTitle> files) {}

    private record FileTitle(@Nullable String title) {}

    /// A page whose messages stay JSON. The SDK cannot parse every block that people post, and fails the whole page.
    private static final class RawPage extends ApiTestResponse {
        private @Nullable List<JsonObject> messages;
        private @Nullable ResponseMetadata responseMetadata;
    }

    /// Waits for a turn before each page, because Slack's rate limit counts every page.
    private Result<Page> readPageThrottled(
            AuthTestResponse me, String channel, Optional<String> thread, Instant since, String cursor) {
        try {
            return (thread.isPresent() ? threadLimiter : channelLimiter).awaitTurn(clock, TURN_TIMEOUT)
                    ? readPage(me, channel, thread, since, cursor)
                    : new Result.Later<>(TURN_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Unreached<>("Quorate is shutting down");
        }
    }

    private Result<Page> readPage(
            AuthTestResponse me, String channel, Optional<String> thread, Instant since, String cursor) {
        // Slack answers a zero with decimals with invalid_ts_oldest.
        var oldest = since.getEpochSecond() > 0 ? String.valueOf(since.getEpochSecond()) : null;
        var next = cursor.isEmpty() ? null : cursor;
        var method = thread.isPresent() ? Methods.CONVERSATIONS_REPLIES : Methods.CONVERSATIONS_HISTORY;
        var form = thread.isPresent()
                ? RequestFormBuilder.toForm(ConversationsRepliesRequest.builder()
                        .channel(channel)
                        .ts(thread.get())
                        .oldest(oldest)
                        .cursor(next)
                        .limit(PAGE_SIZE)
                        .includeAllMetadata(true)
                        .build())
                : RequestFormBuilder.toForm(ConversationsHistoryRequest.builder()
                        .channel(channel)
                        .oldest(oldest)
                        .cursor(next)
                        .limit(PAGE_SIZE)
                        .includeAllMetadata(true)
                        .build());
        return api.call(
                method,
                slack -> slack.postFormWithTokenAndParseResponse(_ -> form, method, token.secret(), RawPage.class),
                page -> toPage(me, page));
    }

    private static Page toPage(AuthTestResponse me, RawPage page) {
        var messages = Objects.requireNonNull(page.messages).stream()
                .filter(message -> isFrom(me, message))
                .map(SlackHistory::toOwnMessage)
                .toList();
        var metadata = page.responseMetadata;
        return new Page(messages, metadata == null ? "" : Objects.requireNonNullElse(metadata.getNextCursor(), ""));
    }

    private static boolean isFrom(AuthTestResponse me, JsonObject message) {
        return hasText(message, "bot_id", me.getBotId()) || hasText(message, "user", me.getUserId());
    }

    private static boolean hasText(JsonObject message, String field, @Nullable String text) {
        return message.get(field) instanceof JsonPrimitive value
                && value.getAsString().equals(text);
    }

    private static ChatClient.OwnMessage toOwnMessage(JsonObject json) {
        var message = GSON.fromJson(json, UsedFields.class);
        var key = Optional.ofNullable(message.metadata()).flatMap(MessageKeyMetadata::readKey);
        var files = Objects.requireNonNullElse(message.files(), List.<FileTitle>of());
        var titles = files.stream()
                .flatMap(file -> Optional.ofNullable(file.title()).stream())
                .toList();
        return new ChatClient.OwnMessage(Objects.requireNonNull(message.ts()), key, titles);
    }
}
