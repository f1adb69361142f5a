package dev.quorate.chat.discord.fake;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/// What goes wrong with Discord, switched on by a test. All off at first.
public final class Faults {
    /// What happens to one call of the REST API.
    enum Fate {
        NOT_REACHED,
        UNAVAILABLE,
        SERVER_ERROR,
        SLOW_DOWN,
        REFUSED,
        ANSWER_LOST
    }

    private boolean revoked;
    private int slowDowns;
    private double slowDownSeconds;
    private String slowDownScope = "user";
    private int serverErrors;
    private int serverStatus = 500;
    private int refusals;
    private Answer refusal = Answer.none();
    private int lostAnswers;
    private CountDownLatch gate = new CountDownLatch(0);
    private String only = "";
    private boolean outage;
    private boolean unreachable;
    private boolean doubled;

    /// Answers the next `calls` calls with 429 for the bot's own rate limit. Nothing is applied.
    public void slowDown(int calls, double seconds) {
        slowDown(calls, seconds, "user");
    }

    /// The same with a scope of Discord's: `user`, `global` or `shared`; the last is not the bot's fault.
    public synchronized void slowDown(int calls, double seconds, String scope) {
        slowDowns = calls;
        slowDownSeconds = seconds;
        slowDownScope = scope;
    }

    /// Answers the next `calls` calls with this status (500 or above). Nothing is applied.
    public synchronized void serverErrors(int calls, int status) {
        serverErrors = calls;
        serverStatus = status;
    }

    /// Refuses the next `calls` calls with this status and Discord error code. Nothing is applied.
    public synchronized void refuse(int calls, int status, int code, String message) {
        refusals = calls;
        refusal = Answer.refused(status, code, message);
    }

    /// Applies the next `calls` calls, but cuts the connection before the answer.
    public synchronized void loseAnswers(int calls) {
        lostAnswers = calls;
    }

    /// Holds every answer back until the latch opens.
    public synchronized void holdAnswers(CountDownLatch until) {
        gate = until;
    }

    /// The faults above strike this route only, such as `POST channels/{channel}/messages`; all if empty.
    public synchronized void only(String route) {
        only = route;
    }

    /// As long as it is on, every call is answered 503 and the gateway takes no connection.
    public synchronized void outage(boolean on) {
        outage = on;
    }

    /// As long as it is on, connections for calls are reset and the gateway takes none.
    public synchronized void unreachable(boolean on) {
        unreachable = on;
    }

    /// As long as it is on, every event arrives twice.
    public synchronized void doubled(boolean on) {
        doubled = on;
    }

    /// As long as it is on, the token is not known.
    public synchronized void revokeToken(boolean on) {
        revoked = on;
    }

    synchronized boolean isRevoked() {
        return revoked;
    }

    synchronized boolean isAway() {
        return outage || unreachable;
    }

    synchronized boolean isDoubled() {
        return doubled;
    }

    synchronized double slowDownSeconds() {
        return slowDownSeconds;
    }

    synchronized String slowDownScope() {
        return slowDownScope;
    }

    synchronized Answer refusal() {
        return refusal;
    }

    synchronized int serverStatus() {
        return serverStatus;
    }

    synchronized Optional<CountDownLatch> gateOf(String route) {
        return gate.getCount() > 0 && (only.isEmpty() || only.equals(route)) ? Optional.of(gate) : Optional.empty();
    }

    /// Empty if this call goes well.
    synchronized Optional<Fate> fateOf(String route) {
        if (unreachable) {
            return Optional.of(Fate.NOT_REACHED);
        }
        if (outage) {
            return Optional.of(Fate.UNAVAILABLE);
        }
        if (!only.isEmpty() && !only.equals(route)) {
            return Optional.empty();
        }
        if (slowDowns > 0) {
            slowDowns--;
            return Optional.of(Fate.SLOW_DOWN);
        }
        if (serverErrors > 0) {
            serverErrors--;
            return Optional.of(Fate.SERVER_ERROR);
        }
        if (refusals > 0) {
            refusals--;
            return Optional.of(Fate.REFUSED);
        }
        if (lostAnswers > 0) {
            lostAnswers--;
            return Optional.of(Fate.ANSWER_LOST);
        }
        return Optional.empty();
    }
}
