package dev.quorate.chat.console;

import dev.quorate.core.notice.TextEscaper;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/// An interactive session. Prints incoming lines above the prompt. Ctrl-C clears the line, Ctrl-D exits.
final class InteractiveSession {
    private static final Duration COMPLETION_TIMEOUT = Duration.ofMillis(500);

    private final ClientOptions options;
    private final Prompt prompt;
    private final Transcript transcript;
    private final Thread typing = Thread.currentThread();
    private final CountDownLatch over = new CountDownLatch(1);
    private final RunningStep step = new RunningStep();
    private boolean welcomed;
    private volatile @Nullable Integer end;

    InteractiveSession(ClientOptions options, Terminal terminal, Duration completionTimeout) {
        this.options = options;
        this.prompt = new Prompt(terminal, options.history(), completionTimeout);
        this.transcript = new Transcript(new LineColors(options.color() && prompt.isAnsiTerminal()), options.journal());
    }

    static int onThisTerminal(ClientOptions options) throws BotUnreachable {
        try (var terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
            return new InteractiveSession(options, terminal, COMPLETION_TIMEOUT).run();
        } catch (IOException e) {
            throw new IllegalStateException("a dumb terminal is always there", e);
        }
    }

    int run() throws BotUnreachable {
        try (var connection = BotConnection.open(options, this::on)) {
            prompt.completeWith(connection::complete);
            Thread.ofVirtual().name("console-seconds").start(this::countSeconds);
            return talk(connection);
        } finally {
            over.countDown();
            Thread.interrupted(); // Clears our own interrupt, if it came after the prompt had returned.
        }
    }

    private int talk(BotConnection connection) {
        while (true) {
            var ended = end;
            if (ended != null) {
                return ended;
            }
            try {
                prompt.read().filter(line -> !line.isBlank()).ifPresent(line -> connection.say(line.strip()));
            } catch (UserInterruptException e) {
                // Either Ctrl-C cleared the line, or the session is ending and the loop will see that.
            } catch (EndOfFileException e) {
                return Optional.ofNullable(end).orElse(ExitCode.GOOD);
            }
        }
    }

    private void on(BotConnection.Event event) {
        switch (event) {
            case BotConnection.Welcome welcome -> greet(welcome);
            case BotConnection.Heard _ -> {}
            case BotConnection.Told(var line) -> told(line);
            case BotConnection.Candidates(var lines) -> prompt.offer(lines);
            case BotConnection.Lost _ ->
                tell("The bot went away; waiting " + options.reconnectTimeout().toSeconds()
                        + " s for it to come back.");
            case BotConnection.GaveUp _ -> {
                tell("The bot did not come back. Start it with `quorate serve --config FILE`; it knows its runs.");
                leave(ExitCode.TIME);
            }
        }
    }

    private void greet(BotConnection.Welcome welcome) {
        tell(
                welcomed
                        ? "The bot is back."
                        : "You are " + welcome.who() + " in " + welcome.room()
                                + ". Say `help` for the words; Ctrl-D leaves.");
        welcomed = true;
    }

    private void told(ChatLine line) {
        synchronized (step) {
            step.accept(line, System.nanoTime());
        }
        transcript.of(line).forEach(prompt::print);
        if (!welcomed && line.kind().equals("error")) {
            leave(ExitCode.USAGE);
        }
    }

    private void tell(String text) {
        prompt.print("-- " + TextEscaper.escapeText(text));
    }

    private void leave(int code) {
        end = code;
        typing.interrupt();
    }

    private void countSeconds() {
        try {
            while (!over.await(1, TimeUnit.SECONDS)) {
                synchronized (step) {
                    prompt.status(step.words(System.nanoTime()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
