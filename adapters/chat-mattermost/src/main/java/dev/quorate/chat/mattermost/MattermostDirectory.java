package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.AccountRefusals;
import dev.quorate.core.delivery.chat.ChatLookup;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import java.util.Optional;
import java.util.Set;

/// Checks accounts and channels with the server, without a cache.
record MattermostDirectory(MattermostRest rest, Clock clock) {
    private static final String ADVICE =
            "Use a regular member's account in a channel that is not shared with another server, or use the console.";
    private static final String BOT_ADVICE =
            "Add the bot to the team and the channel, or correct the channel's id in the configuration.";
    private static final AccountRefusals REFUSALS = new AccountRefusals("Mattermost", ADVICE);

    /// The server's ids for a user, channel or membership that does not exist, or that the bot may not see.
    private static final Set<String> NOT_FOUND_ERRORS = Set.of(
            "app.user.missing_account.const",
            "app.channel.get.existing.app_error",
            "app.channel.get_member.missing.app_error",
            "api.context.permissions.app_error");

    /// Returns why this account may not decide in this channel at the moment. May take seconds.
    Optional<Refusal> refusalFor(String user, String channel) {
        return REFUSALS.refuseUnlessConfirmed(
                () -> checkUser(user).or(() -> checkChannel(channel)).or(() -> checkMembership(user, channel)));
    }

    /// Returns why the bot does not answer in this channel at the moment. May take seconds.
    Optional<Refusal> refusalFor(String channel) {
        return REFUSALS.refuseUnlessConfirmed(() -> checkChannel(channel))
                .flatMap(no -> refuse(no.code(), no.why(), no.instead()));
    }

    Optional<Refusal> checkBotMembership(String channel) {
        return fetch("channels/" + channel + "/members/me", "channel_id", channel)
                        .isPresent()
                ? Optional.empty()
                : refuse(RefusalCode.WRONG_ROOM, "I am not in this channel.", BOT_ADVICE);
    }

    Optional<Refusal> checkChannel(String id) {
        var channel = fetch("channels/" + id, "id", id);
        if (channel.isEmpty()) {
            return refuse(RefusalCode.WRONG_ROOM, "I cannot see this channel.", BOT_ADVICE);
        }
        var problem = channelProblem(channel.get());
        return problem.isEmpty() ? Optional.empty() : refuse(RefusalCode.WRONG_ROOM, problem, ADVICE);
    }

    private static String channelProblem(JsonNode channel) {
        if (channel.path("delete_at").asLong(0) != 0) {
            return "This channel is archived.";
        }
        return channel.path("shared").asBoolean() ? "This channel is shared with another server." : "";
    }

    Optional<Refusal> checkUser(String id) {
        var problem = fetch("users/" + id, "id", id)
                .map(MattermostDirectory::accountProblem)
                .orElse("Mattermost knows no such account.");
        return problem.isEmpty() ? Optional.empty() : refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, problem, ADVICE);
    }

    Optional<Refusal> checkMembership(String user, String channel) {
        return fetch("channels/" + channel + "/members/" + user, "user_id", user)
                        .isPresent()
                ? Optional.empty()
                : refuse(
                        RefusalCode.ACCOUNT_NOT_TRUSTED,
                        "This Mattermost account is not a member of the channel.",
                        "Join the channel, and try again.");
    }

    private static String accountProblem(JsonNode user) {
        if (user.path("delete_at").asLong(-1) != 0) {
            return "This Mattermost account is deactivated.";
        }
        if (user.path("is_bot").asBoolean()) {
            return "This Mattermost account is a program.";
        }
        if (!user.path("remote_id").asText("").isEmpty()) {
            return "This Mattermost account belongs to another server.";
        }
        return user.path("roles").asText().contains("system_guest") ? "This Mattermost account is a guest." : "";
    }

    /// Returns the object that has `id` in the field `idField`, or empty if the server says that it has none for us.
    private Optional<JsonNode> fetch(String path, String idField, String id) {
        return ChatLookup.fetch(clock, () -> {
            var result = rest.get(path);
            if (result instanceof Result.Refused<JsonNode> no && NOT_FOUND_ERRORS.contains(no.error())) {
                return new Result.Done<>(Optional.<JsonNode>empty());
            }
            return ChatLookup.requireComplete(
                            result,
                            "GET " + path,
                            found -> id.equals(found.path(idField).asText()))
                    .map(Optional::of);
        });
    }

    private static Optional<Refusal> refuse(RefusalCode code, String why, String instead) {
        return Optional.of(new Refusal(code, "I did nothing.", why, instead));
    }
}
