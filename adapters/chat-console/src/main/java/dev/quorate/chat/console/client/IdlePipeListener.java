package dev.quorate.chat.console.client;

import dev.quorate.core.port.NetworkDeadline;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;

/// Prints the room for as long as a pipe stays open and empty, because `sleep 60 | quorate chat` is how scripts
/// listen.
final class IdlePipeListener {
    /// A pipe that has its commands ready never sees the room.
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private IdlePipeListener() {}

    /// Returns when the input has a byte or has ended. It takes nothing out of the input.
    static void listenUntilInput(BufferedInputStream in, ClientOptions options, PrintStream out)
            throws BotUnreachableException, InterruptedException {
        var reader = Thread.ofVirtual().name("console-pipe").start(() -> peek(in));
        if (reader.join(NetworkDeadline.of(PATIENCE))) {
            return;
        }
        var transcript = new TranscriptFormatter(new LineColors(options.color()), options.journal());
        try (var _ = BotConnection.open(options, event -> {
            if (event instanceof BotConnection.LineReceived(var line)) {
                transcript.format(line).forEach(out::println);
                out.flush();
            }
        })) {
            reader.join();
        }
    }

    private static void peek(BufferedInputStream in) {
        try {
            in.mark(1);
            var _ = in.read();
            in.reset();
        } catch (IOException _) {
            // Reading the commands reports it.
        }
    }
}
