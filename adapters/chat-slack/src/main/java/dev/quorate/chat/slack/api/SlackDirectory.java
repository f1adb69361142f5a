package dev.quorate.chat.slack.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.slack.api.Slack;
import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.methods.response.auth.AuthTestResponse;
import com.slack.api.model.Conversation;
import com.slack.api.model.User;
import dev.quorate.core.delivery.chat.AccountRefusals.LookupException;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.People;
import dev.quorate.core.run.Place;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Looks up accounts and rooms in Slack. Answers are cached for a minute. A failed lookup causes a refusal and is
/// never cached.
public final class SlackDirectory {
    private static final Duration CACHE_TTL = Duration.ofSeconds(60);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
    /// Slack wants a command acknowledged within three seconds.
    private static final Duration COMMAND_TIMEOUT = Duration.ofMillis(1_500);

    private static final int CACHE_SIZE = 10_000;

    /// When a hundred rooms vote at once, the last one's turn comes after a minute and a half.
    private static final Duration TURN_TIMEOUT = Duration.ofMinutes(2);

    private final MethodsClient methods;
    private final Clock clock;
    private final RateLimiter roomLookupLimiter;
    private final RateLimitPauses pauses;
    private final Cache<String, User> users;
    private final Cache<String, Conversation> rooms;
    private final Cache<String, Workspace> workspaces;

    /// The workspace that the bot belongs to; `enterprise` is empty outside Enterprise Grid.
    record Workspace(String team, String enterprise) {}

    public SlackDirectory(Slack slack, String botToken, Clock clock) {
        methods = slack.methods(botToken);
        this.clock = clock;
        roomLookupLimiter = SlackDialect.newTier3Limiter();
        pauses = new RateLimitPauses(clock);
        users = newCache(clock, CACHE_TTL);
        rooms = newCache(clock, CACHE_TTL);
        workspaces = newCache(clock, CACHE_TTL);
    }

    /// Returns why this account may not decide in this place at the moment. May take seconds.
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        var channel = SlackLocation.channelOf(place);
        if (channel.isEmpty() || !account.chat().equals(SlackLocation.CHAT_NAME)) {
            return SlackEligibility.REFUSALS.inUnknownRoom();
        }
        try {
            var workspace = cachedWorkspace();
            var user = cachedUser(account.id());
            var room = cachedRoom(channel.get());
            return SlackEligibility.checkUser(user, account.id(), workspace)
                    .or(() -> SlackEligibility.checkRoom(room, channel.get(), workspace));
        } catch (LookupException e) {
            return SlackEligibility.REFUSALS.afterFailedLookup(e);
        }
    }

    /// Returns why this account may not ask for a plan at the moment. Facts about the room arrive with the message.
    public Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        if (SlackLocation.channelOf(place).isEmpty() || !account.chat().equals(SlackLocation.CHAT_NAME)) {
            return SlackEligibility.REFUSALS.inUnknownRoom();
        }
        try {
            var workspace = cachedWorkspace();
            return SlackEligibility.checkUser(cachedUser(account.id()), account.id(), workspace);
        } catch (LookupException e) {
            return SlackEligibility.REFUSALS.afterFailedLookup(e);
        }
    }

    /// Returns why the bot does not answer in this place at the moment. Slack reports with each message whether its
    /// channel is shared, but not with a command. May take seconds.
    public Optional<Refusal> refusalFor(Place place) {
        return SlackLocation.of(place)
                .filter(location -> location.kind() == SlackLocation.Kind.COMMAND && !location.isDirect())
                .flatMap(location -> refusalFor(location.channel()))
                .map(refusal -> new Refusal(refusal.code(), "I did nothing.", refusal.why(), refusal.instead()));
    }

    private Optional<Refusal> refusalFor(String channel) {
        try {
            var workspace = cachedWorkspace();
            return SlackEligibility.checkRoom(cachedRoom(channel), channel, workspace);
        } catch (LookupException e) {
            return SlackEligibility.REFUSALS.afterFailedLookup(e);
        }
    }

    /// Checks whether the bot is missing from this channel. Returns false if Slack does not answer before the command
    /// must be acknowledged.
    public boolean isBotAbsent(String channel) {
        if (channel.isEmpty() || SlackLocation.isDirect(channel)) {
            return false;
        }
        var lookup = new FutureTask<>(() -> !cachedRoom(channel).isMember());
        Thread.startVirtualThread(lookup);
        try {
            return lookup.get(COMMAND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return e.getCause() instanceof LookupException no && no.error().equals("channel_not_found");
        } catch (TimeoutException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Drops an account from the cache after Slack reported a change.
    public void invalidateUser(String user) {
        users.invalidate(user);
    }

    private static <T> T getOrFetch(Cache<String, T> cache, String key, Supplier<T> asked) {
        var known = cache.getIfPresent(key);
        if (known != null) {
            return known;
        }
        var fresh = asked.get();
        cache.put(key, fresh);
        return fresh;
    }

    private Workspace cachedWorkspace() {
        return getOrFetch(
                workspaces,
                "",
                () -> toWorkspace(callOrThrow("auth.test", slack -> slack.authTest(request -> request))));
    }

    static Workspace toWorkspace(AuthTestResponse answer) {
        return new Workspace(
                Objects.requireNonNullElse(answer.getTeamId(), ""),
                Objects.requireNonNullElse(answer.getEnterpriseId(), ""));
    }

    private User cachedUser(String id) {
        return getOrFetch(users, id, () -> {
            var answer = callOrThrow("users.info", slack -> slack.usersInfo(request -> request.user(id)));
            return Objects.requireNonNullElseGet(answer.getUser(), User::new);
        });
    }

    private Conversation cachedRoom(String id) {
        return getOrFetch(rooms, id, () -> {
            var method = "conversations.info";
            awaitTurn(method);
            var answer = callOrThrow(method, slack -> slack.conversationsInfo(request -> request.channel(id)));
            return Objects.requireNonNullElseGet(answer.getChannel(), Conversation::new);
        });
    }

    private void awaitTurn(String method) {
        try {
            if (!roomLookupLimiter.awaitTurn(clock, TURN_TIMEOUT)) {
                throw new LookupException(method + " was not called, because too many lookups are waiting");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LookupException(method + " was not called, because Quorate is shutting down");
        }
    }

    /// Waits out a short rate limit, because a voter would rather wait a few seconds than vote again.
    private void awaitPause(String method) {
        var left = pauses.remaining(method);
        if (left.compareTo(MAX_PAUSE) > 0) {
            throw new LookupException(method + " is rate-limited for another " + left.toSeconds() + " s");
        }
        try {
            if (left.isPositive()) {
                clock.pause(left);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LookupException(method + " was not called, because Quorate is shutting down");
        }
    }

    private <R extends SlackApiTextResponse> R callOrThrow(String method, SlackCall<R> call) {
        awaitPause(method);
        try {
            var answer = call.sendWith(methods);
            if (!answer.isOk()) {
                throw new LookupException(
                        method + " was answered `" + answer.getError() + "`", String.valueOf(answer.getError()));
            }
            return answer;
        } catch (SlackApiException e) {
            if (e.getResponse().code() == 429) {
                pauses.beginPause(
                        method, SlackClient.parseRetryAfter(e.getResponse().header("Retry-After")));
            }
            throw new LookupException(
                    method + " was answered " + e.getResponse().code());
        } catch (IOException e) {
            throw new LookupException(method + " got no answer: " + e.getMessage());
        }
    }

    /// Entries expire by the given clock, which tests can advance.
    static <T> Cache<String, T> newCache(Clock clock, Duration life) {
        return Caffeine.newBuilder()
                .maximumSize(CACHE_SIZE)
                .expireAfterWrite(life)
                .ticker(() -> clock.elapsed().toNanos())
                .build();
    }
}
