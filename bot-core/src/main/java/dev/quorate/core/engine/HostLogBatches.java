package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Spool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Hears a unit's journal while a step waits on it, and hands the lines over in batches: a line is an event
/// each time only if it comes alone. The record takes so many lines of a step, which is far more than a member says
/// when it starts; the rest of a flood goes to the spool, whose disk then holds up whoever reads the host.
final class HostLogBatches implements AutoCloseable {
    private static final int MOST_LINES = 2_000;
    private static final int MOST_CHARACTERS = 256 * 1024;

    /// A member may be up before the first line of its start has come here: how long to wait for that line,
    /// and for the end of what comes with it. Real time, for it is the journal's reader that is waited for.
    private static final Duration FIRST = Duration.ofMillis(500);

    private static final Duration REST = Duration.ofMillis(120);
    private static final Duration QUIET = Duration.ofMillis(30);

    private final List<String> lines = new ArrayList<>();
    private final Supplier<Spool.Writing> spool;
    private final HostPort.Following following;
    private Optional<Overflow> overflow = Optional.empty();
    private int linesLeft = MOST_LINES;
    private int charactersLeft = MOST_CHARACTERS;
    private long lastHeard;
    private boolean any;
    private boolean closed;

    /// `spool` begins a file there when one is needed.
    HostLogBatches(HostPort hosts, Address host, String unit, Supplier<Spool.Writing> spool) {
        this.spool = spool;
        following = hosts.follow(host, unit, this::hear);
    }

    /// What came since the last time.
    record Taken(List<String> lines, Optional<Overflow.Batch> beyond) {}

    private synchronized void hear(String line) {
        if (closed) {
            return;
        }
        lastHeard = System.nanoTime();
        any = true;
        notifyAll();
        linesLeft--;
        charactersLeft -= line.length();
        if (overflow.isEmpty() && linesLeft >= 0 && charactersLeft >= 0) {
            lines.add(line);
            return;
        }
        if (overflow.isEmpty()) {
            overflow = Optional.of(new Overflow(spool.get()));
        }
        overflow.get().add(line);
    }

    /// Until the lines have stopped coming, or it has taken too long.
    synchronized void settle() throws InterruptedException {
        if (!following.isBehind()) {
            return;
        }
        for (var left = FIRST.toNanos(); !any && left > 0; ) {
            left -= waited(left);
        }
        for (var left = any ? REST.toNanos() : 0; left > 0 && quiet() < QUIET.toNanos(); ) {
            left -= waited(Math.min(left, QUIET.toNanos() - quiet()));
        }
    }

    private long quiet() {
        return System.nanoTime() - lastHeard;
    }

    private synchronized long waited(long nanos) throws InterruptedException {
        var from = System.nanoTime();
        TimeUnit.NANOSECONDS.timedWait(this, Math.max(nanos, 1_000_000));
        return System.nanoTime() - from;
    }

    /// A flood not more often than people can look at it.
    synchronized Taken take() {
        return taken(overflow.filter(Overflow::isDue));
    }

    synchronized Taken takeAll() {
        return taken(overflow.filter(more -> !more.isEmpty()));
    }

    private Taken taken(Optional<Overflow> more) {
        var taken = List.copyOf(lines);
        lines.clear();
        return new Taken(taken, more.map(Overflow::take));
    }

    @Override
    public void close() {
        following.close();
        synchronized (this) {
            closed = true;
            overflow.ifPresent(Overflow::close);
        }
    }
}
