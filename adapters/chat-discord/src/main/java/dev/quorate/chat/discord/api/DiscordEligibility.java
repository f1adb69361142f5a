package dev.quorate.chat.discord.api;

import static dev.quorate.core.delivery.chat.AccountRefusals.refuse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.AccountRefusals;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// Pure checks that refuse accounts and rooms that may not decide, with advice. Missing or unknown data in Discord's
/// answer leads to a refusal. Source: discord-api-docs, developers/resources/{guild,user,channel}.mdx.
final class DiscordEligibility {
    private static final String ACCOUNT_ADVICE = "Let a full member of this server do it.";
    private static final String ROOM_ADVICE =
            "Decide in a text channel of a server that the configuration names under guilds.";

    static final AccountRefusals REFUSALS = new AccountRefusals("Discord", ROOM_ADVICE);

    private static final int TEXT_CHANNEL = 0;
    private static final int DIRECT_CHANNEL = 1;
    private static final int GROUP_CHANNEL = 3;
    private static final int PUBLIC_THREAD = 11;
    private static final int PRIVATE_THREAD = 12;

    /// The account of a team, or of an app that answers over HTTP.
    private static final int USER_IS_PROGRAM = (1 << 10) | (1 << 19);

    private static final int MEMBER_IS_GUEST = 1 << 4;

    /// The member is quarantined for a name or a tag that AutoMod blocks.
    private static final int MEMBER_IS_QUARANTINED = (1 << 7) | (1 << 10);

    private DiscordEligibility() {}

    static Optional<Refusal> checkGuildMember(JsonNode member, Instant now) {
        var user = member.path("user");
        if (isSet(user.path("bot")) || isSet(user.path("system")) || isAppAccount(user)) {
            return refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, "This Discord account is a program.", ACCOUNT_ADVICE);
        }
        if (!member.path("joined_at").isTextual()) {
            return refuse(
                    RefusalCode.ACCOUNT_NOT_TRUSTED,
                    "This Discord account was invited and has not joined yet.",
                    ACCOUNT_ADVICE);
        }
        if (isSet(member.path("pending"))) {
            return refuse(
                    RefusalCode.ACCOUNT_NOT_TRUSTED,
                    "This Discord account has not accepted the rules of the server yet.",
                    ACCOUNT_ADVICE);
        }
        if (hasAnyFlag(member.path("flags"), MEMBER_IS_GUEST)) {
            return refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, "This Discord account is a guest.", ACCOUNT_ADVICE);
        }
        if (hasAnyFlag(member.path("flags"), MEMBER_IS_QUARANTINED)) {
            return refuse(
                    RefusalCode.ACCOUNT_NOT_TRUSTED, "AutoMod has quarantined this Discord account.", ACCOUNT_ADVICE);
        }
        if (isTimedOut(member.path("communication_disabled_until"), now)) {
            return refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, "This Discord account is timed out.", ACCOUNT_ADVICE);
        }
        return Optional.empty();
    }

    static Optional<Refusal> checkRoom(JsonNode room, Set<String> guilds) {
        var type = room.path("type").asInt(-1);
        if (type == DIRECT_CHANNEL || type == GROUP_CHANNEL) {
            return REFUSALS.inDirectMessage();
        }
        if (!guilds.contains(room.path("guild_id").asText())) {
            return refuse(
                    RefusalCode.WRONG_ROOM,
                    "This channel belongs to a server that the configuration does not name.",
                    ROOM_ADVICE);
        }
        if (type != TEXT_CHANNEL) {
            return refuse(RefusalCode.WRONG_ROOM, "This is not a text channel.", ROOM_ADVICE);
        }
        return Optional.empty();
    }

    /// Checks the thread. `room` is the channel that should contain it, and has already passed its check.
    static Optional<Refusal> checkThread(JsonNode thread, JsonNode room) {
        var type = thread.path("type").asInt(-1);
        if (type == PRIVATE_THREAD) {
            return refuse(
                    RefusalCode.WRONG_ROOM,
                    "Votes and commands do not count in private threads, because not everybody sees them.",
                    ROOM_ADVICE);
        }
        var guild = room.path("guild_id").asText();
        if (type != PUBLIC_THREAD
                || !thread.path("parent_id").asText().equals(room.path("id").asText())
                || !thread.path("guild_id").asText().equals(guild)) {
            return refuse(RefusalCode.WRONG_ROOM, "This thread belongs to another channel.", ROOM_ADVICE);
        }
        return Optional.empty();
    }

    static Optional<Refusal> refuseUnseenRoom() {
        return refuse(
                RefusalCode.WRONG_ROOM,
                "There is no such channel, or I may not see it.",
                "Give my role View Channel there, or correct the channel's id in the configuration.");
    }

    static Optional<Refusal> refuseNotInGuild() {
        return refuse(
                RefusalCode.ACCOUNT_NOT_TRUSTED,
                "This Discord account is not a member of this server.",
                ACCOUNT_ADVICE);
    }

    /// Treats any value that is present and not `false` as set.
    private static boolean isSet(JsonNode flag) {
        return !flag.isMissingNode() && !flag.isNull() && (!flag.isBoolean() || flag.asBoolean());
    }

    private static boolean isAppAccount(JsonNode user) {
        return hasAnyFlag(user.path("flags"), USER_IS_PROGRAM)
                || hasAnyFlag(user.path("public_flags"), USER_IS_PROGRAM)
                || user.path("discriminator").asText().equals("0000");
    }

    private static boolean hasAnyFlag(JsonNode flags, int wanted) {
        return !flags.isMissingNode() && (!flags.isIntegralNumber() || (flags.asLong() & wanted) != 0);
    }

    private static boolean isTimedOut(JsonNode until, Instant now) {
        if (until.isMissingNode() || until.isNull()) {
            return false;
        }
        return Utc.parse(until.asText()).map(end -> end.isAfter(now)).orElse(true);
    }
}
