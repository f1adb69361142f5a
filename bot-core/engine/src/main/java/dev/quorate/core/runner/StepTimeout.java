package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// How long to wait for the postcondition of a step. A joining member receives the whole database before it answers,
/// so the wait lasts as long as its data grows, plus some time to read that data.
final class StepTimeout {
    /// A read and write rate that any disk reaches.
    private static final long MIN_DISK_RATE = 32L << 20;

    /// etcd begins with two empty log segments of this size.
    private static final long EMPTY_WAL_BYTES = 2 * (64L << 20);

    /// A member that keeps losing its data during the transfer is making no progress.
    private static final int MAX_TRANSFER_RESTARTS = 3;

    /// By the time that a late action takes effect, the usual pause would have grown to a second.
    private static final Duration QUICK_PAUSE = Duration.ofMillis(150);

    private static final int QUICK_POLLS = 30;

    private final boolean takesEffectLater;
    private final Optional<Address> joiningHost;
    private final Consumer<String> reportProgress;
    private final TransferProgress transfer;
    private final Duration timeout;
    private final PollTimer timer;
    private final long totalBytes;
    private long peakBytes;
    private int transferRestarts;
    private int polls;

    /// `seen` is the observation from the start of the wait; `reportProgress` receives progress reports.
    StepTimeout(Step step, ClusterState seen, Clock clock, Consumer<String> reportProgress) {
        this.reportProgress = reportProgress;
        takesEffectLater = step.action().takesEffectLater();
        joiningHost = step.effects().host().filter(_ -> step.effects().pace() == Effects.Pace.RECEIVES_DATA);
        totalBytes = databaseBytes(seen);
        timeout = Duration.ofSeconds(
                step.waitSeconds() + (step.effects().pace().loads() ? totalBytes / MIN_DISK_RATE : 0));
        timer = new PollTimer(clock, timeout);
        transfer = new TransferProgress(clock);
    }

    /// Returns the database size that members report or, if none answers, that of the largest data on a host.
    private static long databaseBytes(ClusterState seen) {
        return seen.answered().stream()
                .mapToLong(view -> view.status().dbBytes())
                .max()
                .orElseGet(() -> seen.hosts().stream()
                        .flatMap(host -> host.seen().stream())
                        .mapToLong(facts -> Math.max(0, facts.memberBytes() - EMPTY_WAL_BYTES))
                        .max()
                        .orElse(0));
    }

    /// Checks whether to keep waiting after this observation.
    boolean hasTimeLeft(ClusterState seen) {
        joiningHost.flatMap(seen::facts).map(HostView.Facts::memberBytes).ifPresent(this::noteDataSize);
        return timer.hasTimeLeft();
    }

    private void noteDataSize(long bytes) {
        if (bytes < peakBytes && transferRestarts < MAX_TRANSFER_RESTARTS) {
            transferRestarts++;
            peakBytes = bytes;
        }
        if (bytes > peakBytes) {
            peakBytes = bytes;
            timer.resetDeadline();
        }
        transfer.reportIfDue(receivedBytes(), totalBytes).ifPresent(reportProgress);
    }

    private long receivedBytes() {
        return Math.max(0, peakBytes - EMPTY_WAL_BYTES);
    }

    Duration nextPause() {
        var pause = timer.nextPause();
        return takesEffectLater && polls++ < QUICK_POLLS && pause.compareTo(QUICK_PAUSE) > 0 ? QUICK_PAUSE : pause;
    }

    /// Describes the unsuccessful wait, as a suffix for the text that says what is missing.
    String describeTimeout() {
        return receivedBytes() > 0
                ? "; " + transfer.describe(totalBytes)
                        + ". `retry` continues to wait, and keeps the data received so far"
                : ". I waited " + Amounts.inWords(timeout) + " for that to change";
    }
}
