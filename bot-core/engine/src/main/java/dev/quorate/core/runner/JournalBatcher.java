package dev.quorate.core.runner;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.store.HostOutputSpool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Collects a unit's journal in batches while a step waits on it. A line gets its own event only if it arrives alone.
/// The audit record takes a limited number of lines per step, far more than a member logs at startup. The rest of a
/// flood goes to the spool, whose disk then slows down the reader of the host.
final class JournalBatcher implements AutoCloseable {
    private static final int MAX_LINES = 2_000;
    private static final int MAX_CHARACTERS = 256 * 1024;

    /// How long to wait for the first line of a start, and then for the lines that follow it: a member may be up
    /// before they arrive. These are real time, because they wait for the journal's reader.
    private static final Duration FIRST_LINE_WAIT = Duration.ofMillis(500);

    private static final Duration MORE_LINES_WAIT = Duration.ofMillis(120);
    private static final Duration MIN_SILENCE = Duration.ofMillis(30);

    /// journald wakes its readers every 250 ms at most, so a shorter silence does not mean that all lines have come.
    private static final Duration JOURNALD_DELAY = Duration.ofMillis(280);

    private final List<String> lines = new ArrayList<>();
    private final Supplier<HostOutputSpool.OutputFile> spool;
    private final HostReader.JournalTail journalTail;
    private Optional<JournalOverflow> overflow = Optional.empty();
    private int linesLeft = MAX_LINES;
    private int charactersLeft = MAX_CHARACTERS;
    private long lastReceived;
    private boolean hasReceivedLine;
    private boolean closed;

    /// `spool` creates a spool file when one is needed.
    JournalBatcher(HostReader hosts, Address host, String unit, Supplier<HostOutputSpool.OutputFile> spool) {
        this.spool = spool;
        journalTail = hosts.followJournal(host, unit, this::addLine);
    }

    /// The lines received since the last call.
    record Batch(List<String> lines, Optional<JournalOverflow.Batch> beyond) {}

    private synchronized void addLine(String line) {
        if (closed) {
            return;
        }
        lastReceived = System.nanoTime();
        hasReceivedLine = true;
        notifyAll();
        linesLeft--;
        charactersLeft -= line.length();
        if (overflow.isEmpty() && linesLeft >= 0 && charactersLeft >= 0) {
            lines.add(line);
            return;
        }
        if (overflow.isEmpty()) {
            overflow = Optional.of(new JournalOverflow(spool.get()));
        }
        overflow.get().add(line);
    }

    /// Collects the lines that the host has logged so far.
    void awaitLastLines() throws InterruptedException {
        if (!journalTail.catchUp()) {
            awaitSilence();
        }
    }

    private synchronized void awaitSilence() throws InterruptedException {
        for (var left = JOURNALD_DELAY.toNanos(); left > 0; ) {
            left -= waitNanos(left);
        }
        for (var left = FIRST_LINE_WAIT.toNanos(); !hasReceivedLine && left > 0; ) {
            left -= waitNanos(left);
        }
        for (var left = hasReceivedLine ? MORE_LINES_WAIT.toNanos() : 0;
                left > 0 && silentNanos() < MIN_SILENCE.toNanos(); ) {
            left -= waitNanos(Math.min(left, MIN_SILENCE.toNanos() - silentNanos()));
        }
    }

    private long silentNanos() {
        return System.nanoTime() - lastReceived;
    }

    private synchronized long waitNanos(long nanos) throws InterruptedException {
        var from = System.nanoTime();
        TimeUnit.NANOSECONDS.timedWait(this, Math.max(nanos, 1_000_000));
        return System.nanoTime() - from;
    }

    /// Takes the new lines. A flood is handed over no more often than people can read it.
    synchronized Batch take() {
        return takeBatch(overflow.filter(JournalOverflow::isDue));
    }

    synchronized Batch takeAll() {
        return takeBatch(overflow.filter(more -> !more.isEmpty()));
    }

    private Batch takeBatch(Optional<JournalOverflow> more) {
        var taken = List.copyOf(lines);
        lines.clear();
        return new Batch(taken, more.map(JournalOverflow::take));
    }

    @Override
    public void close() {
        journalTail.close();
        synchronized (this) {
            closed = true;
            overflow.ifPresent(JournalOverflow::close);
        }
    }
}
