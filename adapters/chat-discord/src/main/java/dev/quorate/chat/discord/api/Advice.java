package dev.quorate.chat.discord.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.delivery.chat.Result;
import java.util.function.Function;

/// Turns Discord's replies into results for the sender, with advice on what a person can do about a refusal.
final class Advice {
    private Advice() {}

    static <T> Result<T> of(Reply reply, Function<JsonNode, T> value) {
        return switch (reply) {
            case Reply.Done(var body) -> new Result.Done<>(value.apply(body));
            case Reply.Later(var pause) -> new Result.Later<>(pause);
            case Reply.Unreached(var why) -> new Result.Unreached<>(why);
            case Reply.Unknown(var why) -> new Result.Unknown<>(why);
            case Reply.No no -> refused(no);
        };
    }

    /// Converts the reply to a call about a single message: its refusal does not block the channel's other messages.
    static <T> Result<T> ofMessage(Reply reply, Function<JsonNode, T> value) {
        Result<T> outcome = of(reply, value);
        return outcome instanceof Result.Refused<T>(var error, var whatToDo, var scope) && scope == Result.Scope.CHANNEL
                ? new Result.Refused<>(error, whatToDo, Result.Scope.MESSAGE)
                : outcome;
    }

    private static <T> Result<T> refused(Reply.No no) {
        var isAccount = no.status() == 401 || isElsewhere(no);
        return new Result.Refused<>(error(no), whatToDo(no), isAccount ? Result.Scope.ACCOUNT : reach(no));
    }

    /// Checks whether the reply came from another server, another API version or a proxy. Discord itself has a code
    /// for every 404 and a message for every refusal. A 413 does not count: proxies limit the body's size too.
    private static boolean isElsewhere(Reply.No no) {
        return no.code() == 0 && (no.status() == 404 || (no.message().isEmpty() && no.status() != 413));
    }

    static String error(Reply.No no) {
        return no.code() == 0 ? "HTTP " + no.status() : no.code() + " " + no.message();
    }

    private static Result.Scope reach(Reply.No no) {
        return switch (no.code()) {
            case Codes.UNKNOWN_CHANNEL, Codes.MISSING_ACCESS, Codes.MISSING_PERMISSIONS, Codes.CANNOT_MESSAGE_USER ->
                Result.Scope.CHANNEL;
            case Codes.THREAD_LOCKED, Codes.THREAD_ARCHIVED, Codes.TOO_MANY_THREADS -> Result.Scope.THREAD;
            case Codes.INVALID_FORM, Codes.AUTOMOD_MESSAGE, Codes.AUTOMOD_TITLE, Codes.HARMFUL_LINK ->
                Result.Scope.MESSAGE;
            default -> no.status() == 403 ? Result.Scope.UNCLEAR : Result.Scope.MESSAGE;
        };
    }

    static String whatToDo(Reply.No no) {
        if (no.status() == 401) {
            return "Discord does not take the bot's token: reset it in the developer portal and replace the token"
                    + " file.";
        }
        if (isElsewhere(no)) {
            return "That is not Discord's REST API: check discord.api-url in the configuration, and the proxy on the"
                    + " way.";
        }
        return switch (no.code()) {
            case Codes.UNKNOWN_CHANNEL ->
                "There is no such channel: check its id in the configuration, or bind another room.";
            case Codes.MISSING_ACCESS -> "The bot does not see that channel: give its role View Channel there.";
            case Codes.MISSING_PERMISSIONS ->
                "The bot's role lacks a permission there: `quorate check` says which; docs/start/discord.md has all of"
                        + " them.";
            case Codes.CANNOT_MESSAGE_USER -> "That person takes no direct messages from the bot.";
            case Codes.UNKNOWN_MESSAGE -> "Somebody deleted the message.";
            case Codes.THREAD_LOCKED -> "Somebody locked the thread: unlock it, or give the bot's role Manage Threads.";
            case Codes.TOO_MANY_THREADS -> "The server has as many open threads as Discord lets it: archive some.";
            case Codes.TOO_LARGE -> "The file is too large for Discord.";
            case Codes.AUTOMOD_MESSAGE, Codes.AUTOMOD_TITLE, Codes.HARMFUL_LINK ->
                "A rule of the server's AutoMod holds it back: exempt the bot's role from that rule.";
            case Codes.INVALID_FORM -> "Discord does not take the message as it was laid out.";
            default -> "See the error codes of Discord's developer documentation.";
        };
    }
}
