package dev.quorate.chat.discord.api;

import com.github.benmanes.caffeine.cache.Cache;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The tokens of acknowledged interactions. A person's newest token in a channel allows a private reply there. A token
/// is as sensitive as a password for the 15 minutes that it is valid, so tokens are kept only here, and no decision
/// depends on them.
public final class Tokens {
    private static final Duration GOOD = Duration.ofMinutes(14);

    /// The time that Discord allows for answering an interaction.
    private static final Duration A_MOMENT = Duration.ofSeconds(3);

    /// - `application`: Discord's id of the app that received the interaction
    record Grant(String application, Token token) {}

    private record Recipient(String channel, String user) {}

    private final Cache<Recipient, Grant> passes;
    private final Set<Recipient> coming = new HashSet<>();

    public Tokens(Clock clock) {
        passes = Directory.cache(clock, GOOD);
    }

    /// Notes a pending interaction. It is handled before it is acknowledged, so a reply may be ready before the token
    /// is valid and must wait for it.
    public void expect(DiscordLocation location) {
        synchronized (coming) {
            coming.add(new Recipient(location.channel(), location.user()));
        }
    }

    /// Ends the wait for an interaction, whether or not it was acknowledged and its token kept.
    public void settle(DiscordLocation location) {
        synchronized (coming) {
            coming.remove(new Recipient(location.channel(), location.user()));
            coming.notifyAll();
        }
    }

    /// Keeps the token of an acknowledged interaction. Discord does not accept the token earlier.
    public void keep(DiscordLocation location, String application, String token) {
        passes.put(new Recipient(location.channel(), location.user()), new Grant(application, new Token(token)));
    }

    Optional<Grant> newest(String channel, String user) {
        var recipient = new Recipient(channel, user);
        if (passes.getIfPresent(recipient) == null) {
            awaitSettled(recipient);
        }
        return Optional.ofNullable(passes.getIfPresent(recipient));
    }

    private void awaitSettled(Recipient recipient) {
        var end = System.nanoTime() + A_MOMENT.toNanos();
        try {
            synchronized (coming) {
                for (var left = A_MOMENT.toMillis(); coming.contains(recipient) && left > 0; ) {
                    coming.wait(left);
                    left = Duration.ofNanos(end - System.nanoTime()).toMillis();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Drops a token that Discord has rejected.
    void forget(String channel, String user, Grant pass) {
        passes.asMap().remove(new Recipient(channel, user), pass);
    }
}
