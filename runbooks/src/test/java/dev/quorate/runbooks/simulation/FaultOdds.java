package dev.quorate.runbooks.simulation;

import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides how much goes wrong under one seed. Many seeds omit some kinds of fault, so that some runs finish.
final class FaultOdds {
    /// What befalls the store or the bot at one write.
    enum Blow {
        DIE_BEFORE,
        DIE_AFTER,
        FAIL_BEFORE,
        /// The write succeeds, but is reported as failed.
        FAIL_AFTER
    }

    private final Random random;
    private final double mishaps;
    private final Map<Integer, Blow> blows = new TreeMap<>();
    private final Map<Integer, Boolean> deaths = new TreeMap<>();
    private int writes;
    private int acts;

    FaultOdds(Random random) {
        this.random = random;
        this.mishaps = pick(0.0, 0.05, 0.2);
        for (var left = random.nextInt(4); left > 0; left--) {
            blows.put(1 + random.nextInt(60), oneOf(Blow.values()));
        }
        if (random.nextInt(3) == 0) {
            deaths.put(1 + random.nextInt(15), random.nextBoolean());
        }
    }

    private double pick(double... choices) {
        return choices[random.nextInt(choices.length)];
    }

    boolean is(double probability) {
        return random.nextDouble() < probability;
    }

    <T> T oneOf(T[] choices) {
        return List.of(choices).get(random.nextInt(choices.length));
    }

    int upTo(int most) {
        return 1 + random.nextInt(most);
    }

    Duration seconds(int atLeast, int atMost) {
        return Duration.ofMillis(1000L * atLeast + random.nextInt(1 + 1000 * (atMost - atLeast)));
    }

    Duration millis(int most) {
        return Duration.ofMillis(1 + random.nextInt(most));
    }

    /// Returns the fault for the next write, if any.
    @Nullable
    Blow atWrite() {
        return blows.get(++writes);
    }

    /// At the next act: whether the bot dies before it (true) or after it.
    @Nullable
    Boolean deathAtAct() {
        return deaths.get(++acts);
    }

    /// A story has a hundred reads or so, and the bot should survive most stories.
    boolean diesAtRead() {
        return is(mishaps / 40);
    }

    boolean losesRead() {
        return is(mishaps / 2);
    }

    @Nullable
    Failure mishap() {
        return is(mishaps) ? oneOf(Failure.values()) : null;
    }
}
