package dev.quorate.chat.discord.api;

import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.delivery.chat.ChatLimits.Rate;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Discord's limits and conventions for sending.
public final class DiscordDialect implements ChatDialect {
    /// [RateLimitBuckets] follows the remaining calls that Discord reports for each route. These rates only make
    /// it rare to hit that limit: about a message a second per channel, and far below a bot's 50 calls a second.
    private static final ChatLimits LIMITS = new ChatLimits(
            new Rate(Duration.ofMillis(1_100), 3),
            new Rate(Duration.ofSeconds(1), 5),
            new Rate(Duration.ofMillis(500), 5),
            new Rate(Duration.ofSeconds(1), 5),
            MultipartUpload.MAX_FILE_BYTES,
            1_400);

    @Override
    public String chat() {
        return DiscordLocation.CHAT_NAME;
    }

    @Override
    public String name() {
        return "Discord";
    }

    @Override
    public ChatLimits limits() {
        return LIMITS;
    }

    /// An answer goes where the question was asked. Only a card gets a thread of its own.
    @Override
    public Optional<CommandOrigin> originOf(Place place) {
        return DiscordLocation.of(place)
                .map(location -> new CommandOrigin(location.user(), location.thread(), location.thread()));
    }

    @Override
    public boolean isOldMessage(String message, Instant now) {
        return Long.parseUnsignedLong(MessageRef.parse(message).id())
                < DiscordHistory.firstSnowflakeAt(now.minus(Duration.ofHours(1)));
    }

    @Override
    public boolean deliversThreadReplies() {
        return false;
    }
}
