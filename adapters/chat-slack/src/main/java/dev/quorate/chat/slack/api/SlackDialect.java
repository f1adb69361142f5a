package dev.quorate.chat.slack.api;

import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.delivery.chat.ChatLimits.Rate;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.Optional;

/// Slack's limits and conventions for sending.
public final class SlackDialect implements ChatDialect {
    /// A channel gets about 0.9 messages a second, and two at once after a pause. Calls that Slack counts per
    /// workspace stay at 70 % of its tiers. That is 35 a minute for tier 3 (chat.update, conversations.history
    /// and replies) and 70 for tier 4 (uploads).
    ///
    /// Slack takes files of up to 1 GB; one that takes minutes would hold up the channel's next lines for minutes.
    private static final ChatLimits LIMITS = new ChatLimits(
            new Rate(Duration.ofMillis(1_112), 2),
            new Rate(Duration.ofSeconds(2), 5),
            new Rate(Duration.ofSeconds(2), 5),
            new Rate(Duration.ofSeconds(1), 10),
            256L << 20,
            5_000);

    @Override
    public String chat() {
        return SlackLocation.CHAT_NAME;
    }

    @Override
    public String name() {
        return "Slack";
    }

    @Override
    public ChatLimits limits() {
        return LIMITS;
    }

    @Override
    public Optional<CommandOrigin> originOf(Place place) {
        return SlackLocation.of(place)
                .map(location -> new CommandOrigin(location.user(), answerThread(location), cardThread(location)));
    }

    /// A direct conversation needs no threads until the user starts one.
    private static Optional<String> answerThread(SlackLocation location) {
        return location.isDirect() && location.kind() == SlackLocation.Kind.TOP
                ? Optional.empty()
                : location.threadRoot();
    }

    private static Optional<String> cardThread(SlackLocation location) {
        return location.kind() == SlackLocation.Kind.THREAD ? location.threadRoot() : Optional.empty();
    }

    /// Keeps the calls of one method below tier 3: the burst is three quarters of what that allows in a minute,
    /// and then calls go at four fifths of its rate. A vote still counts if its lookup is late, but not if Slack
    /// refuses it.
    static RateLimiter newTier3Limiter() {
        return new RateLimiter(Duration.ofMillis(1_500), 38);
    }

    @Override
    public boolean keepsTombstones() {
        return true;
    }
}
