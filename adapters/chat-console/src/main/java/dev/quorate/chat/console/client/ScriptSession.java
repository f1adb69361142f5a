package dev.quorate.chat.console.client;

import dev.quorate.core.port.Deadline;
import java.io.PrintStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends one command, prints the lines that result from it, and returns the exit code when it is finished.
final class ScriptSession {
    private static final Duration NO_TIMEOUT = ChronoUnit.CENTURIES.getDuration();
    private static final Duration CLOSING_LINE_WAIT = Duration.ofSeconds(2);
    private static final Duration STATUS_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_QUEUED_EVENTS = 20_000;

    private final ClientOptions options;
    private final String command;
    private final PrintStream err;
    private final ScriptPrinter printer;
    private final BlockingQueue<BotConnection.Event> events = new LinkedBlockingQueue<>(MAX_QUEUED_EVENTS);
    private @Nullable CommandTracker tracker;
    private boolean isCommandSent;
    private long botBootMicros;
    private Deadline deadline;
    private int timeoutExitCode = ChatExitCode.TIMED_OUT;

    ScriptSession(ClientOptions options, String command, PrintStream out, PrintStream err) {
        this.options = options;
        this.command = command;
        this.err = err;
        this.printer = new ScriptPrinter(options, out);
        this.deadline = Deadline.afterExactly(options.timeout().orElse(NO_TIMEOUT));
    }

    int run() throws BotUnreachableException, InterruptedException {
        try (var connection = BotConnection.open(options, this::enqueue)) {
            while (true) {
                if (deadline.isOver()) {
                    return onTimeout();
                }
                var event = events.poll(
                        Math.min(deadline.remainingMillis(), STATUS_INTERVAL.toMillis()), TimeUnit.MILLISECONDS);
                var exitCode = event == null ? null : onEvent(event, connection);
                printer.updateStatusLine();
                if (exitCode != null) {
                    return exitCode;
                }
            }
        } finally {
            printer.close();
        }
    }

    /// Blocks if we print more slowly than the bot sends. The bot's limit for slow readers then applies.
    private void enqueue(BotConnection.Event event) {
        try {
            events.put(event);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Handles an event. Returns the exit code if the command is finished, otherwise null.
    private @Nullable Integer onEvent(BotConnection.Event event, BotConnection connection) {
        return switch (event) {
            case BotConnection.Welcome welcome -> onWelcome(welcome, connection);
            case BotConnection.Acknowledged(var thread) -> {
                tracker = new CommandTracker(thread, options.noWait());
                yield null;
            }
            case BotConnection.LineReceived(var line) -> onLine(line);
            case BotConnection.Candidates _ -> null;
            case BotConnection.Disconnected _ -> onDisconnect();
            case BotConnection.ReconnectFailed _ -> onReconnectFailed();
        };
    }

    private @Nullable Integer onWelcome(BotConnection.Welcome welcome, BotConnection connection) {
        if (!isCommandSent) {
            isCommandSent = true;
            botBootMicros = welcome.boot();
            connection.sendCommand(command);
            return null;
        }
        if (tracker != null && !tracker.hasRun() && welcome.boot() != botBootMicros) {
            return exitWith(ChatExitCode.TIMED_OUT, "the bot was restarted before it answered; ask again");
        }
        printError("the bot is back");
        return null;
    }

    private @Nullable Integer onLine(ChatLine line) {
        var known = tracker;
        if (known == null) {
            return onLineBeforeAck(line);
        }
        if (line.isProtocolError()) {
            printer.print(line);
        } else {
            known.accept(line).forEach(printer::print);
        }
        return switch (known.commandState()) {
            case CommandTracker.Unfinished _ -> null;
            case CommandTracker.Finished(var code) -> code;
            case CommandTracker.AlmostFinished(var code) -> {
                deadline = deadline.orSooner(CLOSING_LINE_WAIT);
                timeoutExitCode = code;
                yield null;
            }
        };
    }

    /// Handles a line that arrives before our command has a thread. Ignores the bot's backlog, but prints an error
    /// about our hello or command.
    private @Nullable Integer onLineBeforeAck(ChatLine line) {
        if (!line.isProtocolError()) {
            return null;
        }
        printer.print(line);
        return isCommandSent ? ChatExitCode.FAILURE : ChatExitCode.USAGE;
    }

    private @Nullable Integer onDisconnect() {
        if (isCommandSent && tracker == null) {
            return exitWith(
                    ChatExitCode.TIMED_OUT,
                    "the bot disconnected before it confirmed the command; ask `status` before saying it again");
        }
        printError("the connection to the bot was lost; waiting "
                + options.reconnectTimeout().toSeconds() + " s for it to come back");
        return null;
    }

    private int onReconnectFailed() {
        return exitWith(
                ChatExitCode.TIMED_OUT,
                "the bot did not come back; start it with `quorate serve --config FILE`; no run is lost");
    }

    private int onTimeout() {
        return timeoutExitCode == ChatExitCode.TIMED_OUT
                ? exitWith(
                        timeoutExitCode,
                        "timed out while waiting; the bot continues any run that has started, ask `status`")
                : timeoutExitCode;
    }

    private int exitWith(int code, String why) {
        printError(why);
        return code;
    }

    private void printError(String what) {
        printer.clearStatusLine();
        err.println("quorate: " + what);
    }
}
