package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.quorate.core.delivery.chat.AccountRefusals.LookupException;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.People;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Looks up accounts and rooms in Discord. Answers are cached for a minute. A failed lookup causes a refusal and is
/// never cached. Concurrent callers share one call. Roles are not looked up, because they grant no authority here.
public final class DiscordDirectory {
    private static final Duration CACHE_TTL = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int CACHE_SIZE = 10_000;

    private final DiscordRest rest;
    private final Set<String> guilds;
    private final Clock clock;
    private final Cache<String, Optional<JsonNode>> guildMembers;
    private final Cache<String, Optional<JsonNode>> channels;

    /// - `guilds`: the ids of the allowed servers; decisions from any other server are refused
    public DiscordDirectory(DiscordRest rest, Set<String> guilds, Clock clock) {
        this.rest = rest;
        this.guilds = Set.copyOf(guilds);
        this.clock = clock;
        guildMembers = newCache(clock, CACHE_TTL);
        channels = newCache(clock, CACHE_TTL);
    }

    /// Returns why this account may not decide in this place at the moment. May take seconds.
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        return refusalFor(account, place, this::cachedChannel);
    }

    /// Returns why this account may not ask for a plan at the moment. Looks up the room without the cache.
    public Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        return refusalFor(account, place, this::fetchChannel);
    }

    private Optional<Refusal> refusalFor(
            People.Account account, Place place, Function<String, Optional<JsonNode>> channels) {
        var channel = DiscordLocation.channelOf(place);
        if (channel.isEmpty()
                || !account.chat().equals(DiscordLocation.CHAT_NAME)
                || !DiscordLocation.isId(account.id())) {
            return DiscordEligibility.REFUSALS.inUnknownRoom();
        }
        try {
            var room = channels.apply(channel.get()).orElseThrow(() -> new LookupException("it knows no such channel"));
            return DiscordEligibility.checkRoom(room, channel.get(), guilds)
                    .or(() -> checkThread(place, room, channels))
                    .or(() ->
                            checkGuildMember(account.id(), room.path("guild_id").asText()));
        } catch (LookupException e) {
            return DiscordEligibility.REFUSALS.afterFailedLookup(e);
        }
    }

    /// Checks the thread, if there is one. A click on a card without a thread counts as made in the channel.
    private static Optional<Refusal> checkThread(
            Place place, JsonNode room, Function<String, Optional<JsonNode>> channels) {
        return DiscordLocation.of(place)
                .flatMap(DiscordLocation::thread)
                .flatMap(channels)
                .flatMap(thread -> DiscordEligibility.checkThread(thread, room));
    }

    /// Checks the membership. Non-members are cached too, so that they cannot use up the calls that members need.
    private Optional<Refusal> checkGuildMember(String user, String guild) {
        var call = RestCall.get("guilds/{}/members/{}", guild, user);
        return guildMembers
                .get(
                        guild + "/" + user,
                        _ -> fetch(call, DiscordErrorCodes.UNKNOWN_MEMBER, DiscordErrorCodes.UNKNOWN_USER))
                .map(member -> DiscordEligibility.checkGuildMember(member, user, clock.now()))
                .orElseGet(DiscordEligibility::refuseNotInGuild);
    }

    /// Returns the channel, or empty if there is none. Empty is not cached: the next message may create the thread.
    private Optional<JsonNode> cachedChannel(String id) {
        var channel = channels.get(id, this::fetchChannel);
        if (channel.isEmpty()) {
            channels.invalidate(id);
        }
        return channel;
    }

    private Optional<JsonNode> fetchChannel(String id) {
        return fetch(RestCall.get("channels/{}", id), DiscordErrorCodes.UNKNOWN_CHANNEL);
    }

    /// Empty if Discord answers with one of the error codes `notFound`.
    private Optional<JsonNode> fetch(RestCall call, int... notFound) {
        return switch (rest.call(call, TIMEOUT)) {
            case RestReply.Done(var body) -> Optional.of(body);
            case RestReply.Refused refused when refused.hasCode(notFound) -> Optional.empty();
            case RestReply.Refused refused ->
                throw new LookupException("it answered " + DiscordErrors.describeError(refused));
            case RestReply.RetryLater(var pause) ->
                throw new LookupException("it is rate-limiting me for " + pause.toSeconds() + " s");
            case RestReply.Unreached(var why) -> throw new LookupException(why);
            case RestReply.Unknown(var why) -> throw new LookupException(why);
        };
    }

    /// Entries expire by the given clock, which tests can advance.
    static <K, V> Cache<K, V> newCache(Clock clock, Duration life) {
        return Caffeine.newBuilder()
                .maximumSize(CACHE_SIZE)
                .expireAfterWrite(life)
                .ticker(() -> clock.elapsed().toNanos())
                .build();
    }
}
