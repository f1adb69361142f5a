package dev.quorate.host.script;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Reads a stream as UTF-8 lines. Cuts each line at a megabyte, so that none can fill our memory.
public final class ScriptLineReader {
    private static final int MAX_LINE_BYTES = 1024 * 1024;

    private final InputStream stream;

    public ScriptLineReader(InputStream stream) {
        this.stream = new BufferedInputStream(stream);
    }

    /// Returns the rest of the stream after the lines that were read.
    public InputStream remainingStream() {
        return stream;
    }

    /// Returns the next line, or null at the end. Drops a last line without a newline: a broken connection cut it off.
    public @Nullable String readLine() throws IOException {
        var line = new ByteArrayOutputStream();
        for (var b = stream.read(); b >= 0; b = stream.read()) {
            if (b == '\n') {
                return line.toString(StandardCharsets.UTF_8);
            }
            if (line.size() < MAX_LINE_BYTES) {
                line.write(b);
            }
        }
        return null;
    }
}
