package dev.quorate.kubernetes.api;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Keeps the credentials of a login until they expire. One run serves all callers, and goes on when they stop waiting.
/// Thread-safe.
final class CachedLogin {
    static final Duration PAUSE_BETWEEN_RUNS = Duration.ofSeconds(10);

    /// A run begins this long before the expiry, so that no request has to wait for it.
    static final Duration RENEWAL_LEAD = Duration.ofSeconds(30);

    private final Login login;
    private final Clock clock;

    private @Nullable Future<ClientIdentity> lastRun;
    private Duration nextRun = Duration.ZERO;
    private ClientIdentity current = ClientIdentity.NONE;
    private Instant expiry = Instant.EPOCH;

    CachedLogin(Login login, Clock clock) {
        this.login = login;
        this.clock = clock;
    }

    Login login() {
        return login;
    }

    ClientIdentity fetch(Deadline until) throws KubernetesException {
        try {
            return until.await(findOrStartRun());
        } catch (KubernetesException e) {
            throw e;
        } catch (IOException _) {
            throw login.fail("has not answered within " + Amounts.duration(until.total()), Login.ADVICE);
        }
    }

    private synchronized Future<ClientIdentity> findOrStartRun() {
        var isDue = clock.now().plus(RENEWAL_LEAD).isAfter(expiry);
        if (lastRun == null || (isDue && lastRun.isDone() && clock.elapsed().compareTo(nextRun) >= 0)) {
            lastRun = Deadline.start(this::run);
        }
        return clock.now().isBefore(expiry) ? CompletableFuture.completedFuture(current) : lastRun;
    }

    synchronized void reject(ClientIdentity identity) {
        if (identity.equals(current)
                || (!current.token().isEmpty() && identity.token().equals(current.token()))) {
            expiry = Instant.EPOCH;
        }
    }

    private ClientIdentity run() throws IOException, InterruptedException {
        try {
            var grant = login.run();
            synchronized (this) {
                current = grant.identity();
                expiry = grant.expiry();
            }
            return grant.identity();
        } finally {
            synchronized (this) {
                nextRun = clock.elapsed().plus(PAUSE_BETWEEN_RUNS);
            }
        }
    }
}
