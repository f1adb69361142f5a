package dev.quorate.runbooks.watch;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.DeadMansSwitch;
import dev.quorate.core.port.chat.Pager;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps alerts as Alertmanager does: one for each set of labels, firing until its end has passed by the pager's own
/// clock. It also counts heartbeats.
final class FakePager implements Pager, DeadMansSwitch {
    /// Each alert at the moment when it began to fire, which is when a phone rings.
    final List<Alert> pages = new ArrayList<>();

    /// What the last request held.
    List<Alert> lastSent = List.of();

    boolean isDown;
    boolean knowsCheck = true;
    int heartbeats;

    /// How far the bot's clock is ahead of the pager's.
    Duration botAhead = Duration.ZERO;

    boolean tellsTime = true;

    /// An alert that fires again sooner than this after its end rings no phone, because nobody was told of the end.
    Duration groupInterval = Duration.ZERO;

    private final Map<Map<String, String>, Alert> alerts = new LinkedHashMap<>();
    private final Clock clock;

    FakePager(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Optional<Instant> send(List<Alert> sent) throws IOException {
        if (isDown) {
            throw new IOException("http://alertmanager:9093 takes no connection");
        }
        lastSent = sent;
        for (var alert : sent) {
            if (alert.endsAt().isBefore(alert.startsAt()) || alert.labels().containsValue("")) {
                throw new IOException("http://alertmanager:9093 answers HTTP 400");
            }
            var before = alerts.get(alert.labels());
            // Of two ends in the future, the later one counts.
            if (before == null || !fires(alert) || !before.endsAt().isAfter(alert.endsAt())) {
                alerts.put(alert.labels(), alert);
            }
            if (fires(alert)
                    && (before == null || !before.endsAt().plus(groupInterval).isAfter(now()))) {
                pages.add(alert);
            }
        }
        return tellsTime ? Optional.of(now().truncatedTo(ChronoUnit.SECONDS)) : Optional.empty();
    }

    Instant now() {
        return clock.now().minus(botAhead);
    }

    private boolean fires(Alert alert) {
        return alert.endsAt().isAfter(now());
    }

    List<Alert> firing() {
        return alerts.values().stream().filter(this::fires).toList();
    }

    void restarts() {
        alerts.clear();
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(10);
    }

    @Override
    public void sendHeartbeat() throws IOException {
        if (!knowsCheck) {
            throw new IOException("https://hc-ping.com does not know the check");
        }
        heartbeats++;
    }
}
