package dev.quorate.core.delivery.chat;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the inbound connection of a chat up. It owns the thread and the state of the connection, and repeats calls
/// until the chat answers, with growing waits of at most a minute.
public final class Reconnector {
    public static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofMinutes(1));

    private static final Logger LOG = LoggerFactory.getLogger(Reconnector.class);
    private static final Duration MIN_STABLE_UPTIME = Duration.ofSeconds(30);

    private final String chat;
    private final Clock clock;
    private volatile ConnectionState state = new ConnectionState.Connecting("not started");
    private volatile Optional<Thread> thread = Optional.empty();
    private volatile boolean stopped;

    /// Connects, and reconnects until it is interrupted.
    public interface Loop {
        void run() throws InterruptedException;
    }

    /// `chat` is the name shown to people, `Slack`.
    public Reconnector(String chat, Clock clock) {
        this.chat = chat;
        this.clock = clock;
    }

    public void start(String threadName, Loop loop) {
        thread = Optional.of(Thread.ofVirtual().name(threadName).start(() -> {
            try {
                loop.run();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /// Interrupts the loop and waits for its end, for `longest` at most.
    public void stop(Duration longest) {
        stopped = true;
        try {
            if (thread.isPresent()) {
                thread.get().interrupt();
                thread.get().join(longest);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// A loop must ask this too, because a chat's SDK can swallow the interrupt.
    public boolean isStopped() {
        return stopped;
    }

    public ConnectionState state() {
        return state;
    }

    public void setState(ConnectionState now) {
        state = now;
    }

    /// Retries until the chat answers. Returns empty if it refuses.
    public <T> Optional<T> retryUntilAnswered(Supplier<Result<T>> call) throws InterruptedException {
        for (var tries = 1; ; tries++) {
            switch (call.get()) {
                case Result.Done<T>(var value) -> {
                    return Optional.of(value);
                }
                case Result.Refused<T>(_, var advice, _) -> {
                    LOG.error("{}: {}", chat, advice);
                    setState(new ConnectionState.Refused(advice));
                    return Optional.empty();
                }
                case Result.Later<T>(var wait) ->
                    reportAndWait(wait, "it asks me to wait for " + wait.toSeconds() + " s");
                case Result.Unreached<T>(var why) -> reportAndWait(BACKOFF.pauseAfter(tries), why);
                case Result.Unknown<T>(var why) -> reportAndWait(BACKOFF.pauseAfter(tries), why);
            }
        }
    }

    private void reportAndWait(Duration time, String why) throws InterruptedException {
        LOG.warn("{} is still unreachable: {}", chat, why);
        setState(new ConnectionState.Connecting(why));
        clock.pause(time);
    }

    /// Also retries a refusal, every minute. For problems that can be fixed without restarting the bot.
    public <T> T retryUntilAllowed(Supplier<Result<T>> call) throws InterruptedException {
        var answer = retryUntilAnswered(call);
        while (answer.isEmpty()) {
            clock.pause(BACKOFF.longest());
            answer = retryUntilAnswered(call);
        }
        return answer.get();
    }

    /// Waits longer with each failed try, and not at all if none failed.
    public void backOff(int tries) throws InterruptedException {
        if (tries > 0) {
            clock.pause(BACKOFF.pauseAfter(tries));
        }
    }

    /// Returns the number of failed tries after a session has ended. A short session counts as one more.
    public static int countFailedTries(int before, Duration uptime) {
        return uptime.compareTo(MIN_STABLE_UPTIME) >= 0 ? 0 : before + 1;
    }
}
