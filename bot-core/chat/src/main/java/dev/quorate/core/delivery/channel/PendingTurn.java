package dev.quorate.core.delivery.channel;

import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.TimeFormat;
import dev.quorate.core.notice.IncidentTurn;
import dev.quorate.core.notice.IncidentTurn.Kind;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A turn of an incident that waits for a channel, and how one or several of them read as a message.
record PendingTurn(OutboxEntry entry, Notice.Incident notice) {

    /// An account lists this many of the first and of the last turns that were missed.
    private static final int LISTED_AT_EACH_END = 4;

    IncidentTurn turn() {
        return notice.turn().orElseThrow();
    }

    Kind kind() {
        return turn().kind();
    }

    boolean isMessage() {
        return kind().isReport() || kind() == Kind.NOTE;
    }

    boolean isOver() {
        return notice.stage() == Notice.Incident.Stage.OVER;
    }

    /// A time has its date if the incident has begun on another day.
    static String formatTime(Instant at, Instant began) {
        return TimeFormat.of(Stream.of(began)).format(at);
    }

    String summaryWithTime(Instant began) {
        return formatTime(turn().at(), began) + " " + turn().summary();
    }

    /// Returns this turn as a message, with those that were `missed` around it. An alarm gives its time itself.
    Report toReport(List<PendingTurn> missed, Instant began) {
        var rows = new ArrayList<>(notice.report().rows());
        if (kind() != Kind.ALARM) {
            var first = rows.getFirst();
            rows.set(0, new Report.Row(first.style(), formatTime(turn().at(), began) + " " + first.text()));
        }
        if (!missed.isEmpty()) {
            rows.addAll(1, listMissed(missed, began));
        }
        return notice.report().withRows(rows);
    }

    private static List<Report.Row> listMissed(List<PendingTurn> missed, Instant began) {
        var lines = new ArrayList<>(missed.stream()
                .map(one -> "\u2022 " + one.summaryWithTime(began))
                .toList());
        var excess = lines.size() - 2 * LISTED_AT_EACH_END;
        if (excess > 1) {
            lines.subList(LISTED_AT_EACH_END, LISTED_AT_EACH_END + excess).clear();
            lines.add(LISTED_AT_EACH_END, "\u2022 " + excess + " more turns are not listed.");
        }
        lines.addFirst("I could not post here in time, so you have missed this:");
        lines.add("");
        return lines.stream().map(Report.Row::text).toList();
    }
}
