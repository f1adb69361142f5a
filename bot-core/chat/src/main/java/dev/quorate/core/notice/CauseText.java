package dev.quorate.core.notice;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.TimeFormat;
import dev.quorate.core.text.Amounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The causes of an incident as they were known in the end. A symptom is named only where no cause was found.
record CauseText(Incident incident, List<RunRecap> runs, TimeFormat times) {

    CauseText {
        runs = List.copyOf(runs);
    }

    /// A finding is in the present tense, so it gets its time.
    static String seenAt(String summary, Instant at, TimeFormat times) {
        var text = summary.endsWith(".") ? summary.substring(0, summary.length() - 1) : summary;
        return text + " (seen at " + times.format(at) + ").";
    }

    /// Never empty.
    List<String> listCauses() {
        var causes = new ArrayList<>(describe(IncidentFault.Role.CAUSE));
        if (!causes.isEmpty()) {
            describeUnexplainedHosts().ifPresent(causes::add);
            return causes;
        }
        // A plan can know the cause before the watch has looked again.
        var ofPlans = runs.reversed().stream().flatMap(run -> run.findCause(times).stream());
        return Stream.of(ofPlans.limit(1).toList(), listLosses())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseGet(() -> List.of(describeWithoutCause()));
    }

    List<String> listLosses() {
        return describe(IncidentFault.Role.DATA_LOSS);
    }

    private List<String> describe(IncidentFault.Role role) {
        var byKey = new LinkedHashMap<String, String>();
        for (var assessed : incident.eventsOf(IncidentEvent.Assessed.class)) {
            assessed.event().faults().stream()
                    .filter(fault -> fault.role() == role)
                    .forEach(fault -> byKey.putIfAbsent(fault.key(), seenAt(fault.summary(), assessed.at(), times)));
        }
        return List.copyOf(byKey.values());
    }

    private Optional<String> describeUnexplainedHosts() {
        var explained = listFaults()
                .filter(fault -> fault.role() != IncidentFault.Role.SYMPTOM)
                .map(IncidentFault::host)
                .toList();
        var hosts = listFaults()
                .map(IncidentFault::host)
                .filter(host -> !host.isEmpty() && !explained.contains(host))
                .distinct()
                .toList();
        // A cause that is on no host may explain them all.
        return hosts.isEmpty() || explained.contains("")
                ? Optional.empty()
                : Optional.of("No cause was found for the fault on " + Amounts.list(hosts) + ".");
    }

    /// An incident without assessments has only sentences, of which the last one knows the most.
    private String describeWithoutCause() {
        var notFound = incident.isOpen() ? "No cause has been found yet." : "No cause was found.";
        if (incident.eventsOf(IncidentEvent.Assessed.class).isEmpty()) {
            return incident.cause().orElse(notFound);
        }
        var hosts = listFaults()
                .map(IncidentFault::host)
                .filter(host -> !host.isEmpty())
                .distinct()
                .toList();
        return notFound
                + (hosts.isEmpty()
                        ? ""
                        : " The fault was on " + Amounts.list(hosts) + ", so etcd's log there may show it.");
    }

    private Stream<IncidentFault> listFaults() {
        return incident.eventsOf(IncidentEvent.Assessed.class).stream()
                .flatMap(assessed -> assessed.event().faults().stream());
    }
}
