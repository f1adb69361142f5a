package dev.quorate.core.observe.access;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// Counts a deadline against etcd or a host only if the bot could run meanwhile. A read that misses its deadline while
/// the bot waits for a CPU is repeated with a longer one. A bot that waits for a dead host needs no CPU, so that
/// timeout counts on a slow machine too.
public record StallAwareDeadline(Clock clock) {
    /// How much longer than its deadline one read may take.
    public static final Duration MAX_EXTENSION = Duration.ofSeconds(40);

    /// Each try is at most this many times as long as the last, because a dead host uses up all of it.
    private static final int MAX_GROWTH_FACTOR = 4;

    /// The steps of a read have deadlines of their own, such as that of an SSH login. None is shorter.
    private static final Duration SHORTEST_STEP = Duration.ofSeconds(5);

    /// For a read whose failure accuses nobody.
    <T> T read(Duration deadline, Function<Duration, T> read, Predicate<T> failed) {
        return read(deadline, read, failed, (last, _) -> last);
    }

    /// `excused` makes the result if the limit is used up. It gets the last one, and a clause for people.
    <T> T read(Duration deadline, Function<Duration, T> read, Predicate<T> failed, BiFunction<T, String, T> excused) {
        var begun = clock.elapsed();
        var lost = Duration.ZERO;
        for (var allowed = deadline; ; ) {
            var within = allowed;
            var before = clock.elapsed();
            var measured = clock.measureStall(() -> read.apply(within));
            var took = clock.elapsed().minus(before);
            var own = took.minus(measured.lost());
            var wasLate = measured.lost().compareTo(own) > 0 && own.compareTo(deadline) < 0;
            if (!wasLate || !hasTimedOut(took, within) || !failed.test(measured.result())) {
                return measured.result();
            }
            lost = lost.plus(measured.lost());
            var waited = clock.elapsed().minus(begun);
            var left = deadline.plus(MAX_EXTENSION).minus(waited);
            if (left.compareTo(deadline) <= 0) {
                var share = Amounts.duration(lost) + " of " + Amounts.duration(waited);
                return excused.apply(
                        measured.result(), "I was too slow to tell, as I waited for a CPU during " + share);
            }
            allowed = Comparators.min(extendDeadline(within, took, own), left);
        }
    }

    /// A failure that came early, such as a wrong certificate, is an answer.
    private static boolean hasTimedOut(Duration took, Duration within) {
        return took.compareTo(Comparators.min(within.dividedBy(2), SHORTEST_STEP)) >= 0;
    }

    private static Duration extendDeadline(Duration within, Duration took, Duration own) {
        return own.multipliedBy(MAX_GROWTH_FACTOR).compareTo(took) <= 0
                ? within.multipliedBy(MAX_GROWTH_FACTOR)
                : within.multipliedBy(took.toNanos()).dividedBy(own.toNanos());
    }
}
