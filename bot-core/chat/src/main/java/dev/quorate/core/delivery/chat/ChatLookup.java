package dev.quorate.core.delivery.chat;

import dev.quorate.core.delivery.chat.AccountRefusals.LookupException;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Repeats a read that somebody waits for, until the chat gives a usable answer.
public final class ChatLookup {
    private static final int MAX_FAILURES = 3;
    private static final Duration PAUSE = Duration.ofMillis(250);

    /// Only the retry of the first failure may begin later than this, because a dead connection fails by its timeout.
    private static final Duration RETRY_WINDOW = Duration.ofSeconds(10);

    private ChatLookup() {}

    /// Returns the answer, or throws a [LookupException]. Waits out a short rate limit, because a voter would rather
    /// wait a few seconds than vote again.
    ///
    /// - `read`: one attempt. A definite no, such as "there is no such user", is an answer, and must be `Done`.
    public static <T> T fetch(Clock clock, Supplier<Result<T>> read) {
        var end = clock.elapsed().plus(RETRY_WINDOW);
        var failures = 0;
        while (true) {
            var result = read.get();
            LookupException failure;
            switch (result) {
                case Result.Done<T>(var answer) -> {
                    return answer;
                }
                case Result.Later<T>(var wait) ->
                    failure = new LookupException("rate-limited for another " + Amounts.duration(wait));
                case Result.Refused<T> refused ->
                    failure = new LookupException("error " + refused.error(), refused.whatToDo());
                case Result.Unreached<T>(var why) ->
                    failure = new LookupException(why, "check the network and the chat's URL");
                case Result.Unknown<T>(var why) -> failure = new LookupException(why);
            }
            Duration pause;
            if (result instanceof Result.Later<T>(var wait) && wait.isPositive()) {
                pause = wait;
            } else {
                failures++;
                pause = PAUSE.multipliedBy(failures);
            }
            var isFirstFailure = failures == 1 && !(result instanceof Result.Later);
            if (failures == MAX_FAILURES
                    || (!isFirstFailure && clock.elapsed().plus(pause).compareTo(end) > 0)) {
                throw failure;
            }
            try {
                clock.pause(pause);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw failure;
            }
        }
    }

    /// Accepts an answer only if it holds what was asked for.
    public static <T> Result<T> requireComplete(Result<T> result, String call, Predicate<T> isComplete) {
        return result.flatMap(
                answer -> isComplete.test(answer) ? result : new Result.Unknown<>(call + ": incomplete answer"));
    }

    /// Waits until the limiter allows a lookup, or throws a [LookupException].
    public static void awaitTurn(Clock clock, RateLimiter limiter, Duration longest) {
        try {
            if (!limiter.awaitTurn(clock, longest)) {
                throw new LookupException("too many lookups are waiting");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LookupException("Quorate is shutting down");
        }
    }
}
