package dev.quorate.core.runner;

import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.core.run.Slice;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// The lines of a host's journal beyond what the audit record takes. They go to the spool. Only the latest are kept
/// here, for people who watch, and are handed over no faster than people can read.
final class JournalOverflow implements AutoCloseable {
    private static final int SHOWN = 20;
    private static final int LONGEST_SHOWN = 240;
    private static final Duration BETWEEN = Duration.ofSeconds(2);

    /// Limits the remarks on gaps among the lines that are not shown.
    private static final int MOST_REMARKS = 10;

    private final HostOutputSpool.OutputFile file;
    private final Deque<String> last = new ArrayDeque<>();
    private final List<String> remarks = new ArrayList<>();
    private long notBefore = System.nanoTime();

    JournalOverflow(HostOutputSpool.OutputFile file) {
        this.file = file;
    }

    /// - `last`: the latest lines, shortened, preceded by our own remarks from among the earlier lines
    record Batch(List<String> last, Slice slice) {}

    void add(String line) {
        var escaped = TextEscaper.escapeForChat(line);
        file.add(escaped);
        last.addLast(escaped);
        if (last.size() > SHOWN) {
            var hidden = last.removeFirst();
            if (OutputGapMarker.isMarker(hidden) && remarks.size() < MOST_REMARKS) {
                remarks.add(hidden);
            }
        }
    }

    /// Checks whether it is time to report the next batch.
    boolean isDue() {
        return !last.isEmpty() && System.nanoTime() - notBefore >= 0;
    }

    boolean isEmpty() {
        return last.isEmpty();
    }

    Batch take() {
        var shown =
                Stream.concat(remarks.stream(), last.stream()).map(line -> TextEscaper.truncate(line, LONGEST_SHOWN));
        var received = new Batch(shown.toList(), file.takeSlice());
        remarks.clear();
        last.clear();
        notBefore = System.nanoTime() + BETWEEN.toNanos();
        return received;
    }

    @Override
    public void close() {
        file.close();
    }
}
