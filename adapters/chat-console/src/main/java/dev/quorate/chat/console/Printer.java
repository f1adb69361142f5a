package dev.quorate.chat.console;

import java.io.PrintStream;
import java.util.List;

/// Prints JSON or the transcript for a script. On a terminal it keeps overwriting a last line that counts the seconds
/// of the running step.
final class Printer implements AutoCloseable {
    private static final String WIPE = "\r\u001b[K";

    private final PrintStream out;
    private final boolean json;
    private final boolean counts;
    private final Transcript transcript;
    private final RunningStep step = new RunningStep();
    private boolean counting;

    Printer(ClientOptions options, PrintStream out) {
        this.out = out;
        this.json = options.json();
        this.counts = options.terminal() && !options.json();
        this.transcript = new Transcript(new LineColors(options.color()), options.journal());
    }

    void print(ChatLine line) {
        clear();
        step.accept(line, System.nanoTime());
        if (json) {
            // The line number and the brief text matter only to the protocol between bot and client.
            var fields = Wire.object();
            line.json().properties().forEach(field -> fields.set(field.getKey(), field.getValue()));
            out.println(Wire.line(fields.remove(List.of("seq", Wire.BRIEF))));
        } else {
            transcript.of(line).forEach(out::println);
        }
        out.flush();
    }

    void tick() {
        if (!counts) {
            return;
        }
        clear();
        step.words(System.nanoTime()).ifPresent(words -> {
            out.print("... " + words);
            counting = true;
        });
        out.flush();
    }

    void clear() {
        if (counting) {
            out.print(WIPE);
            out.flush();
            counting = false;
        }
    }

    @Override
    public void close() {
        clear();
    }
}
