package dev.quorate.chat.discord.api;

import com.github.benmanes.caffeine.cache.Cache;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The tokens of acknowledged interactions. A person's newest token in a channel allows a private reply there. A token
/// is as sensitive as a password for the 15 minutes that it is valid, so tokens are kept only here, and no decision
/// depends on them.
public final class InteractionTokens {
    private static final Duration VALIDITY = Duration.ofMinutes(14);

    /// The time that Discord allows for answering an interaction.
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

    /// - `application`: Discord's id of the app that received the interaction
    record AppToken(String application, DiscordToken token) {}

    private record Recipient(String channel, String user) {}

    private final Cache<Recipient, AppToken> tokens;
    private final Set<Recipient> awaitingToken = new HashSet<>();

    public InteractionTokens(Clock clock) {
        tokens = DiscordDirectory.newCache(clock, VALIDITY);
    }

    /// Notes a pending interaction. It is handled before it is acknowledged, so a reply may be ready before the token
    /// is valid and must wait for it.
    public void markPending(DiscordLocation location) {
        synchronized (awaitingToken) {
            awaitingToken.add(new Recipient(location.channel(), location.user()));
        }
    }

    /// Ends the wait for an interaction, whether or not it was acknowledged and its token kept.
    public void clearPending(DiscordLocation location) {
        synchronized (awaitingToken) {
            awaitingToken.remove(new Recipient(location.channel(), location.user()));
            awaitingToken.notifyAll();
        }
    }

    /// Keeps the token of an acknowledged interaction. Discord does not accept the token earlier.
    public void remember(DiscordLocation location, String application, String token) {
        tokens.put(
                new Recipient(location.channel(), location.user()), new AppToken(application, new DiscordToken(token)));
    }

    Optional<AppToken> findNewest(String channel, String user) {
        var recipient = new Recipient(channel, user);
        awaitPending(recipient);
        return Optional.ofNullable(tokens.getIfPresent(recipient));
    }

    private void awaitPending(Recipient recipient) {
        var deadline = Deadline.after(ANSWER_TIMEOUT);
        try {
            synchronized (awaitingToken) {
                while (awaitingToken.contains(recipient) && !deadline.isOver()) {
                    awaitingToken.wait(deadline.remainingMillis());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Drops a token that Discord has rejected.
    void forget(String channel, String user, AppToken appToken) {
        tokens.asMap().remove(new Recipient(channel, user), appToken);
    }

    void forget(String channel, String user) {
        tokens.invalidate(new Recipient(channel, user));
    }
}
