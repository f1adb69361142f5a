package dev.quorate.chat.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;

/// Reads lines from a channel. A line that is too long is skipped to its end and never held in memory.
public final class BoundedLineReader {
    private static final int CHUNK_BYTES = 8192;

    /// The result of one read.
    public sealed interface ReadResult {}

    public record Line(String text) implements ReadResult {}

    record TooLong() implements ReadResult {}

    /// The end of the input. An unfinished last line is dropped.
    public record End() implements ReadResult {}

    private final ReadableByteChannel channel;
    private final int maxLineBytes;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES).limit(0);

    public BoundedLineReader(ReadableByteChannel channel, int longestBytes) {
        this.channel = channel;
        this.maxLineBytes = longestBytes;
    }

    public ReadResult next() throws IOException {
        var line = new ByteArrayOutputStream();
        var length = 0L;
        while (true) {
            if (!chunk.hasRemaining() && !refill()) {
                return new End();
            }
            var next = chunk.get();
            if (next == '\n') {
                return length > maxLineBytes ? new TooLong() : new Line(line.toString(StandardCharsets.UTF_8));
            }
            length++;
            if (length <= maxLineBytes) {
                line.write(next);
            }
        }
    }

    private boolean refill() throws IOException {
        chunk.clear();
        var count = channel.read(chunk);
        chunk.flip();
        return count >= 0;
    }
}
