package dev.quorate.runbooks.watch;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.DeadMansSwitch;
import dev.quorate.core.port.Pager;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Keeps alerts as Alertmanager does: one for each set of labels, firing until its end has passed. It also counts
/// heartbeats.
final class FakePager implements Pager, DeadMansSwitch {
    /// Each alert at the moment when it began to fire, which is when a phone rings.
    final List<Alert> pages = new ArrayList<>();

    boolean isDown;
    int heartbeats;

    private final Map<Map<String, String>, Alert> alerts = new LinkedHashMap<>();
    private final Clock clock;

    FakePager(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void send(List<Alert> sent) throws IOException {
        if (isDown) {
            throw new IOException("http://alertmanager:9093 takes no connection");
        }
        for (var alert : sent) {
            if (alert.endsAt().isBefore(alert.startsAt()) || alert.labels().containsValue("")) {
                throw new IOException("http://alertmanager:9093 answers HTTP 400");
            }
            var before = alerts.put(alert.labels(), alert);
            if (fires(alert) && (before == null || !fires(before))) {
                pages.add(alert);
            }
        }
    }

    private boolean fires(Alert alert) {
        return alert.endsAt().isAfter(clock.now());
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
    public void sendHeartbeat() {
        heartbeats++;
    }
}
