package dev.quorate.core.postmortem;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.Service;
import dev.quorate.core.incident.TimeFormat;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.notice.Episode;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.Recap;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a post-mortem says, without markup. The chat, the web page and `quorate record export` all print this.
///
/// It quotes no log of a host, so everybody who may see the incident may read it. Only an [Appendix] has logs. Its
/// texts are not escaped yet; backticks mark commands and paths.
///
/// - `subtitle`: such as `Incident 4c1d9e07 on prod, 2026-11-22`
/// - `pictured`: the runs whose quorum is shown
public record Postmortem(
        Episode episode,
        String title,
        String subtitle,
        List<Section> sections,
        List<TimelineRow> timeline,
        List<RunRecap> pictured,
        List<String> leftToDo) {

    public static final String NOTHING_LEFT = "The record shows nothing that is left to do.";
    private static final int MAX_PICTURES = 5;
    /// The gravest first.
    private static final List<Service> OUTAGES =
            List.of(Service.NO_QUORUM, Service.SPLIT, Service.REFUSING_WRITES, Service.NO_NEW_CLIENTS);

    /// Each item is one or more whole sentences.
    public record Section(String heading, List<String> items) {
        public Section {
            items = List.copyOf(items);
        }
    }

    public Postmortem {
        sections = List.copyOf(sections);
        timeline = List.copyOf(timeline);
        pictured = List.copyOf(pictured);
        leftToDo = List.copyOf(leftToDo);
    }

    public static Postmortem of(Episode episode) {
        var recap = episode.recap();
        return switch (episode) {
            case IncidentSummary summary -> {
                var incident = summary.incident();
                var story = new ArrayList<>(List.of(recap.state()));
                describeResponse(incident, summary.timeFormat()).ifPresent(story::add);
                story.addAll(recap.repairs());
                yield new Postmortem(
                        episode,
                        nameByImpact(incident),
                        summary.name() + ", " + Utc.date(incident.opened().since()),
                        listSections(story, recap),
                        Timeline.of(summary),
                        choosePictured(summary.runs()),
                        recap.leftToDo());
            }
            case RunRecap one ->
                new Postmortem(
                        episode,
                        CardHeadline.capitalize(one.run().plan().title()),
                        "Plan " + one.shortId() + " on "
                                + one.run().plan().ask().cluster() + ", "
                                + Utc.date(one.run().request().posted()),
                        listSections(
                                Stream.concat(Stream.of(recap.state()), recap.repairs().stream())
                                        .toList(),
                                recap),
                        Timeline.of(one),
                        Stream.of(one).filter(RunRecap::hasStarted).toList(),
                        recap.leftToDo());
        };
    }

    /// Without an ending.
    public String fileName() {
        return "postmortem-" + episode.shortId();
    }

    private static List<Section> listSections(List<String> summary, Recap recap) {
        return List.of(
                new Section("Summary", summary),
                new Section(
                        "Impact",
                        Stream.concat(recap.impact().stream(), recap.data().stream())
                                .toList()),
                new Section("Cause", recap.causes()));
    }

    /// The last ones that changed something.
    private static List<RunRecap> choosePictured(List<RunRecap> runs) {
        return runs.reversed().stream()
                .filter(one -> one.run().hasChangedAnything())
                .limit(MAX_PICTURES)
                .toList()
                .reversed();
    }

    private static String nameByImpact(Incident incident) {
        var cluster = incident.opened().cluster();
        if (cluster.isEmpty()) {
            return "Quorate could not reach its clusters";
        }
        if (incident.isAboutBackups()) {
            return "The backups of " + cluster + " needed attention";
        }
        var assessments = incident.eventsOf(IncidentEvent.Assessed.class).stream()
                .map(Incident.TimedEvent::event)
                .toList();
        var outage = OUTAGES.stream()
                .filter(service -> assessments.stream().anyMatch(one -> one.service() == service))
                .findFirst();
        var degraded = assessments.stream()
                .map(IncidentEvent.Assessed::quorum)
                .filter(quorum -> quorum.holds() && quorum.healthy() < quorum.voters())
                .min(Comparator.comparingInt(quorum -> quorum.healthy() - quorum.voters()))
                .map(worst ->
                        cluster + " ran with " + worst.healthy() + " of " + Amounts.count(worst.voters(), "member"));
        return switch (outage.orElse(Service.SERVING)) {
            case NO_QUORUM -> cluster + " lost its quorum";
            case SPLIT -> "The members of " + cluster + " disagreed";
            case REFUSING_WRITES -> cluster + " refused writes";
            case NO_NEW_CLIENTS -> cluster + " took no new clients";
            case SERVING, UNKNOWN -> degraded.orElse("A fault on " + cluster);
        };
    }

    private static Optional<String> describeResponse(Incident incident, TimeFormat times) {
        var owner = incident.eventsOf(IncidentEvent.Acknowledged.class).stream()
                .findFirst()
                .map(ack -> ack.event().person() + " acknowledged the incident at " + times.format(ack.at()) + ".");
        return incident.eventsOf(IncidentEvent.Called.class).stream()
                .findFirst()
                .map(call -> "Quorate called " + listPeople(call.event().people()) + " at " + times.format(call.at())
                        + "." + owner.map(" "::concat).orElse(""))
                .or(() -> owner);
    }

    static String listPeople(List<String> names) {
        return names.isEmpty() ? "the room" : Amounts.list(names);
    }
}
