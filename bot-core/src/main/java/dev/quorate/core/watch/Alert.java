package dev.quorate.core.watch;

import java.time.Instant;
import java.util.Map;

/// An alert as a monitoring system sent it. All of it is somebody else's text.
///
/// - `fingerprint`: the same for every repetition of the alert, and for its end
/// - `summary`: may be empty
public record Alert(String fingerprint, boolean firing, Instant startsAt, Map<String, String> labels, String summary) {

    public Alert {
        labels = Map.copyOf(labels);
    }

    public String name() {
        return labels.getOrDefault("alertname", "");
    }

    boolean isAboutEtcd() {
        return AlertText.isAboutEtcd(name(), labels.getOrDefault("job", ""));
    }
}
