package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.port.chat.Pager;
import dev.quorate.core.watch.alert.IncomingAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The alerts of incidents. Each call in the chat is one alert, so that a fault which gets worse pages again. It keeps
/// its labels until the incident ends. They hold no id, so that silences work, and two bots send the same alert.
///
/// Alertmanager notices an end only at its next `group_interval`, and takes the same labels before that for the old
/// alert. So an incident that soon follows another has the label `repeat`.
public final class PagerAlerts {

    /// The labels that the configuration cannot set.
    public static final Set<String> RESERVED_LABELS =
            Set.of("alertname", "origin", "severity", "cluster", "topic", "call");

    /// A quorum that comes and goes calls each time. The alerts of older calls expire.
    private static final int MAX_CALLS = 10;

    /// kube-prometheus mutes a warning while a critical alert with the same `alertname` and `namespace` fires, and
    /// two missing labels are the same. No namespace of Kubernetes has this name, so no team's route takes the
    /// warnings.
    private static final String NAMESPACE_OF_WARNINGS = "quorate/warnings";

    private PagerAlerts() {}

    /// Empty unless one of the `recent` incidents has had alerts that those of the new one could be taken for. It is
    /// recorded, because the labels must outlast the memory of those incidents.
    static Optional<IncidentEvent.Repeated> findRepetition(IncidentEvent.Opened opened, List<Incident> recent) {
        return recent.stream()
                .filter(earlier -> IncidentRecorder.sourceOf(earlier.opened()).equals(IncidentRecorder.sourceOf(opened))
                        && earlier.opened().topic().equals(opened.topic())
                        && !earlier.eventsOf(IncidentEvent.Called.class).isEmpty())
                .map(PagerAlerts::countRepetitions)
                .max(Comparator.naturalOrder())
                .map(count -> new IncidentEvent.Repeated(count + 1));
    }

    private static int countRepetitions(Incident incident) {
        var repeated = incident.eventsOf(IncidentEvent.Repeated.class);
        return repeated.isEmpty() ? 0 : repeated.getFirst().event().count();
    }

    /// Whether both alerts are about the same topic of the same cluster.
    static boolean haveSameSubject(Pager.Alert one, Pager.Alert other) {
        return Stream.of("cluster", "topic")
                .allMatch(name ->
                        Objects.equals(one.labels().get(name), other.labels().get(name)));
    }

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
            var labels = createLabels(incident, call.event().urgency(), index + 1);
            alerts.add(new Pager.Alert(labels, annotations, link, Comparators.min(start, end), end));
        }
        return alerts;
    }

    private static Map<String, String> createLabels(Incident incident, Urgency urgency, int call) {
        var opened = incident.opened();
        var repetitions = countRepetitions(incident);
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
                String.valueOf(call),
                "repeat",
                repetitions == 0 ? "" : String.valueOf(repetitions),
                "namespace",
                urgency == Urgency.WARNING ? NAMESPACE_OF_WARNINGS : ""));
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
                "summary", incident.describeLastReport(),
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
        annotations.replaceAll((_, text) -> SecretMask.apply(text));
        return annotations;
    }
}
