package dev.quorate.host;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.ScriptRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/// Lets callers who need the same costly read of a host at once share one run of its script. In an outage everybody
/// asks together, and on a busy host a run for each would make all of them miss their deadline.
final class SharedReads {
    private final Map<Read, Run> running = new ConcurrentHashMap<>();
    private final Clock clock;

    private record Read(ScriptRunner host, ScriptCommand command, Duration deadline) {}

    private record Run(Instant began, CompletableFuture<ScriptOutcome> outcome) {
        boolean canJoin(Instant since) {
            return !outcome.isDone() && !began.isBefore(since);
        }
    }

    SharedReads(Clock clock) {
        this.clock = clock;
    }

    /// Joins a run only if it began at `since` or later, so that a caller who has changed the host sees the change.
    ScriptOutcome run(ScriptRunner host, ScriptCommand command, Duration deadline, Instant since) {
        var read = new Read(host, command, deadline);
        var run = running.compute(read, (_, other) -> other != null && other.canJoin(since) ? other : start(read));
        try {
            return run.outcome().get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new ScriptOutcome.Lost(HostView.Obstacle.OTHER, "the bot is shutting down");
        } catch (ExecutionException e) {
            throw new IllegalStateException("a read of a host failed by a bug of ours", e.getCause());
        } finally {
            running.remove(read, run);
        }
    }

    /// Lets nobody else join the runs that are under way.
    void closeRunning() {
        running.clear();
    }

    /// A run has its own thread, so that the interruption of one caller does not end it for the others.
    private Run start(Read read) {
        var until = Deadline.after(read.deadline());
        return new Run(
                clock.now(),
                CompletableFuture.supplyAsync(
                        () -> read.host().run(read.command(), until), Thread::startVirtualThread));
    }
}
