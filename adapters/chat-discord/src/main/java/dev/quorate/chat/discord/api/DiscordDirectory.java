package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.quorate.core.delivery.chat.ChatLookup;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Looks up accounts and rooms in Discord. Answers are cached for a minute. A failed lookup causes a refusal and is
/// never cached. Concurrent callers share one call. Roles are not looked up, because they grant no authority here.
public final class DiscordDirectory {
    private static final Duration CACHE_TTL = Duration.ofSeconds(60);
    private static final int CACHE_SIZE = 10_000;

    private final DiscordRest rest;
    private final Set<String> guilds;
    private final Clock clock;
    private final Cache<String, RestReply> guildMembers;
    private final Cache<String, RestReply> channels;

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

    private Optional<Refusal> refusalFor(People.Account account, Place place, Function<String, RestReply> channels) {
        var channel = DiscordLocation.channelOf(place);
        if (channel.isEmpty()
                || !account.chat().equals(DiscordLocation.CHAT_NAME)
                || !DiscordLocation.isId(account.id())) {
            return DiscordEligibility.REFUSALS.inUnknownRoom();
        }
        return DiscordEligibility.REFUSALS.refuseUnlessConfirmed(() -> checkRoom(
                channels.apply(channel.get()),
                room -> checkThread(place, room, channels)
                        .or(() -> checkGuildMember(
                                account.id(), room.path("guild_id").asText()))));
    }

    /// Checks the channel, and passes it to `next` if votes count there.
    Optional<Refusal> checkRoom(RestReply channel, Function<JsonNode, Optional<Refusal>> next) {
        return channel instanceof RestReply.Done(var room)
                ? DiscordEligibility.checkRoom(room, guilds).or(() -> next.apply(room))
                : DiscordEligibility.refuseUnseenRoom();
    }

    /// Checks the thread, if there is one. A click on a card without a thread counts as made in the channel.
    private static Optional<Refusal> checkThread(Place place, JsonNode room, Function<String, RestReply> channels) {
        return DiscordLocation.of(place)
                .flatMap(DiscordLocation::thread)
                .map(channels)
                .flatMap(reply -> {
                    if (reply instanceof RestReply.Refused no && no.hasCode(DiscordErrorCodes.UNKNOWN_CHANNEL)) {
                        return Optional.empty();
                    }
                    return reply instanceof RestReply.Done(var thread)
                            ? DiscordEligibility.checkThread(thread, room)
                            : DiscordEligibility.refuseUnseenRoom();
                });
    }

    /// Checks the membership. Non-members are cached too, so that they cannot use up the calls that members need.
    Optional<Refusal> checkGuildMember(String user, String guild) {
        var call = RestCall.get("guilds/{}/members/{}", guild, user);
        var reply = guildMembers.get(
                guild + "/" + user,
                _ -> fetch(call, "/user/id", DiscordErrorCodes.UNKNOWN_MEMBER, DiscordErrorCodes.UNKNOWN_USER));
        return reply instanceof RestReply.Done(var member)
                ? DiscordEligibility.checkGuildMember(member, clock.now())
                : DiscordEligibility.refuseNotInGuild();
    }

    /// A missing channel is not cached: the next message may create the thread.
    private RestReply cachedChannel(String id) {
        var channel = channels.get(id, this::fetchChannel);
        if (channel instanceof RestReply.Refused) {
            channels.invalidate(id);
        }
        return channel;
    }

    RestReply fetchChannel(String id) {
        return fetch(
                RestCall.get("channels/{}", id),
                "/id",
                DiscordErrorCodes.UNKNOWN_CHANNEL,
                DiscordErrorCodes.MISSING_ACCESS);
    }

    /// Returns `Done` with an object that has the call's last id at `idPointer`, or `Refused` with a code of
    /// `notFound`.
    private RestReply fetch(RestCall call, String idPointer, int... notFound) {
        var id = call.ids().getLast();
        return ChatLookup.fetch(clock, () -> {
            var reply = rest.call(call);
            if (reply instanceof RestReply.Refused no && no.hasCode(notFound)) {
                return new Result.Done<>(reply);
            }
            var foundId =
                    DiscordErrors.toResult(reply, body -> body.at(idPointer).asText());
            return ChatLookup.requireComplete(foundId, call.name(), id::equals).map(_ -> reply);
        });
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
