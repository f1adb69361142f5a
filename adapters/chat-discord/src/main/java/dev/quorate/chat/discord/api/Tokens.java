package dev.quorate.chat.discord.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The tokens of interactions that were answered: by the newest of a person in a channel they alone can be told
/// something there. A token is good for 15 minutes and worth as much as a password so long, so these are kept
/// nowhere but here, and nobody decides anything by them.
public final class Tokens {
    private static final Duration GOOD = Duration.ofMinutes(14);
    private static final int MOST = 10_000;

    /// As long as Discord lets an interaction be without its answer.
    private static final Duration A_MOMENT = Duration.ofSeconds(3);

    /// - `application`: the id under which Discord knows the app that was spoken to
    record Pass(String application, Token token) {}

    private record Recipient(String channel, String user) {}

    private final Cache<Recipient, Pass> passes;
    private final Set<Recipient> coming = new HashSet<>();

    public Tokens(Clock clock) {
        passes = Caffeine.newBuilder()
                .maximumSize(MOST)
                .expireAfterWrite(GOOD)
                .ticker(() -> clock.elapsed().toNanos())
                .build();
    }

    /// An interaction came from there, which is heard before it is acknowledged: an answer may be there earlier than
    /// the token is good, and waits for it.
    public void expect(Spot spot) {
        synchronized (coming) {
            coming.add(new Recipient(spot.channel(), spot.user()));
        }
    }

    /// It was acknowledged, and its token kept, or it was not.
    public void settle(Spot spot) {
        synchronized (coming) {
            coming.remove(new Recipient(spot.channel(), spot.user()));
            coming.notifyAll();
        }
    }

    /// Keeps the token of an acknowledged interaction. Discord does not accept the token earlier.
    public void keep(Spot spot, String application, String token) {
        passes.put(new Recipient(spot.channel(), spot.user()), new Pass(application, new Token(token)));
    }

    Optional<Pass> newest(String channel, String user) {
        var recipient = new Recipient(channel, user);
        var known = Optional.ofNullable(passes.getIfPresent(recipient));
        if (known.isPresent()) {
            return known;
        }
        awaitSettled(recipient);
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

    /// Discord does not take it any more.
    void forget(String channel, String user, Pass pass) {
        passes.asMap().remove(new Recipient(channel, user), pass);
    }
}
