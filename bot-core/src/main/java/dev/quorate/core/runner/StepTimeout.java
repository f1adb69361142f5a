package dev.quorate.core.runner;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// How long to wait for the postcondition of a step. A joining member receives the whole database before it answers,
/// so the wait lasts as long as its data grows, plus some time to read that data.
final class StepTimeout {
    /// A read and write rate that any disk reaches.
    private static final long BYTES_A_SECOND = 32L << 20;

    /// etcd begins with two empty log segments of this size.
    private static final long SEGMENTS = 2 * (64L << 20);

    /// A member that keeps losing its data during the transfer is making no progress.
    private static final int MOST_BEGINNINGS = 3;

    private final Optional<Address> joiner;
    private final Consumer<String> tell;
    private final TransferProgress report;
    private final Duration time;
    private final PollTimer wait;
    private final long total;
    private long most;
    private int beginnings;

    /// `seen` is the observation from the start of the wait; `tell` receives progress reports.
    StepTimeout(Step step, ClusterState seen, Clock clock, Consumer<String> tell) {
        this.tell = tell;
        joiner = step.effects().host().filter(_ -> step.effects().pace() == Effects.Pace.RECEIVES_DATA);
        total = databaseBytes(seen);
        time = Duration.ofSeconds(step.waitSeconds() + (step.effects().pace().loads() ? total / BYTES_A_SECOND : 0));
        wait = new PollTimer(clock, time);
        report = new TransferProgress(clock);
    }

    /// Returns the database size that members report or, if none answers, that of the largest data on a host.
    private static long databaseBytes(ClusterState seen) {
        return seen.answered().stream()
                .mapToLong(view -> view.status().dbBytes())
                .max()
                .orElseGet(() -> seen.hosts().stream()
                        .flatMap(host -> host.seen().stream())
                        .mapToLong(facts -> Math.max(0, facts.memberBytes() - SEGMENTS))
                        .max()
                        .orElse(0));
    }

    /// Checks whether to keep waiting after this observation.
    boolean hasTimeLeft(ClusterState seen) {
        joiner.flatMap(seen::facts).map(HostView.Facts::memberBytes).ifPresent(this::noteDataSize);
        return wait.hasTimeLeft();
    }

    private void noteDataSize(long bytes) {
        if (bytes < most && beginnings < MOST_BEGINNINGS) {
            beginnings++;
            most = bytes;
        }
        if (bytes > most) {
            most = bytes;
            wait.resetDeadline();
        }
        report.reportIfDue(receivedBytes(), total).ifPresent(tell);
    }

    private long receivedBytes() {
        return Math.max(0, most - SEGMENTS);
    }

    void pause() throws InterruptedException {
        wait.pause();
    }

    /// Describes the unsuccessful wait, as a suffix for the text that says what is missing.
    String describeTimeout() {
        return receivedBytes() > 0
                ? "; " + report.describe(total) + ". `retry` goes on waiting and keeps what has arrived"
                : " after " + time.toSeconds() + " s";
    }
}
