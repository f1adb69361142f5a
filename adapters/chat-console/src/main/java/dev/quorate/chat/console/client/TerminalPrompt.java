package dev.quorate.chat.console.client;

import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jline.reader.Candidate;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.Status;

/// The line that a person types on, with its history and completion, and what is printed above and below it.
final class TerminalPrompt {
    private static final String STATUS_WIDGET = "quorate-status";

    private final Terminal terminal;
    private final Duration completionTimeout;
    private final LineReader reader;
    private final BlockingQueue<List<String>> completions = new ArrayBlockingQueue<>(1);
    private volatile Consumer<String> completionRequester = _ -> {};
    private volatile List<AttributedString> status = List.of();

    TerminalPrompt(Terminal terminal, Optional<Path> history, Duration completionTimeout) {
        this.terminal = terminal;
        this.completionTimeout = completionTimeout;
        this.reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("quorate")
                .parser((line, cursor, _) -> new SingleWordLine(line, cursor))
                .completer((_, line, found) -> complete(line.word(), found))
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .build();
        history.filter(TerminalPrompt::tryCreateDirectory)
                .ifPresent(file -> reader.setVariable(LineReader.HISTORY_FILE, file));
        reader.getWidgets().put(STATUS_WIDGET, this::showStatus);
    }

    /// Treats the whole line as one word, because the completions are whole commands.
    private record SingleWordLine(String line, int cursor) implements CompletingParsedLine {
        @Override
        public String word() {
            return line;
        }

        @Override
        public int wordCursor() {
            return cursor;
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            return candidate;
        }

        @Override
        public int rawWordCursor() {
            return cursor;
        }

        @Override
        public int rawWordLength() {
            return line.length();
        }

        @Override
        public int wordIndex() {
            return 0;
        }

        @Override
        public List<String> words() {
            return List.of(line);
        }
    }

    /// Checks whether the terminal supports cursor movement and color.
    boolean isAnsiTerminal() {
        return !terminal.getType().startsWith(Terminal.TYPE_DUMB);
    }

    void setCompleter(Consumer<String> ask) {
        completionRequester = ask;
    }

    /// Receives the reply to the last completion request.
    void offerCompletions(List<String> lines) {
        completions.poll();
        completions.offer(lines);
    }

    Optional<String> read() {
        return Optional.ofNullable(reader.readLine(isAnsiTerminal() ? "quorate> " : ""));
    }

    void print(String line) {
        reader.printAbove(AttributedString.fromAnsi(line));
    }

    /// Sets the status line; empty removes it. The reader draws it, so that two threads never draw at once.
    void setStatus(Optional<String> words) {
        var next = words.map(AttributedString::new).map(List::of).orElse(List.of());
        if (!isAnsiTerminal() || next.equals(status)) {
            return;
        }
        status = next;
        try {
            reader.callWidget(STATUS_WIDGET);
        } catch (IllegalStateException e) {
            // The reader is not reading at this moment. The next tick, a second later, draws the status.
            status = List.of(AttributedString.EMPTY);
        }
    }

    private boolean showStatus() {
        Status.getStatus(terminal).update(status);
        return true;
    }

    private void complete(String typed, List<Candidate> found) {
        completions.clear();
        completionRequester.accept(typed);
        try {
            var offered = completions.poll(completionTimeout.toMillis(), TimeUnit.MILLISECONDS);
            for (var line : offered == null ? new ArrayList<String>() : offered) {
                found.add(new Candidate(TextEscaper.escapeText(line)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Creates a private directory for the history. If that fails, there is no history.
    private static boolean tryCreateDirectory(Path file) {
        try {
            Files.createDirectories(
                    Objects.requireNonNull(file.toAbsolutePath().getParent()),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
