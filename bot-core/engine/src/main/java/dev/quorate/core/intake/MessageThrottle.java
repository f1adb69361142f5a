package dev.quorate.core.intake;

import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Keeps one person, or a program with a person's account, from making all others wait. Messages over the limit are
/// not stored or answered and have no effect. It is checked before any write, because all users share the store.
public final class MessageThrottle {
    /// Unknown accounts are counted too, and there may be any number of them.
    private static final int MAX_TRACKED_ACCOUNTS = 10_000;

    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private final RateLimit rateLimit;
    private final People people;
    private final Clock clock;
    private final SequencedMap<String, Used> used = new LinkedHashMap<>();

    /// `told`: when the user was last warned about the limit
    private record Used(RateLimiter limiter, Optional<Instant> told) {}

    public sealed interface Admission {}

    public record Admitted() implements Admission {}

    /// - `word`: the refusal to send; empty if one was sent a moment ago
    public record Throttled(Optional<Refusal> word) implements Admission {}

    public MessageThrottle(RateLimit rateLimit, People people, Clock clock) {
        this.rateLimit = rateLimit;
        this.people = people;
        this.clock = clock;
    }

    /// `waits`: the sender is waiting for an answer and must be notified of every refusal.
    public Admission admit(IncomingMessage incoming, boolean waits) {
        var account = incoming.account();
        var known = people.findByAccount(account).map(person -> "person " + person.name());
        return admit(known.orElseGet(() -> "account " + account), waits);
    }

    private synchronized Admission admit(String who, boolean waits) {
        var now = clock.monotonic().now();
        var before = used.computeIfAbsent(
                who, _ -> new Used(new RateLimiter(rateLimit.each(), rateLimit.atOnce()), Optional.empty()));
        used.putLast(who, before);
        if (used.size() > MAX_TRACKED_ACCOUNTS) {
            used.pollFirstEntry();
        }
        if (before.limiter().tryTakeToken(now)) {
            return new Admitted();
        }
        var toldLately = before.told().filter(at -> now.isBefore(at.plus(WARNING_INTERVAL)));
        if (!waits && toldLately.isPresent()) {
            return new Throttled(Optional.empty());
        }
        used.put(who, new Used(before.limiter(), Optional.of(now)));
        return new Throttled(Optional.of(new Refusal(
                RefusalCode.RATE_LIMITED,
                "I ignored this message.",
                "You sent more than " + Amounts.count(rateLimit.atOnce(), "message")
                        + " in a short time, which delays other people.",
                "Wait a moment, then send it again. For now I accept one message from you every "
                        + Amounts.duration(rateLimit.each()) + ".")));
    }
}
