package dev.quorate.core.delivery.channel;

import dev.quorate.core.finding.Report;
import dev.quorate.core.port.store.MetadataRows;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What one channel shows of an incident, as far as it may still be edited. It is stored, because an edit must repeat
/// all that a message says.
///
/// - `reports`: the alarm that began the thread, and then the reports that are not marked as outdated yet. Empty if
///   nothing was posted
/// - `lastTurn`: the id of the latest turn that is settled, which may still be in the outbox
/// - `hasCalled`: whether a message here has mentioned anybody

record AlarmThread(List<PostedReport> reports, String lastTurn, boolean hasCalled) {

    static final AlarmThread EMPTY = new AlarmThread(List.of(), "", false);

    /// - `lastEdit`: stands for what the latest edit has put on top, and for the buttons that it has left
    record PostedReport(String message, Instant at, Report report, List<String> calls, String lastEdit) {
        private static final int FIXED_FIELDS = 5;

        PostedReport withLastEdit(String edit) {
            return new PostedReport(message, at, report, calls, edit);
        }

        private List<String> toRow() {
            var fixed = Stream.of(
                    message, at.toString(), String.join("\n", calls), String.join("\n", report.buttons()), lastEdit);
            var rows = report.rows().stream().map(row -> row.style() + " " + row.text());
            return Stream.concat(fixed, rows).toList();
        }

        private static PostedReport fromRow(List<String> fields) {
            var rows = fields.stream()
                    .skip(FIXED_FIELDS)
                    .map(field -> field.split(" ", 2))
                    .map(parts -> new Report.Row(Report.Style.valueOf(parts[0]), parts[1]))
                    .toList();
            var report = Report.of(rows).offering(fields.get(3).lines().toList());
            return new PostedReport(
                    fields.get(0),
                    Instant.parse(fields.get(1)),
                    report,
                    fields.get(2).lines().toList(),
                    fields.get(4));
        }
    }

    AlarmThread {
        reports = List.copyOf(reports);
    }

    Optional<String> root() {
        return reports.stream().findFirst().map(PostedReport::message);
    }

    AlarmThread withLastTurn(String turn) {
        return new AlarmThread(reports, turn, hasCalled);
    }

    AlarmThread withReports(List<PostedReport> others) {
        var calls = others.stream().anyMatch(report -> !report.calls().isEmpty());
        return new AlarmThread(others, lastTurn, hasCalled || calls);
    }

    String toMetadata() {
        var own = List.of(lastTurn, String.valueOf(hasCalled));
        return MetadataRows.encode(
                Stream.concat(Stream.of(own), reports.stream().map(PostedReport::toRow))
                        .toList());
    }

    static AlarmThread parse(String stored) {
        var rows = MetadataRows.decode(stored);
        var reports = rows.stream().skip(1).map(PostedReport::fromRow).toList();
        return new AlarmThread(
                reports,
                rows.getFirst().get(0),
                Boolean.parseBoolean(rows.getFirst().get(1)));
    }
}
