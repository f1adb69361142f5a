package dev.quorate.core.notice;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.Service;
import dev.quorate.core.incident.TimeFormat;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What clients got from the cluster during an incident. The watch polls, so each time can be late by one poll.
record ImpactText(Incident incident, List<RunRecap> runs, TimeFormat times) {

    /// `end` is empty while it lasts.
    private record Period(Service service, Instant start, Optional<Instant> end) {
        Period endAt(Instant at) {
            return new Period(service, start, end.or(() -> Optional.of(Comparators.max(at, start))));
        }

        Duration length() {
            return Duration.between(start, end.orElse(start));
        }
    }

    ImpactText {
        runs = List.copyOf(runs);
    }

    /// Never empty.
    List<String> describe() {
        if (incident.isAboutBackups()) {
            return List.of("This incident is only about the backups, which clients do not notice.");
        }
        var ofRuns = runs.stream().filter(RunRecap::hasStarted).flatMap(run -> run.describeOutage(times).stream());
        if (!incident.isAssessed()) {
            var reported = "The watch reported: \"" + incident.title() + "\"";
            return Stream.concat(Stream.of(reported), ofRuns).toList();
        }
        var periods = listPeriods();
        var items = new ArrayList<String>();
        periods.stream()
                .map(Period::service)
                .distinct()
                .filter(service -> service != Service.SERVING)
                .forEach(service -> items.add(describe(
                        service,
                        periods.stream().filter(one -> one.service() == service).toList())));
        if (periods.stream().noneMatch(one -> one.service() == Service.NO_QUORUM)) {
            // A run can stop the cluster and start it again between two polls.
            ofRuns.forEach(items::add);
        }
        if (items.isEmpty()) {
            items.add("Reads and writes kept working, as far as Quorate saw.");
            describeWorst(incident.eventsOf(IncidentEvent.Assessed.class).stream()
                            .map(assessed -> assessed.event().quorum()))
                    .ifPresent(items::add);
        } else if (incident.isOpen() && periods.getLast().service() == Service.SERVING) {
            items.add("Reads and writes have worked since "
                    + times.format(periods.getLast().start()) + ".");
        }
        return items;
    }

    /// Whether the record ends with a cluster that serves.
    boolean isServing() {
        return !incident.isOpen()
                || incident.assessment()
                        .filter(last -> last.service() == Service.SERVING)
                        .isPresent();
    }

    /// Empty if no member was down while the cluster had a quorum.
    static Optional<String> describeWorst(Stream<Quorum> quorums) {
        return quorums.filter(quorum -> quorum.holds() && quorum.healthy() < quorum.voters())
                .min(Comparator.comparingInt(Quorum::failureTolerance))
                .map(worst -> "Only " + worst.healthy() + " of " + worst.voters() + " members were up"
                        + (worst.failureTolerance() == 0
                                ? ", so one more failure would have stopped the cluster."
                                : ", and the cluster could still lose " + worst.failureTolerance() + "."));
    }

    private boolean hadQuorumWhile(Service service) {
        return incident.eventsOf(IncidentEvent.Assessed.class).stream()
                .map(Incident.TimedEvent::event)
                .noneMatch(one -> one.service() == service && one.quorum().voters() == 0);
    }

    private List<Period> listPeriods() {
        var periods = new ArrayList<Period>();
        // The assessment that opens an incident, or its return, tells how things were when the fault was first seen.
        var onset = Optional.<Instant>empty();
        for (var entry : incident.entries()) {
            if (entry.event() instanceof IncidentEvent.Opened opened) {
                onset = Optional.of(opened.since());
            } else if (entry.event() instanceof IncidentEvent.Returned(var since)) {
                onset = Optional.of(since);
            } else if (entry.event() instanceof IncidentEvent.Assessed assessed) {
                var earliest =
                        periods.isEmpty() ? Instant.MIN : periods.getLast().start();
                begin(periods, assessed.service(), onset.orElse(assessed.findStart(entry.at(), earliest)));
                onset = Optional.empty();
            } else if (entry.event() instanceof IncidentEvent.Closed(var since, _) && !periods.isEmpty()) {
                periods.add(periods.removeLast().endAt(since));
            }
        }
        return periods;
    }

    private static void begin(List<Period> periods, Service service, Instant at) {
        if (!periods.isEmpty()) {
            var last = periods.getLast();
            if (last.service() == service && last.end().isEmpty()) {
                return;
            }
            periods.set(periods.size() - 1, last.endAt(at));
        }
        periods.add(new Period(service, at, Optional.empty()));
    }

    private String describe(Service service, List<Period> periods) {
        var last = periods.getLast();
        if (last.end().isEmpty()) {
            return service.describe() + " This began at about " + times.format(last.start()) + ".";
        }
        var total = Amounts.duration(periods.stream().map(Period::length).reduce(Duration.ZERO, Duration::plus));
        var from = times.format(periods.getFirst().start());
        var to = times.format(last.end().orElseThrow());
        var when = periods.size() == 1
                ? " for about " + total + ", from " + from + " to " + to
                : " " + periods.size() + " times between " + from + " and " + to + ", for about " + total + " in all";
        return switch (service) {
            case SERVING -> "Reads and writes worked" + when + ".";
            case REFUSING_WRITES -> "An alarm made etcd refuse writes" + when + ".";
            case NO_NEW_CLIENTS ->
                "New clients could not connect" + when + "."
                        + (hadQuorumWhile(service) ? " Open connections kept working." : "");
            case NO_QUORUM -> "The cluster had no quorum" + when + ". Reads and writes failed in that time.";
            case SPLIT -> "The members disagreed about the cluster" + when + ".";
            case UNKNOWN -> "Quorate could not tell whether reads and writes worked" + when + ".";
        };
    }
}
