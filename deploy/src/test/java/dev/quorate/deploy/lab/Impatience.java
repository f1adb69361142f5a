package dev.quorate.deploy.lab;

import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.night.Line;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Keeps a night on hosts short. After a second fault a step may wait ten minutes for what will never come. That is
/// free in simulated time; here somebody says `stop`, and the operator goes on as after any other stop. A run is
/// stopped only once: the bot advises `resume`, and its wait then begins anew and has to reach its end.
final class Impatience {
    private static final Duration FOR_A_STEP = Duration.ofSeconds(25);

    private final Set<String> stopped = new HashSet<>();
    private Optional<String> running = Optional.empty();
    /// Counts only the time in which the bot was not paused.
    private Duration withoutProgress = Duration.ZERO;

    /// Shortens the operator's wait for the next line. While a plan runs it is cut into pieces instead.
    Duration limit(Duration patience) {
        var most = running.isPresent() ? FOR_A_STEP.minus(withoutProgress) : Await.DEADLINE;
        return patience.compareTo(most) < 0 ? patience : most;
    }

    boolean isRunUnderWay() {
        return running.isPresent();
    }

    void note(Duration waited, Optional<Line> heard) {
        withoutProgress = withoutProgress.plus(waited);
        heard.filter(line -> line.kind().equals("run"))
                .ifPresent(line -> running = Optional.of(line.plan())
                        .filter(_ -> Set.of("running", "paused").contains(line.state())));
        if (running.isEmpty() || heard.filter(Impatience::showsProgress).isPresent()) {
            withoutProgress = Duration.ZERO;
        }
    }

    private static boolean showsProgress(Line line) {
        return line.kind().equals("run")
                || (line.kind().equals("step") && !line.state().equals("waiting"));
    }

    /// Returns the plan that has stood still for too long, the first time that it does.
    Optional<String> takeStalledPlan() {
        if (withoutProgress.compareTo(FOR_A_STEP) < 0) {
            return Optional.empty();
        }
        withoutProgress = Duration.ZERO;
        return running.filter(stopped::add);
    }
}
