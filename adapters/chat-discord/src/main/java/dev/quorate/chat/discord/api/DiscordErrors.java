package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.Result;
import java.util.function.Function;

/// Turns Discord's replies into results for the sender, with advice on what a person can do about a refusal.
final class DiscordErrors {
    private DiscordErrors() {}

    static <T> Result<T> toResult(RestReply reply, Function<JsonNode, T> value) {
        return switch (reply) {
            case RestReply.Done(var body) -> new Result.Done<>(value.apply(body));
            case RestReply.RetryLater(var pause) -> new Result.Later<>(pause);
            case RestReply.Unreached(var why) -> new Result.Unreached<>(why);
            case RestReply.Unknown(var why) -> new Result.Unknown<>(why);
            case RestReply.Refused refused -> toRefusal(refused);
        };
    }

    /// Converts the reply to a call about a single message: its refusal does not block the channel's other messages.
    static <T> Result<T> toMessageResult(RestReply reply, Function<JsonNode, T> value) {
        Result<T> outcome = toResult(reply, value);
        return outcome instanceof Result.Refused<T>(var error, var whatToDo, var scope) && scope == Result.Scope.CHANNEL
                ? new Result.Refused<>(error, whatToDo, Result.Scope.MESSAGE)
                : outcome;
    }

    private static <T> Result<T> toRefusal(RestReply.Refused refused) {
        var isAccount = refused.status() == 401 || isNotFromDiscord(refused);
        return new Result.Refused<>(
                describeError(refused), adviceFor(refused), isAccount ? Result.Scope.ACCOUNT : scopeOf(refused));
    }

    /// Checks whether the reply came from another server, another API version or a proxy. Discord itself has a code
    /// for every 404 and a message for every refusal. A 413 does not count: proxies limit the body's size too.
    private static boolean isNotFromDiscord(RestReply.Refused refused) {
        return refused.code() == 0
                && (refused.status() == 404 || (refused.message().isEmpty() && refused.status() != 413));
    }

    static String describeError(RestReply.Refused refused) {
        return refused.code() == 0 ? "HTTP " + refused.status() : refused.code() + " " + refused.message();
    }

    private static Result.Scope scopeOf(RestReply.Refused refused) {
        return switch (refused.code()) {
            case DiscordErrorCodes.UNKNOWN_CHANNEL,
                    DiscordErrorCodes.MISSING_ACCESS,
                    DiscordErrorCodes.MISSING_PERMISSIONS,
                    DiscordErrorCodes.CANNOT_MESSAGE_USER -> Result.Scope.CHANNEL;
            case DiscordErrorCodes.THREAD_LOCKED,
                    DiscordErrorCodes.THREAD_ARCHIVED,
                    DiscordErrorCodes.TOO_MANY_THREADS -> Result.Scope.THREAD;
            case DiscordErrorCodes.INVALID_FORM,
                    DiscordErrorCodes.AUTOMOD_MESSAGE,
                    DiscordErrorCodes.AUTOMOD_TITLE,
                    DiscordErrorCodes.HARMFUL_LINK -> Result.Scope.MESSAGE;
            default -> refused.status() == 403 ? Result.Scope.UNCLEAR : Result.Scope.MESSAGE;
        };
    }

    static String adviceFor(RestReply.Refused refused) {
        if (refused.status() == 401) {
            return "Discord rejects the bot's token: reset it in the developer portal and replace the token" + " file.";
        }
        if (isNotFromDiscord(refused)) {
            return "That is not Discord's REST API: check discord.api-url in the configuration, and the proxy on the"
                    + " way.";
        }
        return switch (refused.code()) {
            case DiscordErrorCodes.UNKNOWN_CHANNEL ->
                "There is no such channel: check its id in the configuration, or bind another room.";
            case DiscordErrorCodes.MISSING_ACCESS ->
                "The bot does not see that channel: give its role View Channel there.";
            case DiscordErrorCodes.MISSING_PERMISSIONS ->
                "The bot's role lacks a permission there: `quorate check` says which; docs/start/discord.md has all of"
                        + " them.";
            case DiscordErrorCodes.CANNOT_MESSAGE_USER -> "That person takes no direct messages from the bot.";
            case DiscordErrorCodes.UNKNOWN_MESSAGE -> "Somebody deleted the message.";
            case DiscordErrorCodes.THREAD_LOCKED ->
                "Somebody locked the thread: unlock it, or give the bot's role Manage Threads.";
            case DiscordErrorCodes.TOO_MANY_THREADS ->
                "The server has as many open threads as Discord allows: archive some.";
            case DiscordErrorCodes.TOO_LARGE -> "The file is too large for Discord.";
            case DiscordErrorCodes.AUTOMOD_MESSAGE, DiscordErrorCodes.AUTOMOD_TITLE, DiscordErrorCodes.HARMFUL_LINK ->
                "A rule of the server's AutoMod blocks the message: exempt the bot's role from that rule.";
            case DiscordErrorCodes.INVALID_FORM -> "Discord rejects the message as it was laid out.";
            default -> "See the error codes of Discord's developer documentation.";
        };
    }
}
