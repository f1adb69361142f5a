package dev.quorate.core.watch;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.Urgency;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Turns the notices about one cluster into events of its incidents. An incident outlasts the notices that replace
/// each other. Each method compares the notice with the audit record, so a crash between the two is mended at the
/// next change.
///
/// - `source`: as in [IncidentRecorder#source]
/// - `people`: the names of those who are called
record IncidentTracker(
        IncidentRecorder recorder, String source, String cluster, List<String> rooms, List<String> people) {

    /// Beyond this, only a call adds a diagnosis, and a fault that returns is a new incident.
    private static final int MANY_EVENTS = 500;

    Optional<Incident> open(Topic topic) {
        return recorder.newest(source, topic).filter(Incident::isOpen);
    }

    List<Topic> openTopics() {
        return recorder.open(source).stream()
                .map(incident -> new Topic(incident.opened().topic()))
                .toList();
    }

    /// Returns the notice's incident. Alerts that etcd does not confirm, and the bot's own faults, are none.
    Optional<Incident> note(IncidentMessage message, Trouble fault, Explanation found) {
        if (message.isOnlyAlerts() || message.topic().isAboutBot()) {
            return Optional.empty();
        }
        var incident = open(message.topic())
                .or(() -> reopen(message))
                .orElseGet(() -> recorder.open(
                        new IncidentEvent.Opened(cluster, message.topic().name(), rooms, message.returned())));
        var isCall = fault.calls() && message.times() == 1 && !incident.hasCalledWith(message.id());
        var diagnosis = IncidentText.diagnosis(found);
        var isNew =
                incident.diagnosis().filter(last -> isAlike(last, diagnosis)).isEmpty();
        if (isNew && (isCall || incident.entries().size() < MANY_EVENTS)) {
            recorder.add(incident.id(), diagnosis);
        }
        if (isCall) {
            var urgency = found.marks().stream().anyMatch(Marks::isGrave) ? Urgency.OUTAGE : fault.urgency();
            recorder.add(incident.id(), new IncidentEvent.Called(message.id(), urgency, people));
        }
        return open(message.topic());
    }

    private Optional<Incident> reopen(IncidentMessage message) {
        return recorder.newest(source, message.topic())
                .filter(ended -> message.times() > 1 && ended.entries().size() < MANY_EVENTS)
                .flatMap(ended -> recorder.add(ended.id(), new IncidentEvent.Returned(message.returned())));
    }

    /// The whole texts differ in their figures and times.
    private static boolean isAlike(IncidentEvent.Diagnosed one, IncidentEvent.Diagnosed other) {
        return one.headline().equals(other.headline())
                && one.cause().equals(other.cause())
                && one.nextStep().equals(other.nextStep());
    }

    void noteReminder(IncidentMessage message) {
        open(message.topic())
                .ifPresent(incident -> recorder.add(incident.id(), new IncidentEvent.Reminded(message.id(), people)));
    }

    Optional<Incident> end(Topic topic, Instant since, String state) {
        return open(topic).flatMap(incident -> recorder.add(incident.id(), new IncidentEvent.Closed(since, state)));
    }
}
