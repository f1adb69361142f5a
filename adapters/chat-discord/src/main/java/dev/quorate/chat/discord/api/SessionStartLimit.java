package dev.quorate.chat.discord.api;

import java.time.Duration;
import java.util.Optional;

/// How many sessions Discord still lets the bot start, and when that count resets.
public record SessionStartLimit(int remaining, Duration resetAfter) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// Asks Discord for the limit. Empty if Discord does not report it.
    public static Optional<SessionStartLimit> fetch(DiscordRest rest) {
        if (!(rest.call(RestCall.get("gateway/bot"), TIMEOUT) instanceof RestReply.Done(var body))) {
            return Optional.empty();
        }
        var limit = body.path("session_start_limit");
        var left = limit.path("remaining");
        var resetAfter = Duration.ofMillis(limit.path("reset_after").asLong());
        return left.canConvertToInt() ? Optional.of(new SessionStartLimit(left.asInt(), resetAfter)) : Optional.empty();
    }
}
