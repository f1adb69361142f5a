package dev.quorate.chat.console.client;

import dev.quorate.core.text.TextEscaper;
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
    private final TerminalPrompt prompt;
    private final TranscriptFormatter transcript;
    private final Thread inputThread = Thread.currentThread();
    private final CountDownLatch sessionEnded = new CountDownLatch(1);
    private final StepStatusLine step = new StepStatusLine();
    private boolean welcomed;
    private volatile @Nullable Integer forcedExitCode;

    InteractiveSession(ClientOptions options, Terminal terminal, Duration completionTimeout) {
        this.options = options;
        this.prompt = new TerminalPrompt(terminal, options.history(), completionTimeout);
        this.transcript =
                new TranscriptFormatter(new LineColors(options.color() && prompt.isAnsiTerminal()), options.journal());
    }

    static int runOnTerminal(ClientOptions options) throws BotUnreachableException {
        try (var terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
            return new InteractiveSession(options, terminal, COMPLETION_TIMEOUT).run();
        } catch (IOException e) {
            throw new IllegalStateException("a dumb terminal is always there", e);
        }
    }

    int run() throws BotUnreachableException {
        try (var connection = BotConnection.open(options, this::onEvent)) {
            prompt.setCompleter(connection::requestCompletion);
            Thread.ofVirtual().name("console-seconds").start(this::updateStatusLoop);
            return readCommands(connection);
        } finally {
            sessionEnded.countDown();
            Thread.interrupted(); // Clears our own interrupt, if it came after the prompt had returned.
        }
    }

    private int readCommands(BotConnection connection) {
        while (true) {
            var ended = forcedExitCode;
            if (ended != null) {
                return ended;
            }
            try {
                prompt.read().filter(line -> !line.isBlank()).ifPresent(line -> connection.sendCommand(line.strip()));
            } catch (UserInterruptException e) {
                // Either Ctrl-C cleared the line, or the session is ending and the loop will see that.
            } catch (EndOfFileException e) {
                return Optional.ofNullable(forcedExitCode).orElse(ChatExitCode.SUCCESS);
            }
        }
    }

    private void onEvent(BotConnection.Event event) {
        switch (event) {
            case BotConnection.Welcome welcome -> greet(welcome);
            case BotConnection.Acknowledged _ -> {}
            case BotConnection.LineReceived(var line) -> onLine(line);
            case BotConnection.Candidates(var lines) -> prompt.offerCompletions(lines);
            case BotConnection.Disconnected _ ->
                printNote(
                        "The bot has disconnected, as it does when it reloads or restarts. I will try to reconnect for "
                                + options.reconnectTimeout().toSeconds() + " s.");
            case BotConnection.ReconnectFailed _ -> {
                printNote("The bot did not come back. Start it with `quorate serve --config FILE`; no run is lost.");
                exitWith(ChatExitCode.TIMED_OUT);
            }
        }
    }

    private void greet(BotConnection.Welcome welcome) {
        var intro =
                "You are " + welcome.who() + " in " + welcome.room() + ". Say `help` for the commands. Ctrl-D exits.";
        printNote(welcomed ? "The bot is back." : intro);
        welcomed = true;
    }

    private void onLine(ChatLine line) {
        synchronized (step) {
            step.accept(line, System.nanoTime());
        }
        transcript.format(line).forEach(prompt::print);
        if (!welcomed && line.kind().equals("error")) {
            exitWith(ChatExitCode.USAGE);
        }
    }

    private void printNote(String text) {
        prompt.print("-- " + TextEscaper.escapeText(text));
    }

    private void exitWith(int code) {
        forcedExitCode = code;
        inputThread.interrupt();
    }

    private void updateStatusLoop() {
        try {
            while (!sessionEnded.await(1, TimeUnit.SECONDS)) {
                synchronized (step) {
                    prompt.setStatus(step.statusText(System.nanoTime()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
