package dev.quorate.host.script;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Requests to a running script, one per line. The reader of the answers sends them and ends the input.
public final class ScriptRequests implements ScriptCommand.Input {
    /// Few requests wait at a time, because each is sent only after the previous one is answered.
    private static final int CAPACITY = 1_000;

    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>(CAPACITY);

    public void send(String line) {
        lines.add(Optional.of(line + "\n"));
    }

    public void end() {
        lines.add(Optional.empty());
    }

    @Override
    public void writeTo(OutputStream stdin) throws IOException {
        try {
            for (var line = lines.take(); line.isPresent(); line = lines.take()) {
                stdin.write(line.get().getBytes(StandardCharsets.US_ASCII));
                stdin.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("nobody asks any more", e);
        }
    }
}
