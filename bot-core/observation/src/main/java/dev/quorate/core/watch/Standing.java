package dev.quorate.core.watch;

import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.Service;
import dev.quorate.core.text.Sha256;
import java.util.List;
import java.util.stream.Stream;

/// How a fault stands, as the values that decide whether it has taken a turn.
///
/// - `healthy`: the voters that are up
/// - `faults`: the keys of its findings, or the headline of a report that has none
/// - `extras`: the commands that the report offers, and its alerts. Only a new one is a turn

record Standing(Phase phase, Service service, int healthy, List<String> faults, List<String> extras) {

    static final Standing OVER = new Standing(Phase.OVER, Service.SERVING, 0, List.of(), List.of());
    static final Standing UNKNOWN_FAULT = new Standing(Phase.DIAGNOSED, Service.SERVING, 0, List.of(), List.of());

    enum Phase {
        CAUSE_PENDING,
        DIAGNOSED,
        UNDER_REPAIR,
        OVER
    }

    Standing {
        faults = faults.stream().sorted().toList();
        extras = List.copyOf(extras);
    }

    static Standing of(FaultExplanation found) {
        var phase = switch (found.completeness()) {
            case COMPLETE, READS_FAILED -> Phase.DIAGNOSED;
            case PENDING -> Phase.CAUSE_PENDING;
            case LEFT_TO_PLAN -> Phase.UNDER_REPAIR;
        };
        var report = found.report();
        var extras = Stream.concat(report.buttons().stream(), IncidentText.listAlerts(report).stream())
                .toList();
        if (found.assessment().isEmpty()) {
            var causes = IncidentText.listCauseKeys(report);
            var faults = causes.isEmpty() ? List.of(TurnText.headlineOf(report)) : causes;
            return new Standing(phase, Service.SERVING, 0, faults, extras);
        }
        var assessed = found.assessment().get();
        var faults = assessed.faults().stream().map(IncidentFault::key).toList();
        return new Standing(phase, assessed.service(), assessed.quorum().healthy(), faults, extras);
    }

    /// Under a running plan, only what clients get counts, because the plan's own thread tells of the members.
    boolean isTurnAfter(Standing before) {
        if (phase == Phase.UNDER_REPAIR && !before.isOver()) {
            return service != before.service;
        }
        return phase != before.phase
                || service != before.service
                || healthy != before.healthy
                || !faults.equals(before.faults)
                || !before.extras.containsAll(extras);
    }

    boolean isWorseThan(Standing before) {
        if (phase == Phase.UNDER_REPAIR && !before.isOver()) {
            return false;
        }
        return before.isOver() || (service == before.service ? healthy < before.healthy : !isServing());
    }

    boolean isOver() {
        return phase == Phase.OVER;
    }

    boolean isServing() {
        return service == Service.SERVING;
    }

    /// Equal for a state that has come back.
    String key() {
        return Sha256.of(toRow().toString()).substring(0, 8);
    }

    List<String> toRow() {
        return List.of(
                phase.name(),
                service.name(),
                String.valueOf(healthy),
                String.join("\n", faults),
                String.join("\n", extras));
    }

    static Standing fromRow(List<String> row) {
        return new Standing(
                Phase.valueOf(row.get(0)),
                Service.valueOf(row.get(1)),
                Integer.parseInt(row.get(2)),
                row.get(3).lines().toList(),
                row.get(4).lines().toList());
    }
}
