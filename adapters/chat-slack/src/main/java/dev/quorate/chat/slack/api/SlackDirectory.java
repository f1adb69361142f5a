package dev.quorate.chat.slack.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.slack.api.methods.response.auth.AuthTestResponse;
import com.slack.api.model.Conversation;
import com.slack.api.model.User;
import dev.quorate.core.delivery.chat.ChatLookup;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/// Looks up accounts and rooms in Slack. Answers are cached for a minute. A failed lookup causes a refusal and is
/// never cached.
public final class SlackDirectory {
    private static final Duration CACHE_TTL = Duration.ofSeconds(60);

    /// Slack wants a command acknowledged within three seconds.
    private static final Duration COMMAND_TIMEOUT = Duration.ofMillis(1_500);

    private static final int CACHE_SIZE = 10_000;
    private static final Set<String> NOT_FOUND_ERRORS =
            Set.of("user_not_found", "user_not_visible", "channel_not_found");

    /// When a hundred rooms vote at once, the last one's turn comes after a minute and a half.
    private static final Duration TURN_TIMEOUT = Duration.ofMinutes(2);

    private final SlackClient api;
    private final SlackToken token;
    private final Clock clock;
    private final RateLimiter roomLookupLimiter;
    private final Cache<String, User> users;
    private final Cache<String, Conversation> rooms;
    private final Cache<String, Workspace> workspaces;

    /// The workspace that the bot belongs to; `enterprise` is empty outside Enterprise Grid.
    record Workspace(String team, String enterprise) {}

    public SlackDirectory(SlackClient api, SlackToken token, Clock clock) {
        this.api = api;
        this.token = token;
        this.clock = clock;
        roomLookupLimiter = SlackDialect.newTier3Limiter();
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
        return SlackEligibility.REFUSALS.refuseUnlessConfirmed(
                () -> checkAccount(account.id()).or(() -> checkRoom(channel.get())));
    }

    /// Returns why this account may not ask for a plan at the moment. Facts about the room arrive with the message.
    public Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        if (SlackLocation.channelOf(place).isEmpty() || !account.chat().equals(SlackLocation.CHAT_NAME)) {
            return SlackEligibility.REFUSALS.inUnknownRoom();
        }
        return SlackEligibility.REFUSALS.refuseUnlessConfirmed(() -> checkAccount(account.id()));
    }

    /// Returns why the bot does not answer in this place at the moment. Slack reports with each message whether its
    /// channel is shared, but not with a command. May take seconds.
    public Optional<Refusal> refusalFor(Place place) {
        return SlackLocation.of(place)
                .filter(location -> location.kind() == SlackLocation.Kind.COMMAND && !location.isDirect())
                .flatMap(location ->
                        SlackEligibility.REFUSALS.refuseUnlessConfirmed(() -> checkRoom(location.channel())))
                .map(refusal -> new Refusal(refusal.code(), "I did nothing.", refusal.why(), refusal.instead()));
    }

    Optional<Refusal> checkAccount(String id) {
        return cachedUser(id)
                .map(user -> SlackEligibility.checkUser(user, cachedWorkspace()))
                .orElseGet(SlackEligibility::refuseUnknownUser);
    }

    Optional<Refusal> checkRoom(String id) {
        return cachedRoom(id)
                .map(room -> SlackEligibility.checkRoom(room, cachedWorkspace()))
                .orElseGet(SlackEligibility::refuseUnseenRoom);
    }

    /// Checks whether the bot is missing from this channel. Returns false if Slack does not answer before the command
    /// must be acknowledged.
    public boolean isBotAbsent(String channel) {
        if (channel.isEmpty() || SlackLocation.isDirect(channel)) {
            return false;
        }
        var lookup = Deadline.start(
                () -> !cachedRoom(channel).map(Conversation::isMember).orElse(false));
        try {
            return lookup.get(NetworkDeadline.of(COMMAND_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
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

    private static <T> Optional<T> getOrFetch(Cache<String, T> cache, String key, Supplier<Optional<T>> lookup) {
        var known = cache.getIfPresent(key);
        if (known != null) {
            return Optional.of(known);
        }
        var fresh = lookup.get();
        fresh.ifPresent(found -> cache.put(key, found));
        return fresh;
    }

    private Workspace cachedWorkspace() {
        return getOrFetch(workspaces, "", () -> Optional.of(ChatLookup.fetch(clock, this::readWorkspace)))
                .orElseThrow();
    }

    private Result<Workspace> readWorkspace() {
        var result = api.call("auth.test", slack -> slack.authTest(request -> request), SlackDirectory::toWorkspace);
        return ChatLookup.requireComplete(
                result,
                "auth.test",
                ours -> !ours.team().isEmpty() || !ours.enterprise().isEmpty());
    }

    private static Workspace toWorkspace(AuthTestResponse answer) {
        return new Workspace(
                Objects.requireNonNullElse(answer.getTeamId(), ""),
                Objects.requireNonNullElse(answer.getEnterpriseId(), ""));
    }

    private Optional<User> cachedUser(String id) {
        return getOrFetch(users, id, () -> fetch("users.info", "user", id, InfoResponse::parseUser, User::getId));
    }

    Optional<Conversation> cachedRoom(String id) {
        return getOrFetch(rooms, id, () -> {
            ChatLookup.awaitTurn(clock, roomLookupLimiter, TURN_TIMEOUT);
            return fetch("conversations.info", "channel", id, InfoResponse::parseChannel, Conversation::getId);
        });
    }

    /// Returns empty if Slack says that it has no such user or channel for us.
    private <T> Optional<T> fetch(
            String method, String argument, String id, Function<InfoResponse, T> parse, Function<T, String> idOf) {
        SlackCall<InfoResponse> call = slack -> slack.postFormWithTokenAndParseResponse(
                form -> form.add(argument, id), method, token.secret(), InfoResponse.class);
        return ChatLookup.fetch(clock, () -> {
            var result = api.call(method, call, parse);
            if (result instanceof Result.Refused<T> no && NOT_FOUND_ERRORS.contains(no.error())) {
                return new Result.Done<>(Optional.<T>empty());
            }
            return ChatLookup.requireComplete(result, method, found -> id.equals(idOf.apply(found)))
                    .map(Optional::of);
        });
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
