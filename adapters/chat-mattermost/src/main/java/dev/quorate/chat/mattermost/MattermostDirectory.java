package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import java.util.Optional;
import java.util.function.Function;

/// Checks accounts and channels with the server, without a cache.
public final class MattermostDirectory implements AutoCloseable {
    private final MattermostRest rest;

    public MattermostDirectory(MattermostSettings settings) {
        this(new MattermostRest(settings));
    }

    MattermostDirectory(MattermostRest rest) {
        this.rest = rest;
    }

    /// Returns why the bot cannot serve in this channel; empty if it can.
    public Optional<Refusal> checkBotAccess(String channel) {
        return checkChannel(channel)
                .or(() -> refusalFor(
                        RefusalCode.WRONG_ROOM,
                        "channels/" + channel + "/members/me",
                        "the bot's membership",
                        _ -> ""));
    }

    Optional<Refusal> checkChannel(String channel) {
        return refusalFor(
                RefusalCode.WRONG_ROOM, "channels/" + channel, "this channel", MattermostDirectory::channelProblem);
    }

    private static String channelProblem(JsonNode channel) {
        if (channel.path("delete_at").asLong(0) != 0) {
            return "This channel is archived.";
        }
        return channel.path("shared").asBoolean() ? "This channel is shared with another server." : "";
    }

    Optional<Refusal> checkAccount(String user, String channel) {
        var membership = "channels/" + channel + "/members/" + user;
        return refusalFor(
                        RefusalCode.ACCOUNT_NOT_TRUSTED,
                        "users/" + user,
                        "this account",
                        MattermostDirectory::accountProblem)
                .or(() -> checkChannel(channel))
                .or(() -> refusalFor(
                        RefusalCode.ACCOUNT_NOT_TRUSTED,
                        membership,
                        "this account's membership of the channel",
                        _ -> ""));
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

    /// - `code`: for an objection. A failed lookup has its own code.
    private Optional<Refusal> refusalFor(
            RefusalCode code, String path, String what, Function<JsonNode, String> objection) {
        var unconfirmed = "Mattermost does not confirm " + what + ": ";
        var later = "Try again in a minute, or use the console.";
        return switch (rest.get(path).map(objection)) {
            case Result.Done<String>(var why) ->
                why.isEmpty()
                        ? Optional.empty()
                        : refuse(
                                code,
                                why,
                                "Use a regular member's account in a channel that is not shared with another server,"
                                        + " or use the console.");
            case Result.Refused<String>(var error, var whatToDo, _) ->
                refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, unconfirmed + error + ".", whatToDo);
            case Result.Unreached<String>(var why) ->
                refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, unconfirmed + why + ".", later);
            case Result.Unknown<String>(var why) ->
                refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, unconfirmed + why + ".", later);
            case Result.Later<String> _ ->
                refuse(RefusalCode.ACCOUNT_NOT_TRUSTED, unconfirmed + "it is rate-limiting my requests.", later);
        };
    }

    private static Optional<Refusal> refuse(RefusalCode code, String why, String instead) {
        return Optional.of(new Refusal(code, "I did nothing.", why, instead));
    }

    @Override
    public void close() {
        rest.close();
    }
}
