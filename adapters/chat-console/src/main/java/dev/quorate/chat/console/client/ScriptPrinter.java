package dev.quorate.chat.console.client;

import dev.quorate.chat.console.ConsoleProtocol;
import java.io.PrintStream;
import java.util.List;

/// Prints JSON or the transcript for a script. On a terminal it keeps overwriting a last line that counts the seconds
/// of the running step.
final class ScriptPrinter implements AutoCloseable {
    private static final String ERASE_LINE = "\r\u001b[K";

    private final PrintStream out;
    private final boolean json;
    private final boolean usesStatusLine;
    private final TranscriptFormatter transcript;
    private final StepStatusLine step = new StepStatusLine();
    private boolean isStatusShown;

    ScriptPrinter(ClientOptions options, PrintStream out) {
        this.out = out;
        this.json = options.json();
        this.usesStatusLine = options.terminal() && !options.json();
        this.transcript = new TranscriptFormatter(new LineColors(options.color()), options.journal());
    }

    void print(ChatLine line) {
        clearStatusLine();
        step.accept(line, System.nanoTime());
        if (json) {
            // The line number and the brief text matter only to the protocol between bot and client.
            var fields = ConsoleProtocol.newObject();
            line.json().properties().forEach(field -> fields.set(field.getKey(), field.getValue()));
            out.println(ConsoleProtocol.toLine(fields.remove(List.of("seq", ConsoleProtocol.BRIEF_FIELD))));
        } else {
            transcript.format(line).forEach(out::println);
        }
        out.flush();
    }

    void updateStatusLine() {
        if (!usesStatusLine) {
            return;
        }
        clearStatusLine();
        step.statusText(System.nanoTime()).ifPresent(words -> {
            out.print("... " + words);
            isStatusShown = true;
        });
        out.flush();
    }

    void clearStatusLine() {
        if (isStatusShown) {
            out.print(ERASE_LINE);
            out.flush();
            isStatusShown = false;
        }
    }

    @Override
    public void close() {
        clearStatusLine();
    }
}
