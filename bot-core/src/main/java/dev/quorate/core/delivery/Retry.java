package dev.quorate.core.delivery;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks a chat until there is an answer, each time after a longer wait, at most a minute.
public final class Retry {
    private static final Logger LOG = LoggerFactory.getLogger(Retry.class);
    private static final Duration FIRST = Duration.ofMillis(250);
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final String chat;
    private final Clock clock;
    private final Consumer<ConnectionState> reach;

    /// - `chat`: as people call it, `Slack`
    /// - `reach`: told how it is, each time that changes
    public Retry(String chat, Clock clock, Consumer<ConnectionState> reach) {
        this.chat = chat;
        this.clock = clock;
        this.reach = reach;
    }

    /// Empty once it was denied.
    public <T> Optional<T> until(Supplier<Result<T>> question) throws InterruptedException {
        for (var tries = 1; ; tries++) {
            switch (question.get()) {
                case Result.Done<T>(var value) -> {
                    return Optional.of(value);
                }
                case Result.Refused<T>(_, var advice, _) -> {
                    LOG.error("{}: {}", chat, advice);
                    reach.accept(new ConnectionState.Refused(advice));
                    return Optional.empty();
                }
                case Result.Later<T>(var wait) -> waitFor(wait, "it asks me to wait for " + wait.toSeconds() + " s");
                case Result.Unreached<T>(var why) -> waitFor(afterTries(tries), why);
                case Result.Unknown<T>(var why) -> waitFor(afterTries(tries), why);
            }
        }
    }

    private void waitFor(Duration time, String why) throws InterruptedException {
        LOG.warn("{} is not reached yet: {}", chat, why);
        reach.accept(new ConnectionState.Connecting(why));
        clock.pause(time);
    }

    /// The same for what somebody can set right without starting us again: while it is denied, it is asked each minute.
    public <T> T untilAllowed(Supplier<Result<T>> question) throws InterruptedException {
        var answer = until(question);
        while (answer.isEmpty()) {
            clock.pause(LONGEST);
            answer = until(question);
        }
        return answer.get();
    }

    /// Waits longer with each try that went wrong; not at all after none.
    public void pause(int tries) throws InterruptedException {
        if (tries > 0) {
            clock.pause(afterTries(tries));
        }
    }

    public static Duration afterTries(int tries) {
        var wait = FIRST.multipliedBy(1L << Math.min(tries - 1, 10));
        return wait.compareTo(LONGEST) > 0 ? LONGEST : wait;
    }
}
