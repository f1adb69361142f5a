package dev.quorate.chat.discord.api;

import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import okhttp3.Interceptor;
import okhttp3.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops calling Discord long before Discord bans the address, which happens after 10,000 calls in ten minutes were
/// refused with 401, 403 or 429. All clients of the process share one breaker, because Discord counts them together.
/// Source: discord-api-docs, developers/topics/rate-limits.mdx.
public final class CircuitBreaker implements Interceptor {
    private static final Logger LOG = LoggerFactory.getLogger(CircuitBreaker.class);
    private static final int MAX_INVALID_CALLS = 100;
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Set<Integer> INVALID_STATUSES = Set.of(401, 403, 429);

    private final Clock clock;
    private final Deque<Instant> invalidCallTimes = new ArrayDeque<>();
    private int callsInFlight;
    private Optional<Instant> openUntil = Optional.empty();

    public CircuitBreaker(Clock clock) {
        this.clock = clock.monotonic();
    }

    /// Returns until when calls are blocked, on the steady clock. Empty if they are allowed.
    public synchronized Optional<Instant> openUntil() {
        openUntil = openUntil.filter(until -> clock.now().isBefore(until));
        return openUntil;
    }

    @Override
    public Response intercept(Chain chain) throws IOException {
        admitCall();
        try {
            var answer = chain.proceed(chain.request());
            if (INVALID_STATUSES.contains(answer.code()) && !"shared".equals(answer.header("X-RateLimit-Scope"))) {
                countRefusal(answer.code());
            }
            return answer;
        } finally {
            finishCall();
        }
    }

    /// Admits a call or throws. Calls in flight count toward the limit, because they may be refused too.
    private synchronized void admitCall() throws OpenException {
        var until = openUntil();
        if (until.isPresent()) {
            throw new OpenException(until.get());
        }
        var now = clock.now();
        invalidCallTimes.removeIf(at -> !at.plus(WINDOW).isAfter(now));
        if (invalidCallTimes.size() + callsInFlight >= MAX_INVALID_CALLS) {
            throw new OpenException(now.plus(RETRY_DELAY));
        }
        callsInFlight++;
    }

    private synchronized void finishCall() {
        callsInFlight--;
    }

    private synchronized void countRefusal(int status) {
        var now = clock.now();
        invalidCallTimes.addLast(now);
        if (invalidCallTimes.size() >= MAX_INVALID_CALLS && openUntil().isEmpty()) {
            openUntil = Optional.of(now.plus(WINDOW));
            invalidCallTimes.clear();
            LOG.error(
                    "Discord refused {} calls within {} minutes, the last with {}: none is made for {} minutes, for it"
                            + " bans whoever goes on. Look for the first of them in this log, and run `quorate check`.",
                    MAX_INVALID_CALLS,
                    WINDOW.toMinutes(),
                    status,
                    WINDOW.toMinutes());
        }
    }

    /// The call was not made.
    static final class OpenException extends IOException {
        private static final long serialVersionUID = 1;

        private final Instant until;

        OpenException(Instant until) {
            super("no call is made to Discord for a while");
            this.until = until;
        }

        Instant until() {
            return until;
        }
    }
}
