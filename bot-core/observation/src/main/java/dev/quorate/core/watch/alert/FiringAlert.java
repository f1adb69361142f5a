package dev.quorate.core.watch.alert;

import dev.quorate.core.incident.IncidentTopic;
import java.time.Instant;
import java.util.List;

/// An alert that has begun and not ended, reduced to what is shown.
///
/// - `host`: the configured host that it names; else empty
/// - `heard`: when it was last sent
/// - `confirmed`: the watch has seen a fault of its kind. An alert outlasts its cause by minutes, and must not be
///   called false then.
/// - `aboutEtcd`: only such an alert is judged.
public record FiringAlert(
        String fingerprint,
        String name,
        String host,
        String summary,
        Instant startsAt,
        Instant heard,
        boolean confirmed,
        boolean aboutEtcd) {

    public IncidentTopic topic() {
        return aboutEtcd ? AlertText.topicOf(name) : AlertText.OTHER_TOPIC;
    }

    FiringAlert asConfirmed() {
        return new FiringAlert(fingerprint, name, host, summary, startsAt, heard, true, aboutEtcd);
    }

    List<String> toRow() {
        return List.of(
                fingerprint,
                name,
                host,
                summary,
                startsAt.toString(),
                heard.toString(),
                String.valueOf(confirmed),
                String.valueOf(aboutEtcd));
    }

    static FiringAlert fromRow(List<String> row) {
        return new FiringAlert(
                row.get(0),
                row.get(1),
                row.get(2),
                row.get(3),
                Instant.parse(row.get(4)),
                Instant.parse(row.get(5)),
                Boolean.parseBoolean(row.get(6)),
                Boolean.parseBoolean(row.get(7)));
    }
}
