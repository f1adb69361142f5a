package dev.quorate.core.watch;

import dev.quorate.core.approval.Person;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.polling.WatchEnvironment;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the notices about one cluster, and remembers them in the store. A terminal is told each version of a notice,
/// and [IncidentLog] tells the chats. A notice's id is stored before it is sent, so no crash makes a second notice. A
/// store that fails holds nothing back: a notice that the next bot repeats is the smaller harm.
final class IncidentNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(IncidentNotifier.class);

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private record ShownFault(ActiveFault fault, FaultExplanation found) {}

    private final String storeKey;
    private final String cluster;
    private final List<Place> terminals;
    private final WatchEnvironment environment;
    private final boolean hasStore;
    private final IncidentTracker incidents;
    private final IncidentLog log;
    /// The words of each open notice, for an edit or a reminder that needs no new observation.
    private final Map<IncidentTopic, ShownFault> shown = new HashMap<>();

    private volatile Optional<Map<IncidentTopic, PostedNotice>> cachedNotices = Optional.empty();
    private boolean hasUnsavedNotices;

    /// `cluster` is empty for what concerns the bot. `onCallGroups` are called.
    IncidentNotifier(
            String storeKey,
            String cluster,
            List<String> rooms,
            Set<String> onCallGroups,
            PodNames podNames,
            Watch.SharedParts sharedParts) {
        this.storeKey = storeKey;
        this.cluster = cluster;
        environment = sharedParts.around();
        hasStore = sharedParts.settings().hasStore();
        var names = environment.people().all().stream()
                .filter(person -> person.groups().stream().anyMatch(onCallGroups::contains))
                .map(Person::name)
                .sorted()
                .toList();
        incidents = new IncidentTracker(sharedParts.recorder(), storeKey, cluster, List.copyOf(rooms), names, podNames);
        var places = rooms.stream().map(room -> new Place(room, "")).toList();
        terminals =
                places.stream().filter(place -> place.chat().equals("console")).toList();
        var chats = places.stream().filter(place -> !terminals.contains(place)).toList();
        log = new IncidentLog(incidents, chats, sharedParts);
    }

    /// The topics that have a notice, or an open incident.
    Set<IncidentTopic> openTopics() {
        var topics = new HashSet<>(postedNotices().keySet());
        topics.addAll(incidents.openTopics());
        return topics;
    }

    Optional<PostedNotice> findNotice(IncidentTopic topic) {
        return Optional.ofNullable(postedNotices().get(topic));
    }

    Optional<PostedNotice> findOpenNotice(IncidentTopic topic) {
        return findNotice(topic).filter(PostedNotice::isOpen);
    }

    /// One line for each notice that is not over. Any thread may ask.
    List<String> describeOpen() {
        return cachedNotices.stream()
                .flatMap(all -> all.values().stream())
                .filter(PostedNotice::isOpen)
                .sorted(Comparator.comparing(PostedNotice::began))
                .map(this::describeNotice)
                .toList();
    }

    private String describeNotice(PostedNotice notice) {
        var owner = incidents
                .findOpen(notice.topic())
                .map(IncidentText::describeOwner)
                .orElse("");
        return cluster + ", since " + Utc.day(notice.began()) + ": " + IncidentText.quoteFault(notice)
                + (owner.isEmpty() ? "" : " " + owner);
    }

    /// An older notice on this topic then points to the new one.
    void postNew(IncidentTopic topic, ActiveFault fault, Instant since, FaultExplanation explanation) {
        var report = explanation.report();
        var older = findOpenNotice(topic);
        var marks = new HashSet<>(explanation.marks());
        older.ifPresent(old -> {
            marks.addAll(old.marks());
            marks.remove(PostedNotice.LOST_QUORUM);
            postToTerminals(old, Notice.Incident.Stage.REPLACED, IncidentText.reportReplaced(old), false);
        });
        var message = PostedNotice.of(topic, newId(topic), since, marks, IncidentText.summarize(report));
        save(message);
        edit(message, fault, explanation);
    }

    private String newId(IncidentTopic topic) {
        return storeKey + "/" + topic.name() + "/"
                + TIMESTAMP.format(environment.clock().now());
    }

    void edit(PostedNotice message, ActiveFault seen, FaultExplanation explanation) {
        var fault = message.isWithoutCall() ? seen.withoutUrgency() : seen;
        var found = seen.callDelay()
                .filter(_ -> message.isWithoutCall() && seen.callsPeople())
                .map(delay -> explanation.mapReport(report -> IncidentText.addCallDelay(report, delay)))
                .orElse(explanation);
        shown.put(message.topic(), new ShownFault(fault, found));
        postIfChanged(message, fault.callsPeople(), found, incidents.recordNotice(message, fault, found));
    }

    /// Calls again with a new notice, if nobody has said `ack` in time for a fault that is now this urgent.
    void remindIfDue(IncidentTopic topic, Urgency urgency, FaultEscalator.Explainer explainer) {
        var last = shown.get(topic);
        var isDue = incidents.findOpen(topic).stream()
                .anyMatch(incident ->
                        incident.isReminderDue(urgency, environment.clock().now()));
        if (hasStore && last != null && isDue) {
            findOpenNotice(topic).ifPresent(old -> {
                var message = old.withNewId(newId(topic));
                incidents.recordReminder(message);
                postToTerminals(old, Notice.Incident.Stage.REPLACED, IncidentText.reportReplaced(old), false);
                save(message);
                postAgain(message, true, last, explainer);
            });
        }
    }

    /// Tells what has happened without a change in the cluster: an `ack`, a request, or a state that has lasted.
    void showResponses(IncidentTopic topic, FaultEscalator.Explainer explainer) {
        var last = shown.get(topic);
        if (last != null) {
            var calls = last.fault().callsPeople();
            findOpenNotice(topic).ifPresent(open -> postAgain(open, calls, last, explainer));
        }
    }

    /// Only the notices about the members and the network are written anew when a member fails. Those about the
    /// backups count no members. Any other gets the present headline before it is posted again.
    private void postAgain(PostedNotice message, boolean calls, ShownFault last, FaultEscalator.Explainer explainer) {
        var topic = message.topic();
        var incident = incidents.findOpen(topic);
        var found = last.found();
        if (incident.isPresent()
                && !(topic.equals(IncidentTopic.MEMBERS)
                        || topic.equals(IncidentTopic.NETWORK)
                        || topic.isAboutSnapshots())
                && !IncidentText.contentHash(message, found.report(), incident.filter(_ -> hasStore))
                        .equals(message.shown())) {
            var rows = new ArrayList<>(found.report().rows());
            rows.set(0, Report.Row.headline(explainer.describeState(topic)));
            found = found.mapReport(report -> report.withRows(rows));
            shown.put(topic, new ShownFault(last.fault(), found));
        }
        postIfChanged(message, calls, found, incident);
    }

    private void postIfChanged(
            PostedNotice message, boolean calls, FaultExplanation found, Optional<Incident> recorded) {
        log.tellOpen(message, found, calls);
        var report = found.report();
        var incident = recorded.filter(_ -> hasStore);
        var gist = IncidentText.contentHash(message, report, incident);
        if (!gist.equals(message.shown())) {
            var stage = message.shown().isEmpty() ? Notice.Incident.Stage.BEGUN : Notice.Incident.Stage.CHANGED;
            postToTerminals(message, stage, IncidentText.reportOpen(message, report, incident), calls);
            var posted =
                    message.withShownText(gist, IncidentText.findCause(report).orElse(message.what()));
            var hasLostQuorum = report.findings().stream().anyMatch(Findings::isLostQuorum);
            save(hasLostQuorum ? posted.withFaultKey(PostedNotice.LOST_QUORUM) : posted);
        }
        incidents.recorder().flush();
    }

    /// `lasts` is false for the topics that are about to end too.
    void postEnd(PostedNotice message, FaultEscalator.Explainer explainer, Predicate<IncidentTopic> lasts) {
        var state = explainer.describeState(message.topic());
        log.assumeTold(message);
        var incident = incidents.closeIncident(message.topic(), message.ended().orElseThrow(), state);
        shown.remove(message.topic());
        var report = reportEnded(message, explainer, lasts, incident.filter(_ -> hasStore));
        postToTerminals(message, Notice.Incident.Stage.OVER, report, false);
        log.tellEnd(message, () -> report);
        save(message);
        incidents.recorder().flush();
    }

    /// Tells the chats of an end that was held back, because the fault kept returning.
    void showHeldEnd(PostedNotice message, FaultEscalator.Explainer explainer, Predicate<IncidentTopic> lasts) {
        log.tellEnd(message, () -> reportEnded(message, explainer, lasts, Optional.empty()));
    }

    /// "Resolved" is an all-clear, so it never stands before something that is still wrong.
    private Report reportEnded(
            PostedNotice message,
            FaultEscalator.Explainer explainer,
            Predicate<IncidentTopic> lasts,
            Optional<Incident> incident) {
        var verdict = explainer.needsAttention() ? "This problem is over." : "Resolved.";
        var lead = isLast(message, lasts) ? verdict : "This problem is over, but another is still open.";
        return IncidentText.reportEnded(message, lead + " " + explainer.describeState(message.topic()), incident);
    }

    /// Housekeeping holds back no all-clear, and trouble with the backups none about the cluster itself.
    private boolean isLast(PostedNotice message, Predicate<IncidentTopic> lasts) {
        return postedNotices().values().stream()
                .filter(PostedNotice::isOpen)
                .map(PostedNotice::topic)
                .filter(other -> !other.equals(message.topic()) && !other.isHousekeeping())
                .filter(other -> !other.isAboutSnapshots() || message.topic().isAboutSnapshots())
                .noneMatch(lasts);
    }

    /// Ends an incident that has lost its notice: the store failed between the two, or another watch has opened it.
    void endWithoutNotice(IncidentTopic topic, Instant since, Supplier<String> state) {
        incidents.findOpen(topic).ifPresent(_ -> incidents.closeIncident(topic, since, state.get()));
    }

    void forget(IncidentTopic topic) {
        var rest = new HashMap<>(postedNotices());
        rest.remove(topic);
        saveAll(rest);
        log.forget(topic);
    }

    private void postToTerminals(PostedNotice message, Notice.Incident.Stage stage, Report report, boolean calls) {
        LOG.info("told: {}", report.rows().getFirst().text());
        var notice = new Notice.Incident(
                message.id(), cluster, stage, report, calls ? incidents.people() : List.of(), Optional.empty());
        terminals.forEach(place -> environment.rooms().accept(place, notice));
    }

    void save(PostedNotice message) {
        var all = new HashMap<>(postedNotices());
        all.put(message.topic(), message);
        saveAll(all);
    }

    /// Repeats a write that has failed.
    void retrySave() {
        saveAll(postedNotices());
        incidents.recorder().flush();
    }

    private void saveAll(Map<IncidentTopic, PostedNotice> all) {
        if (!hasUnsavedNotices && all.equals(postedNotices())) {
            return;
        }
        cachedNotices = Optional.of(Map.copyOf(all));
        try {
            var rows = all.values().stream().map(PostedNotice::toRow).toList();
            environment.store().write("told/" + storeKey, rows);
            hasUnsavedNotices = false;
        } catch (AuditRecord.StoreException e) {
            if (!hasUnsavedNotices) {
                LOG.error("what I tell of {} is not stored, so a restart may repeat it", storeKey, e);
            }
            hasUnsavedNotices = true;
        }
    }

    private Map<IncidentTopic, PostedNotice> postedNotices() {
        if (cachedNotices.isEmpty()) {
            cachedNotices = Optional.of(environment.store().read("told/" + storeKey).stream()
                    .map(PostedNotice::fromRow)
                    .collect(Collectors.toUnmodifiableMap(PostedNotice::topic, message -> message)));
        }
        return cachedNotices.get();
    }
}
