package dev.quorate.core.runner;

import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.core.run.Slice;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// The lines of a host's journal beyond what the audit record takes. They go to the spool. Only the latest are kept
/// here, for people who watch, and are handed over no faster than people can read.
final class JournalOverflow implements AutoCloseable {
    private static final int MAX_SHOWN_LINES = 20;
    private static final int MAX_LINE_LENGTH = 240;
    private static final Duration BATCH_INTERVAL = Duration.ofSeconds(2);

    /// Limits the remarks on gaps among the lines that are not shown.
    private static final int MAX_GAP_MARKERS = 10;

    private final HostOutputSpool.OutputFile file;
    private final Deque<String> lastLines = new ArrayDeque<>();
    private final List<String> gapMarkers = new ArrayList<>();
    private Deadline nextBatch = Deadline.afterExactly(Duration.ZERO);

    JournalOverflow(HostOutputSpool.OutputFile file) {
        this.file = file;
    }

    /// - `last`: the latest lines, shortened, preceded by our own remarks from among the earlier lines
    record Batch(List<String> last, Slice slice) {}

    void add(String line) {
        var escaped = TextEscaper.escapeForChat(line);
        file.add(escaped);
        lastLines.addLast(escaped);
        if (lastLines.size() > MAX_SHOWN_LINES) {
            var hidden = lastLines.removeFirst();
            if (OutputGapMarker.isMarker(hidden) && gapMarkers.size() < MAX_GAP_MARKERS) {
                gapMarkers.add(hidden);
            }
        }
    }

    /// Checks whether it is time to report the next batch.
    boolean isDue() {
        return !lastLines.isEmpty() && nextBatch.isOver();
    }

    boolean isEmpty() {
        return lastLines.isEmpty();
    }

    Batch take() {
        var shown = Stream.concat(gapMarkers.stream(), lastLines.stream())
                .map(line -> TextEscaper.truncate(line, MAX_LINE_LENGTH));
        var received = new Batch(shown.toList(), file.takeSlice());
        gapMarkers.clear();
        lastLines.clear();
        nextBatch = Deadline.afterExactly(BATCH_INTERVAL);
        return received;
    }

    @Override
    public void close() {
        file.close();
    }
}
