package dev.quorate.chat.console;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends one command, prints the lines that result from it, and returns the exit code when it is finished.
final class ScriptSession {
    private static final Duration FOR_THE_LAST_SENTENCE = Duration.ofSeconds(2);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int MOST_UNREAD = 20_000;

    private final ClientOptions options;
    private final String command;
    private final PrintStream err;
    private final Printer printer;
    private final BlockingQueue<BotConnection.Event> events = new LinkedBlockingQueue<>(MOST_UNREAD);
    private @Nullable CommandTracker tracker;
    private boolean said;
    private long boot;
    private long until;
    private int onTime = ExitCode.TIME;

    ScriptSession(ClientOptions options, String command, PrintStream out, PrintStream err) {
        this.options = options;
        this.command = command;
        this.err = err;
        this.printer = new Printer(options, out);
        this.until =
                System.nanoTime() + options.timeout().map(Duration::toNanos).orElse(Long.MAX_VALUE / 2);
    }

    int run() throws BotUnreachable, InterruptedException {
        try (var connection = BotConnection.open(options, this::enqueue)) {
            while (true) {
                var left = until - System.nanoTime();
                if (left <= 0) {
                    return late();
                }
                var event = events.poll(Math.min(left, TICK.toNanos()), TimeUnit.NANOSECONDS);
                var end = event == null ? null : on(event, connection);
                printer.tick();
                if (end != null) {
                    return end;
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
    private @Nullable Integer on(BotConnection.Event event, BotConnection connection) {
        return switch (event) {
            case BotConnection.Welcome welcome -> welcomed(welcome, connection);
            case BotConnection.Heard(var thread) -> {
                tracker = new CommandTracker(thread, options.noWait());
                yield null;
            }
            case BotConnection.Told(var line) -> told(line);
            case BotConnection.Candidates _ -> null;
            case BotConnection.Lost _ -> lost();
            case BotConnection.GaveUp _ -> gaveUp();
        };
    }

    private @Nullable Integer welcomed(BotConnection.Welcome welcome, BotConnection connection) {
        if (!said) {
            said = true;
            boot = welcome.boot();
            connection.say(command);
            return null;
        }
        if (tracker != null && !tracker.hasRun() && welcome.boot() != boot) {
            return end(ExitCode.TIME, "the bot was restarted before it answered; ask again");
        }
        complain("the bot is back");
        return null;
    }

    private @Nullable Integer told(ChatLine line) {
        var known = tracker;
        if (known == null) {
            return toUsBeforeAnything(line);
        }
        if (line.isComplaint()) {
            printer.print(line);
        } else {
            known.accept(line).forEach(printer::print);
        }
        return switch (known.verdict()) {
            case CommandTracker.GoOn _ -> null;
            case CommandTracker.Finished(var code) -> code;
            case CommandTracker.Soon(var code) -> {
                until = Math.min(until, System.nanoTime() + FOR_THE_LAST_SENTENCE.toNanos());
                onTime = code;
                yield null;
            }
        };
    }

    /// Handles a line that arrives before our command has a thread. Ignores the bot's backlog, but prints an error
    /// about our hello or command.
    private @Nullable Integer toUsBeforeAnything(ChatLine line) {
        if (!line.isComplaint()) {
            return null;
        }
        printer.print(line);
        return said ? ExitCode.BAD : ExitCode.USAGE;
    }

    private @Nullable Integer lost() {
        if (said && tracker == null) {
            return end(
                    ExitCode.TIME,
                    "the bot disconnected before it confirmed the command; ask `status` before saying it again");
        }
        complain("the bot went away; waiting " + options.reconnectTimeout().toSeconds() + " s for it to come back");
        return null;
    }

    private int gaveUp() {
        return end(
                ExitCode.TIME,
                "the bot did not come back; start it with `quorate serve --config FILE`, it knows its runs");
    }

    private int late() {
        return onTime == ExitCode.TIME
                ? end(onTime, "the time is up; what was begun goes on without you, ask `status`")
                : onTime;
    }

    private int end(int code, String why) {
        complain(why);
        return code;
    }

    private void complain(String what) {
        printer.clear();
        err.println("quorate: " + what);
    }
}
