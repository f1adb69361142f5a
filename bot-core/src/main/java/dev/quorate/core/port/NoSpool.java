package dev.quorate.core.port;

import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
import java.io.InputStream;
import java.util.Optional;

/// For a bot that keeps nothing on a disk.
final class NoSpool implements Spool {
    @Override
    public Writing create(RunId run) {
        return new Counting();
    }

    @Override
    public Optional<InputStream> open(Slice slice) {
        return Optional.empty();
    }

    private static final class Counting implements Writing {
        private long left;

        @Override
        public void add(String line) {
            left++;
        }

        @Override
        public Slice cutSlice() {
            var slice = new Slice("", 0, 0, 0, left, "");
            left = 0;
            return slice;
        }

        @Override
        public void close() {}
    }
}
