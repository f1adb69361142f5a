package dev.quorate.core.port.store;

import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
import java.io.InputStream;
import java.util.Optional;

/// For a bot that keeps nothing on a disk.
final class DiscardingSpool implements HostOutputSpool {
    @Override
    public OutputFile create(RunId run) {
        return new LineCounter();
    }

    @Override
    public Optional<InputStream> open(Slice slice) {
        return Optional.empty();
    }

    private static final class LineCounter implements OutputFile {
        private long discardedLines;

        @Override
        public void add(String line) {
            discardedLines++;
        }

        @Override
        public Slice takeSlice() {
            var slice = new Slice("", 0, 0, 0, discardedLines, "");
            discardedLines = 0;
            return slice;
        }

        @Override
        public void close() {}
    }
}
