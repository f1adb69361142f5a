package dev.quorate.core.watch;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.notice.PodNameShortener;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.question.UrgencyText;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.alert.AlertText;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The words of the watch's notices.
final class IncidentText {

    private IncidentText() {}

    /// The report ends with the thing to do, so the time and the owner go below its first line.
    static Report reportOpen(PostedNotice message, Report report, Optional<Incident> incident) {
        var rows = new ArrayList<>(report.rows());
        var time = message.times() == 1
                ? "I detected this at " + Utc.clock(message.began()) + "."
                : "This has happened " + message.times() + " times since " + Utc.clock(message.began())
                        + ", most recently at " + Utc.clock(message.returned()) + ".";
        var owner = incident.map(IncidentText::describeOwner).orElse("");
        rows.add(1, Report.Row.text((time + " " + owner).strip()));
        var ack = incident.filter(open -> !open.isAcknowledged())
                .map(open -> "ack " + open.id().shortId());
        return Report.of(rows)
                .about(report.findings())
                .offering(Stream.concat(report.buttons().stream(), ack.stream()).toList())
                .judging(false);
    }

    /// For a notice that has called nobody, because the cluster has a margin.
    static Report addCallDelay(Report report, Duration delay) {
        var rows = new ArrayList<>(report.rows());
        rows.add(
                1,
                Report.Row.text("I have called nobody yet. I will call if a member stays down for "
                        + Amounts.duration(delay) + ", or if the cluster cannot lose another."));
        return Report.of(rows).about(report.findings()).offering(report.buttons());
    }

    /// Who is on it, or how to say so. Empty if nobody is, and nobody was called.
    static String describeOwner(Incident incident) {
        var owner = incident.lastAcknowledgement();
        if (incident.isAcknowledged()) {
            return owner.map(ack -> ack.event().person() + " has been working on it since " + Utc.clock(ack.at()) + ".")
                    .orElseThrow();
        }
        if (incident.callsSinceRecurrence().isEmpty()) {
            return "";
        }
        var before = owner.map(
                        ack -> ack.event().person() + " acknowledged an earlier call at " + Utc.clock(ack.at()) + ". ")
                .orElse("");
        var again = incident.reminders().isEmpty()
                ? ""
                : "This is a reminder: nobody has acknowledged my call of "
                        + Utc.clock(incident.callsSinceRecurrence().getLast().at()) + ". ";
        return before + again + "Say `ack` if you are working on it.";
    }

    /// What the audit record and the pager get.
    static IncidentEvent.Diagnosed toDiagnosedEvent(FaultExplanation found, PodNames podNames) {
        var shortener = new PodNameShortener(podNames);
        var report = shortener.shorten(found.report());
        var nextStep = found.nextStep().isEmpty()
                ? report.buttons().stream().findFirst().map(command -> "Say `" + command + "`.")
                : Optional.of(shortener.shorten(Report.of(found.nextStep())).text());
        return new IncidentEvent.Diagnosed(
                report.rows().getFirst().text(),
                findCause(report).orElse(""),
                nextStep.orElse("Say `diagnose`."),
                report.text());
    }

    /// For a call that cannot wait for the hosts. It advises nothing, since the endpoints do not show which cure is
    /// safe.
    static Report reportWithoutCause(PollResult poll) {
        var certain = poll.findings().stream()
                .filter(finding -> Findings.isLostQuorum(finding)
                        || Findings.isLostData(finding)
                        || (finding.matters() && IncidentTopic.of(finding).isAboutData()))
                .toList();
        var rows = new ArrayList<>(List.of(Report.Row.headline(StatusHeadline.of(poll.seen(), poll.findings()))));
        certain.forEach(finding -> rows.add(Report.Row.text(finding.summary())));
        var down = poll.unavailableHosts();
        var access = new ClientAccess(poll.seen());
        poll.seen()
                .endpoints()
                .forEach(view -> access.findObstacle(view).ifPresent(why -> {
                    rows.add(Report.Row.text(
                            "New clients cannot connect to " + view.endpoint().brief() + ": " + why + "."));
                    down.remove(poll.seen().nameOf(view).value());
                }));
        poll.silentHosts(EndpointView.Silence.BOT_LATE).forEach(down::remove);
        if (!down.isEmpty()) {
            rows.add(Report.Row.text("I get no healthy answer from etcd on "
                    + down.stream().map(TextEscaper::sanitizeName).collect(Collectors.joining(", ")) + "."));
        }
        rows.addAll(new UrgencyText(poll.seen(), poll.findings()).clientRows());
        rows.add(Report.Row.text("I am looking for the cause, and will post it here. You can also ask me:"));
        rows.add(Report.Row.command("diagnose"));
        return Report.of(rows)
                .about(poll.findings().stream()
                        .filter(finding -> finding.matters()
                                && !Findings.isAboutSnapshots(finding)
                                && !(finding.subject() instanceof Subject.Host))
                        .map(finding -> finding.withCures(List.of()))
                        .toList())
                .offering(List.of("diagnose"));
    }

    /// It says nothing about the members, or it would pass for the cause of one that is down.
    static Report reportBackups(ClusterName cluster, Advice found) {
        var rows = new ArrayList<>(
                List.of(Report.Row.headline("The backups of " + cluster + " need attention."), Report.Row.GAP));
        rows.addAll(FindingText.report(found.findings()).rows());
        return Report.of(rows).offering(found.commands());
    }

    static Report reportEnded(PostedNotice message, String headline, Optional<Incident> incident) {
        var span =
                Utc.clock(message.began()) + " to " + Utc.clock(message.ended().orElseThrow());
        var rows = new ArrayList<>(List.of(
                Report.Row.headline(headline),
                Report.Row.text((message.times() > 1
                                ? "The problem occurred " + message.times() + " times from "
                                : "The problem lasted from ")
                        + span + ". " + describeEndedFault(message))));
        incident.ifPresent(ended -> rows.add(Report.Row.text(ended.lastAcknowledgement()
                        .map(ack -> ack.event().person() + " worked on it. ")
                        .orElse("")
                + "For a summary, say `brief " + ended.id().shortId() + "`.")));
        return Report.of(rows).judging(true);
    }

    static Report reportReplaced(PostedNotice message) {
        return Report.of(List.of(
                Report.Row.headline("This message is out of date. See my newer message below."),
                Report.Row.text(
                        "The problem began at " + Utc.clock(message.began()) + ". " + describeEndedFault(message))));
    }

    /// The stored sentence is in the present tense, so it is shown as a quotation.
    static String quoteFault(PostedNotice message) {
        return "I reported: \"" + message.what() + "\"";
    }

    private static String describeEndedFault(PostedNotice message) {
        return quoteFault(message)
                + (message.marks().contains(PostedNotice.LOST_QUORUM)
                        ? " The cluster lost its quorum during that time."
                        : "");
    }

    static Optional<String> findCause(Report report) {
        return report.findings().stream()
                .filter(FaultFinder::countsAsFault)
                .map(Finding::summary)
                .findFirst();
    }

    /// The cause, or else the first sentence below the headline.
    static String summarize(Report report) {
        return findCause(report)
                .or(() -> report.findings().stream()
                        .filter(Findings::affectsHealth)
                        .map(Finding::summary)
                        .findFirst())
                .orElseGet(() -> report.rows().stream()
                        .filter(row ->
                                row.style() == Report.Style.TEXT && !row.text().isEmpty())
                        .findFirst()
                        .orElse(report.rows().getFirst())
                        .text());
    }

    /// Equal for two reports that differ only in their evidence and figures, which is worth no new message.
    static String contentHash(PostedNotice message, Report report, Optional<Incident> incident) {
        var own = report.rows().stream()
                .filter(row -> row.style() == Report.Style.HEADLINE || isAlert(row))
                .map(Report.Row::text)
                .toList();
        return Sha256.of(message.times() + " " + listCauseKeys(report) + own + report.buttons()
                + incident.map(open -> open.id() + describeOwner(open)).orElse(""));
    }

    static List<String> listCauseKeys(Report report) {
        return report.findings().stream()
                .filter(finding -> finding.matters() || FaultFinder.countsAsFault(finding))
                .map(finding -> finding.code().id() + "/" + finding.subject().word())
                .sorted()
                .toList();
    }

    static List<String> listAlerts(Report report) {
        return report.rows().stream()
                .filter(IncidentText::isAlert)
                .map(Report.Row::text)
                .toList();
    }

    private static boolean isAlert(Report.Row row) {
        return row.text().startsWith(AlertText.SOURCE);
    }
}
