package dev.quorate.chat.console.client;

import dev.quorate.core.notice.Notice;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Joins a room only to print the incidents that the watch posts there.
public record IncidentReader(ClientOptions options, PrintStream out) {

    /// Prints the room's first message of the watch at this stage, also one that was posted earlier. Returns false if
    /// there is none in time.
    public boolean awaitAndPrint(Notice.Incident.Stage stage, Duration within) throws InterruptedException {
        var found = new ArrayBlockingQueue<ChatLine>(1);
        Consumer<BotConnection.Event> listener = event -> {
            if (event instanceof BotConnection.LineReceived(var line)
                    && line.kind().equals("incident")
                    && line.state().equalsIgnoreCase(stage.name())) {
                var _ = found.offer(line);
            }
        };
        try (var _ = BotConnection.open(options, listener);
                var printer = new ScriptPrinter(options, out)) {
            var line = Optional.ofNullable(found.poll(within.toMillis(), TimeUnit.MILLISECONDS));
            line.ifPresent(printer::print);
            return line.isPresent();
        } catch (BotUnreachableException _) {
            return false;
        }
    }
}
