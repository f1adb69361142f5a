package dev.quorate.runbooks.promise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// No plan runs without two different people who both could read it and whose last word was yes, in as many random
/// histories as `histories` says, from the seed `histories.first` on.
@Tag("slow")
@Tag("simulations")
class TwoPeopleHistoriesTest {
    private static final long HISTORIES = Sample.size("histories", 100, 1_000);
    private static final int ENOUGH = 3;
    private static final long FIRST = Long.getLong("histories.first", 1);

    /// The asker said stop, root said `resume` or `retry` for them, and that counted after `allow-as` was switched
    /// off.
    @Test
    void nor_in_the_histories_that_broke_it() {
        assertThat(LongStream.of(38_478, 62_941).map(TwoPeopleHistoriesTest::changes))
                .hasSize(2);
    }

    private static long changes(long seed) {
        try (var history = new History(seed)) {
            return history.lived();
        }
    }

    @Test
    void no_plan_runs_without_two_people() {
        Map<Long, String> broken = new ConcurrentHashMap<>();
        var changes = new AtomicLong();
        LongStream.range(FIRST, FIRST + HISTORIES)
                .parallel()
                .filter(_ -> broken.size() < ENOUGH)
                .forEach(seed -> {
                    try {
                        changes.addAndGet(changes(seed));
                    } catch (RuntimeException e) {
                        broken.put(seed, String.valueOf(e.getMessage()));
                    }
                });
        assertThat(new TreeMap<>(broken))
                .as("broken promises by seed; repeat one with -Dhistories.first=SEED -Dhistories=1")
                .isEmpty();
        assertThat(changes.get())
                .as("histories in which nothing runs show nothing")
                .isGreaterThanOrEqualTo(HISTORIES / 10);
    }
}
