package dev.quorate.core.watch;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.Pager;
import dev.quorate.core.watch.alert.IncomingAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The alerts of incidents. Each call in the chat is one alert, so that a fault which gets worse pages again. It keeps
/// its labels until the incident ends. They hold no id, so that silences work, and two bots send the same alert.
public final class PagerAlerts {

    /// The labels that the configuration cannot set.
    public static final Set<String> RESERVED_LABELS =
            Set.of("alertname", "origin", "severity", "cluster", "topic", "call");

    /// A quorum that comes and goes calls each time. The alerts of older calls expire.
    private static final int MAX_CALLS = 10;

    private PagerAlerts() {}

    /// Of two alerts with the same labels, the one that fires is kept. `validUntil` is the end of those that fire.
    static List<Pager.Alert> toAlerts(List<Incident> incidents, Optional<WebPageAddress> page, Instant validUntil) {
        var byLabels = new LinkedHashMap<Map<String, String>, Pager.Alert>();
        incidents.stream()
                .flatMap(incident -> toAlerts(incident, page, validUntil).stream())
                .sorted(Comparator.comparing(Pager.Alert::endsAt))
                .forEach(alert -> byLabels.put(alert.labels(), alert));
        return List.copyOf(byLabels.values());
    }

    /// A call from before the incident returned is resolved: the return itself calls nobody.
    private static List<Pager.Alert> toAlerts(Incident incident, Optional<WebPageAddress> page, Instant validUntil) {
        var calls = incident.eventsOf(IncidentEvent.Called.class);
        if (calls.isEmpty()) {
            return List.of();
        }
        var firstFiring = calls.size()
                - (incident.isOpen() ? incident.callsSinceRecurrence().size() : 0);
        var ends = incident.eventsOf(IncidentEvent.Closed.class);
        var link = page.map(
                address -> address.linkToCluster(incident.opened().cluster()).url());
        var annotations = createAnnotations(incident, link);
        var alerts = new ArrayList<Pager.Alert>();
        for (var index = Math.max(0, calls.size() - MAX_CALLS); index < calls.size(); index++) {
            var call = calls.get(index);
            var start = index == 0 ? incident.opened().since() : call.at();
            var end = index >= firstFiring ? validUntil : ends.getLast().at();
            var labels = createLabels(incident.opened(), call.event().urgency(), index + 1);
            alerts.add(new Pager.Alert(labels, annotations, link, Collections.min(List.of(start, end)), end));
        }
        return alerts;
    }

    private static Map<String, String> createLabels(IncidentEvent.Opened opened, Urgency urgency, int call) {
        var labels = new HashMap<>(Map.of(
                "alertname",
                urgency == Urgency.OUTAGE ? "QuorateOutage" : "QuorateIncident",
                "origin",
                IncomingAlert.OWN_ORIGIN,
                "severity",
                urgency == Urgency.WARNING ? "warning" : "critical",
                "cluster",
                opened.cluster(),
                "topic",
                opened.topic(),
                "call",
                String.valueOf(call)));
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    /// Most templates show only `summary` and `description`, so the latter repeats the others.
    private static Map<String, String> createAnnotations(Incident incident, Optional<String> link) {
        var cause = incident.cause().orElse("");
        var nextStep =
                incident.diagnosis().map(IncidentEvent.Diagnosed::nextStep).orElse("");
        var rooms = String.join(", ", incident.opened().rooms());
        var description = Stream.of(cause, nextStep, "Talk to Quorate in " + rooms + ".", link.orElse(""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n"));
        var annotations = new HashMap<>(Map.of(
                "summary", incident.latestHeadline(),
                "description", description,
                "cause", cause,
                "next_step", nextStep,
                "link", link.orElse(""),
                "incident", incident.id().shortId(),
                "owner",
                        incident.lastAcknowledgement()
                                .map(ack -> ack.event().person())
                                .orElse("")));
        annotations.values().removeIf(String::isEmpty);
        return annotations;
    }
}
