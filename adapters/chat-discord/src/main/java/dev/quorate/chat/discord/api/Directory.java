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
public final class Directory {
    private static final Duration FRESH = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MOST = 10_000;

    private final Rest rest;
    private final Set<String> guilds;
    private final Clock clock;
    private final Cache<String, Optional<JsonNode>> members;
    private final Cache<String, Optional<JsonNode>> channels;

    /// - `guilds`: the ids of the allowed servers; decisions from any other server are refused
    public Directory(Rest rest, Set<String> guilds, Clock clock) {
        this.rest = rest;
        this.guilds = Set.copyOf(guilds);
        this.clock = clock;
        members = cache(clock, FRESH);
        channels = cache(clock, FRESH);
    }

    /// Returns why this account may not decide in this place at the moment. May take seconds.
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        return refusalFor(account, place, this::channel);
    }

    /// Returns why this account may not ask for a plan at the moment. Looks up the room without the cache.
    public Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        return refusalFor(account, place, this::channelNow);
    }

    private Optional<Refusal> refusalFor(
            People.Account account, Place place, Function<String, Optional<JsonNode>> channels) {
        var channel = DiscordLocation.channel(place);
        if (channel.isEmpty() || !account.chat().equals(DiscordLocation.CHAT) || !DiscordLocation.isId(account.id())) {
            return AccountEligibility.REFUSALS.inUnknownRoom();
        }
        try {
            var room = channels.apply(channel.get()).orElseThrow(() -> new LookupException("it knows no such channel"));
            return AccountEligibility.aboutRoom(room, channel.get(), guilds)
                    .or(() -> aboutThread(place, room, channels))
                    .or(() -> aboutMember(account.id(), room.path("guild_id").asText()));
        } catch (LookupException e) {
            return AccountEligibility.REFUSALS.afterFailedLookup(e);
        }
    }

    /// Checks the thread, if there is one. A click on a card without a thread counts as made in the channel.
    private static Optional<Refusal> aboutThread(
            Place place, JsonNode room, Function<String, Optional<JsonNode>> channels) {
        return DiscordLocation.of(place)
                .flatMap(DiscordLocation::thread)
                .flatMap(channels)
                .flatMap(thread -> AccountEligibility.aboutThread(thread, room));
    }

    /// Checks the membership. Non-members are cached too, so that they cannot use up the calls that members need.
    private Optional<Refusal> aboutMember(String user, String guild) {
        var call = Call.get("guilds/{}/members/{}", guild, user);
        return members.get(guild + "/" + user, _ -> fetch(call, Codes.UNKNOWN_MEMBER, Codes.UNKNOWN_USER))
                .map(member -> AccountEligibility.aboutMember(member, user, clock.now()))
                .orElseGet(AccountEligibility::notAMember);
    }

    /// Returns the channel, or empty if there is none. Empty is not cached: the next message may create the thread.
    private Optional<JsonNode> channel(String id) {
        var channel = channels.get(id, this::channelNow);
        if (channel.isEmpty()) {
            channels.invalidate(id);
        }
        return channel;
    }

    private Optional<JsonNode> channelNow(String id) {
        return fetch(Call.get("channels/{}", id), Codes.UNKNOWN_CHANNEL);
    }

    /// Empty if Discord answers with one of the error codes `notFound`.
    private Optional<JsonNode> fetch(Call call, int... notFound) {
        return switch (rest.call(call, TIMEOUT)) {
            case Reply.Done(var body) -> Optional.of(body);
            case Reply.No no when no.isAny(notFound) -> Optional.empty();
            case Reply.No no -> throw new LookupException("it answered " + Advice.error(no));
            case Reply.Later(var pause) ->
                throw new LookupException("it wants no question for " + pause.toSeconds() + " s");
            case Reply.Unreached(var why) -> throw new LookupException(why);
            case Reply.Unknown(var why) -> throw new LookupException(why);
        };
    }

    /// Entries expire by the given clock, which tests can advance.
    static <K, V> Cache<K, V> cache(Clock clock, Duration life) {
        return Caffeine.newBuilder()
                .maximumSize(MOST)
                .expireAfterWrite(life)
                .ticker(() -> clock.elapsed().toNanos())
                .build();
    }
}
