package dev.quorate.deploy.crash;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Derives the faults for a run from the halts of an undisturbed one. Each call gives the same result.
final class FaultPlans {
    private static final long SEED = 20_261_122;
    private static final int DOUBLES = 24;
    private static final int FEW_DOUBLES = 8;
    /// The number of halts in which a restarted bot announces itself, looks, and verifies the interrupted step.
    private static final int RECOVERY = 6;

    private final List<String> moments;
    private final Random random;

    FaultPlans(List<String> moments, Operation incident) {
        this.moments = List.copyOf(moments);
        this.random = new Random(SEED + incident.name().hashCode());
    }

    /// Returns a kill at each moment, a SIGTERM and a kill before arrival for each action, and double kills. In every
    /// other double kill, the second one hits while the next bot recovers.
    List<FaultPlan> all() {
        return Stream.of(
                        kills(),
                        atActs(FaultPlan::parkedAt),
                        atActs(FaultPlan::killedBeforeItArrives),
                        doubles(DOUBLES))
                .flatMap(List::stream)
                .toList();
    }

    /// Returns a kill in each combined state of record and cluster: after each event, after each action whose
    /// outcome is not written yet, and in each probe. A kill before an event equals one after the previous event.
    /// Adds a few double kills.
    List<FaultPlan> points() {
        return Stream.of(at(halt -> !halt.startsWith("before "), FaultPlan::killedAt), doubles(FEW_DOUBLES))
                .flatMap(List::stream)
                .toList();
    }

    /// A few of each kind.
    List<FaultPlan> sample() {
        return Stream.of(
                        some(2, kills()),
                        some(1, atActs(FaultPlan::parkedAt)),
                        some(1, atActs(FaultPlan::killedBeforeItArrives)),
                        doubles(1))
                .flatMap(List::stream)
                .toList();
    }

    private List<FaultPlan> some(int count, List<FaultPlan> faultPlans) {
        var mixed = new ArrayList<>(faultPlans);
        Collections.shuffle(mixed, random);
        return mixed.subList(0, count);
    }

    private List<FaultPlan> kills() {
        return at(_ -> true, FaultPlan::killedAt);
    }

    private List<FaultPlan> atActs(IntFunction<FaultPlan> faultPlan) {
        return at(halt -> halt.startsWith("effect "), faultPlan);
    }

    private List<FaultPlan> at(Predicate<String> chosen, IntFunction<FaultPlan> faultPlan) {
        return IntStream.rangeClosed(1, moments.size())
                .filter(halt -> chosen.test(moments.get(halt - 1)))
                .mapToObj(faultPlan)
                .toList();
    }

    private List<FaultPlan> doubles(int count) {
        return IntStream.range(0, count).mapToObj(this::twice).toList();
    }

    private FaultPlan twice(int number) {
        var first = 1 + random.nextInt(moments.size() - 1);
        var left = moments.size() - first;
        var second = 1 + random.nextInt(number % 2 == 0 ? left : Math.min(left, RECOVERY));
        var twice = FaultPlan.killedAt(first, second);
        return number % 4 < 2 ? twice : twice.awayFor(Duration.ofMinutes(2));
    }
}
