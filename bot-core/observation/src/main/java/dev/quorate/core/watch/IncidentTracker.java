package dev.quorate.core.watch;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Service;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.watch.polling.FaultKeys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Turns the notices about one cluster into events of its incidents. An incident outlasts the notices that replace
/// each other. Each method compares the notice with the audit record, so a crash between the two is mended at the
/// next change.
///
/// - `source`: as in [IncidentRecorder#sourceOf]
/// - `people`: the names of those who are called
record IncidentTracker(
        IncidentRecorder recorder,
        String source,
        String cluster,
        List<String> rooms,
        List<String> people,
        PodNames podNames) {

    /// Beyond this, only a call adds a diagnosis, and a fault that returns is a new incident.
    private static final int MAX_EVENTS = 500;

    Optional<Incident> findOpen(IncidentTopic topic) {
        return recorder.findNewest(source, topic).filter(Incident::isOpen);
    }

    List<IncidentTopic> openTopics() {
        return recorder.openIncidents(source).stream().map(Incident::topic).toList();
    }

    /// Returns the notice's incident. Alerts that etcd does not confirm, the bot's own faults, and trouble that
    /// is yet to come on a host are none.
    Optional<Incident> recordNotice(PostedNotice message, ActiveFault fault, FaultExplanation found) {
        if (message.isOnlyAlerts()
                || message.topic().isAboutBot()
                || message.topic().isAboutHosts()) {
            return Optional.empty();
        }
        var incident = findOpen(message.topic())
                .or(() -> reopen(message))
                .orElseGet(() -> recorder.openIncident(
                        new IncidentEvent.Opened(cluster, message.topic().name(), rooms, message.returned())));
        var isCall = fault.callsPeople() && message.times() == 1 && !incident.hasCalledWith(message.id());
        var diagnosis = IncidentText.toDiagnosedEvent(found, podNames);
        var isNew =
                incident.diagnosis().filter(last -> isAlike(last, diagnosis)).isEmpty();
        if (isNew && (isCall || incident.entries().size() < MAX_EVENTS)) {
            recorder.addEvent(incident.id(), diagnosis);
        }
        recordAssessment(incident, message, found, isCall);
        if (isCall) {
            var urgency = found.marks().stream().anyMatch(FaultKeys::isOutageOrLoss) ? Urgency.OUTAGE : fault.urgency();
            recorder.addEvent(incident.id(), new IncidentEvent.Called(message.id(), urgency, people));
        }
        return findOpen(message.topic());
    }

    /// The end of an outage is always recorded, or the outage would seem to last as long as the incident.
    private void recordAssessment(Incident incident, PostedNotice message, FaultExplanation found, boolean isCall) {
        var now = found.assessment()
                .orElseGet(() -> IncidentAssessor.assessUnseen(found.report().findings()));
        var last = incident.assessment();
        var endsOutage = last.filter(one -> one.service() != Service.SERVING && now.service() == Service.SERVING)
                .isPresent();
        if (last.filter(now::isLike).isEmpty()
                && (isCall || endsOutage || incident.entries().size() < MAX_EVENTS)) {
            // An outage lasts from poll to poll, and not from report to report, because a report waits for the hosts.
            var since = isCall && now.service() != Service.SERVING
                    ? Optional.of(message.returned())
                    : endsOutage ? now.since() : Optional.<Instant>empty();
            recorder.addEvent(incident.id(), toRecorded(now, since));
        }
    }

    /// Pods get their names here, because the post-mortem shows these words as they are recorded.
    private IncidentEvent.Assessed toRecorded(IncidentEvent.Assessed assessment, Optional<Instant> since) {
        var faults = assessment.faults().stream()
                .map(one -> new IncidentFault(one.code(), one.host(), one.role(), podNames.shorten(one.summary())));
        return new IncidentEvent.Assessed(assessment.service(), assessment.quorum(), faults.toList(), since);
    }

    private Optional<Incident> reopen(PostedNotice message) {
        return recorder.findNewest(source, message.topic())
                .filter(ended -> message.times() > 1 && ended.entries().size() < MAX_EVENTS)
                .flatMap(ended -> recorder.addEvent(ended.id(), new IncidentEvent.Returned(message.returned())));
    }

    /// The whole texts differ in their figures and times.
    private static boolean isAlike(IncidentEvent.Diagnosed one, IncidentEvent.Diagnosed other) {
        return one.headline().equals(other.headline())
                && one.cause().equals(other.cause())
                && one.nextStep().equals(other.nextStep());
    }

    void recordReminder(PostedNotice message) {
        var reminded = new IncidentEvent.Reminded(message.id(), people);
        findOpen(message.topic()).ifPresent(incident -> recorder.addEvent(incident.id(), reminded));
    }

    Optional<Incident> closeIncident(IncidentTopic topic, Instant since, String state) {
        return findOpen(topic)
                .flatMap(incident ->
                        recorder.addEvent(incident.id(), new IncidentEvent.Closed(since, podNames.shorten(state))));
    }
}
