package dev.quorate.core.watch;

import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.detect.Figures;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.question.StateLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The words of the watch's messages.
final class IncidentText {

    private IncidentText() {}

    /// The report ends with the thing to do, so the time goes below its first line.
    static Report open(Incident incident, Report report) {
        var rows = new ArrayList<>(report.rows());
        rows.add(
                1,
                Report.Row.text(
                        incident.times() == 1
                                ? "I noticed it at " + Utc.clock(incident.began()) + "."
                                : "It comes and goes: " + incident.times() + " times since "
                                        + Utc.clock(incident.began()) + ", now since " + Utc.clock(incident.returned())
                                        + "."));
        return Report.of(rows)
                .about(report.findings())
                .offering(report.buttons())
                .judging(false);
    }

    /// For a call that cannot wait for the hosts. It advises nothing, since the endpoints do not show which cure is
    /// safe.
    static Report withoutCause(Sight sight) {
        var certain = sight.findings().stream()
                .filter(finding -> Findings.isLostQuorum(finding)
                        || Findings.isLostData(finding)
                        || (finding.matters() && Topic.of(finding).isAboutData()))
                .toList();
        var rows = new ArrayList<>(List.of(Report.Row.headline(StateLine.of(sight.seen(), sight.findings()))));
        certain.forEach(finding -> rows.add(Report.Row.text(finding.summary())));
        var down = Sight.down(sight.seen());
        sight.silent(EndpointView.Silence.BOT_LATE).forEach(down::remove);
        if (!down.isEmpty()) {
            rows.add(Report.Row.text("etcd does not serve me on "
                    + down.stream().map(Figures::foreign).collect(Collectors.joining(", ")) + "."));
        }
        rows.add(Report.Row.text("I am looking for the cause, and will add it here. You can also ask me:"));
        rows.add(Report.Row.command("diagnose"));
        return Report.of(rows)
                .about(sight.findings().stream()
                        .filter(finding -> finding.matters()
                                && !Findings.isFromSnapshots(finding)
                                && !(finding.subject() instanceof Subject.Host))
                        .map(finding -> finding.withCures(List.of()))
                        .toList())
                .offering(List.of("diagnose"));
    }

    static Report over(Incident incident, String state) {
        var ended = incident.ended().orElseThrow();
        var span = Utc.clock(incident.began()) + " to " + Utc.clock(ended);
        return Report.of(List.of(
                        Report.Row.headline("Over. " + state),
                        Report.Row.text(
                                "From " + span + (incident.times() > 1 ? ", " + incident.times() + " times" : "") + ": "
                                        + past(incident))))
                .judging(true);
    }

    static Report replaced(Incident incident) {
        return Report.of(List.of(
                Report.Row.headline("My newer message below takes the place of this one."),
                Report.Row.text("From " + Utc.clock(incident.began()) + ": " + past(incident))));
    }

    private static String past(Incident incident) {
        return incident.what()
                + (incident.marks().contains(Incident.LOST_QUORUM) ? " The quorum was lost in that time." : "");
    }

    static Optional<String> cause(Report report) {
        return report.findings().stream()
                .filter(Troubles::counts)
                .map(Finding::summary)
                .findFirst();
    }

    /// The cause, or else the first sentence below the headline.
    static String what(Report report) {
        return cause(report)
                .orElseGet(() -> report.rows().stream()
                        .filter(row ->
                                row.style() == Report.Style.TEXT && !row.text().isEmpty())
                        .findFirst()
                        .orElse(report.rows().getFirst())
                        .text());
    }

    /// Equal for two reports that differ only in their evidence and figures, which is worth no edit.
    static String gist(Incident incident, Report report) {
        var causes = report.findings().stream()
                .filter(finding -> finding.matters() || Troubles.counts(finding))
                .map(finding -> finding.code().id() + "/" + finding.subject().word())
                .sorted()
                .toList();
        var own = report.rows().stream()
                .filter(row ->
                        row.style() == Report.Style.HEADLINE || row.text().startsWith(AlertText.SOURCE))
                .map(Report.Row::text)
                .toList();
        return Fingerprint.sha256(incident.times() + " " + causes + own + report.buttons());
    }
}
