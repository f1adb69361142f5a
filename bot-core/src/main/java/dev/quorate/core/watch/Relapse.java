package dev.quorate.core.watch;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Says when a cluster that served again, with a member still down, has stopped anew. Its message is still open and
/// knows of an outage, but people have read that the worst is over.
final class Relapse {

    private Optional<Duration> servesSince = Optional.empty();
    private Optional<Duration> due = Optional.empty();

    /// Returns those of the `lasting` marks for which people must be called again.
    List<String> see(Trouble trouble, List<String> lasting, Duration elapsed) {
        var outages = lasting.stream().filter(Troubles::isOutage).toList();
        if (!outages.isEmpty()) {
            servesSince.ifPresent(since -> due = Optional.of(
                    elapsed.minus(since).compareTo(Incidents.SAME_AGAIN) >= 0
                            ? elapsed
                            : elapsed.plus(Incidents.BACK_FOR_GOOD)));
            servesSince = Optional.empty();
        } else if (!trouble.marks().isEmpty()
                && trouble.marks().keySet().stream().noneMatch(Troubles::isOutage)) {
            servesSince = servesSince.or(() -> Optional.of(elapsed));
            due = Optional.empty();
        }
        return due.filter(time -> time.compareTo(elapsed) <= 0).isPresent() ? outages : List.of();
    }

    void called() {
        due = Optional.empty();
    }
}
