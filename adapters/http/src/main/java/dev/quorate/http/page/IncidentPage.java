package dev.quorate.http.page;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.layout.Line;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.util.List;

/// One incident: its facts, its plans and its timeline.
///
/// - `earlier`: how many of the oldest lines are left out; empty if none is
record IncidentPage(
        IncidentIndex.IncidentRow row,
        String id,
        String clusterHref,
        boolean open,
        List<NextStep> steps,
        List<RunPage.Fact> facts,
        List<RunIndex.RunRow> runs,
        List<ClusterHistoryView.Event> timeline,
        String earlier) {

    static final int MAX_RUNS = 50;
    private static final int MAX_LINES = 200;
    private static final int MAX_LINE_LENGTH = 600;

    static IncidentPage of(RecordReader.IncidentReport report, IncidentIndex index, List<RunIndex.RunRow> runs) {
        var incident = report.summary().incident();
        var cluster = incident.opened().cluster();
        var row = index.toRow(incident);
        var left = Math.max(0, report.timeline().size() - MAX_LINES);
        return new IncidentPage(
                row,
                incident.id().shortId(),
                cluster.isEmpty() ? "" : SiteLink.CLUSTERS_PATH + cluster,
                incident.isOpen(),
                askForAcknowledgement(incident),
                report.summary().facts().entrySet().stream()
                        .filter(fact -> !fact.getValue().equals(incident.title()))
                        .map(fact -> new RunPage.Fact(fact.getKey(), RichText.of(Line.of(fact.getValue()))))
                        .toList(),
                runs,
                report.timeline().stream()
                        .skip(left)
                        .map(line -> new ClusterHistoryView.Event(
                                Utc.date(line.at())
                                                .equals(Utc.date(
                                                        incident.opened().since()))
                                        ? Utc.clock(line.at())
                                        : Utc.day(line.at()),
                                TextEscaper.truncate(index.secretMask().apply(line.text()), MAX_LINE_LENGTH)))
                        .toList(),
                left > 0 ? RichText.formatCount(left, "earlier line") : "");
    }

    private static List<NextStep> askForAcknowledgement(Incident incident) {
        var words = "Nobody has acknowledged this incident since my last call. If you are working on it, tell me.";
        return incident.isOpen() && !incident.callsSinceRecurrence().isEmpty() && !incident.isAcknowledged()
                ? List.of(NextStep.say(words, "ack " + incident.id().shortId()))
                : List.of();
    }
}
