package dev.quorate.core.watch.alert;

import java.time.Instant;
import java.util.Map;

/// An alert as a monitoring system sent it. All of it is somebody else's text.
///
/// - `fingerprint`: the same for every repetition of the alert, and for its end
/// - `summary`: may be empty
public record IncomingAlert(
        String fingerprint, boolean firing, Instant startsAt, Map<String, String> labels, String summary) {

    /// The label `origin` of the alerts that the bot sends, and of the rules that it ships.
    public static final String OWN_ORIGIN = "quorate";

    public IncomingAlert {
        labels = Map.copyOf(labels);
    }

    public String name() {
        return labels.getOrDefault("alertname", "");
    }

    /// Whether it only repeats what the bot has said.
    public boolean isOwnAlert() {
        return OWN_ORIGIN.equals(labels.get("origin"));
    }

    boolean isAboutEtcd() {
        return AlertText.isAboutEtcd(name(), labels.getOrDefault("job", ""));
    }
}
