package dev.quorate.runbooks.simulation;

import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks that after a start the bot reports the state of each open run within a minute, and before anything else
/// about that run.
final class RestartAudit {
    static final Duration AT_MOST = Duration.ofSeconds(60);

    private final Set<RunId> open = new TreeSet<>();
    /// When the last event of each run was recorded.
    private final Map<RunId, Duration> last = new TreeMap<>();

    /// Notes that the bot has started with these runs open in its record.
    void begins(Collection<RunId> runs) {
        open.clear();
        open.addAll(runs);
    }

    void recorded(RunEntry entry, Duration at) {
        last.put(entry.run(), at);
        if (open.remove(entry.run()) && !(entry.event() instanceof RunEvent.Recovered)) {
            throw new InvariantViolation("the first word about " + entry.run() + " after a start is " + entry.event());
        }
    }

    /// Called when the bot is still alive a minute after its start.
    void hasSpoken() {
        if (!open.isEmpty()) {
            throw new InvariantViolation("nothing was said about " + open + " within a minute of the start");
        }
    }

    /// Checks that each started run has ended, done or not, or has asked a person, or is waiting to verify a step
    /// within that step's time limit.
    void ended(RunProgress run, Duration at) {
        var isStuck = switch (run.state()) {
            case WAITING, PAUSED -> true;
            case RUNNING ->
                at.compareTo(last.getOrDefault(run.run(), Duration.ZERO)
                                .plus(mayWait(run))
                                .plus(AT_MOST))
                        > 0;
            case NEEDS_PERSON, STOPPED, DONE, FAILED, DENIED, EXPIRED, VOID -> false;
        };
        if (isStuck) {
            throw new InvariantViolation(run.run() + " is " + run.state() + " at the end, at " + run.mark());
        }
    }

    private static Duration mayWait(RunProgress run) {
        return Duration.ofSeconds(run.request().plan().step(run.mark().step()).waitSeconds());
    }
}
