package dev.quorate.core.port.chat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A system that wakes people, such as Alertmanager. An alert is known by its labels, and may be sent many times.
public interface Pager {

    /// An alert is resolved once `endsAt` has passed by the pager's clock.
    record Alert(
            Map<String, String> labels,
            Map<String, String> annotations,
            Optional<String> link,
            Instant startsAt,
            Instant endsAt) {
        public Alert {
            labels = Map.copyOf(labels);
            annotations = Map.copyOf(annotations);
        }
    }

    /// Sends the alerts within a few seconds, or throws. An empty list only tests the way. The exception's message is
    /// a clause for people that names the server, and holds no secret.
    ///
    /// Returns the time of the answer by the pager's own clock, rounded down, if the pager tells it.
    Optional<Instant> send(List<Alert> alerts) throws IOException, InterruptedException;
}
