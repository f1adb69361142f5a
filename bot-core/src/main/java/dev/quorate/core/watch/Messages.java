package dev.quorate.core.watch;

import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.People;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts and edits the notices about one cluster, and remembers them in the store. A notice's id is stored before it
/// is sent, and a chat takes a known id for an edit. So no crash makes a second notice. A store that fails holds
/// nothing back: a notice that the next bot repeats is the smaller harm.
final class Messages {

    private static final Logger LOG = LoggerFactory.getLogger(Messages.class);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private record Shown(Trouble fault, Explanation found) {}

    private final String page;
    private final String cluster;
    private final List<String> rooms;
    private final Set<String> groups;
    private final Surroundings around;
    private final boolean hasStore;
    private final IncidentTracker incidents;
    /// The words of each open notice, for an edit or a reminder that needs no new observation.
    private final Map<Topic, Shown> shown = new HashMap<>();

    private volatile Optional<Map<Topic, IncidentMessage>> kept = Optional.empty();
    private boolean isUnstored;

    /// `cluster` is empty for what concerns the bot. `groups` are called.
    Messages(String page, String cluster, List<String> rooms, Set<String> groups, Watch.Common common) {
        this.page = page;
        this.cluster = cluster;
        this.rooms = List.copyOf(rooms);
        this.groups = Set.copyOf(groups);
        around = common.around();
        hasStore = common.settings().hasStore();
        var names = onCall().map(Person::name).sorted().toList();
        incidents = new IncidentTracker(common.recorder(), page, cluster, this.rooms, names);
    }

    /// The topics that have a notice, or an open incident.
    Set<Topic> topics() {
        var topics = new HashSet<>(told().keySet());
        topics.addAll(incidents.openTopics());
        return topics;
    }

    Optional<IncidentMessage> of(Topic topic) {
        return Optional.ofNullable(told().get(topic));
    }

    /// One line for each notice that is not over. Any thread may ask.
    List<String> open() {
        return kept.stream()
                .flatMap(all -> all.values().stream())
                .filter(IncidentMessage::isOpen)
                .sorted(Comparator.comparing(IncidentMessage::began))
                .map(message -> cluster + ", since " + Utc.day(message.began()) + ": " + message.what()
                        + incidents
                                .open(message.topic())
                                .map(IncidentText::ownership)
                                .filter(text -> !text.isEmpty())
                                .map(" "::concat)
                                .orElse(""))
                .toList();
    }

    /// An older notice on this topic then points to the new one.
    void begin(Topic topic, Trouble fault, Instant since, Explanation explanation) {
        var report = explanation.report();
        var older = of(topic).filter(IncidentMessage::isOpen);
        var marks = new HashSet<>(explanation.marks());
        older.ifPresent(old -> {
            marks.addAll(old.marks());
            marks.remove(IncidentMessage.LOST_QUORUM);
            tell(old, Notice.Incident.Stage.REPLACED, IncidentText.replaced(old), false);
        });
        var message = IncidentMessage.of(topic, newId(topic), since, marks, IncidentText.what(report));
        keep(message);
        change(message, fault, explanation);
    }

    private String newId(Topic topic) {
        return page + "/" + topic.name() + "/" + STAMP.format(around.clock().now());
    }

    void change(IncidentMessage message, Trouble fault, Explanation found) {
        shown.put(message.topic(), new Shown(fault, found));
        show(message, fault.calls(), found.report(), incidents.note(message, fault, found));
    }

    /// Calls again with a new notice, if nobody has said `ack` in time for a fault that is now this urgent.
    void remindIfDue(Topic topic, Urgency urgency) {
        var last = shown.get(topic);
        var isDue = incidents
                .open(topic)
                .filter(incident ->
                        incident.isReminderDue(urgency, around.clock().now()))
                .isPresent();
        if (hasStore && last != null && isDue) {
            of(topic).filter(IncidentMessage::isOpen).ifPresent(old -> {
                var message = old.repeatedAs(newId(topic));
                incidents.noteReminder(message);
                tell(old, Notice.Incident.Stage.REPLACED, IncidentText.replaced(old), false);
                keep(message);
                show(message, true, last.found().report(), incidents.open(topic));
            });
        }
    }

    /// Edits the notice if somebody has said `ack` since it was written.
    void showOwner(Topic topic) {
        var last = shown.get(topic);
        if (last != null) {
            of(topic)
                    .filter(IncidentMessage::isOpen)
                    .ifPresent(message ->
                            show(message, last.fault().calls(), last.found().report(), incidents.open(topic)));
        }
    }

    private void show(IncidentMessage message, boolean calls, Report report, Optional<Incident> recorded) {
        var incident = recorded.filter(_ -> hasStore);
        var gist = IncidentText.gist(message, report, incident);
        if (!gist.equals(message.shown())) {
            var stage = message.shown().isEmpty() ? Notice.Incident.Stage.BEGUN : Notice.Incident.Stage.CHANGED;
            tell(message, stage, IncidentText.open(message, report, incident), calls);
            var told = message.showing(gist, IncidentText.cause(report).orElse(message.what()));
            keep(
                    report.findings().stream().anyMatch(Findings::isLostQuorum)
                            ? told.withMark(IncidentMessage.LOST_QUORUM)
                            : told);
        }
        incidents.recorder().store();
    }

    void end(IncidentMessage message, String state) {
        var incident = incidents.end(message.topic(), message.ended().orElseThrow(), state);
        shown.remove(message.topic());
        tell(
                message,
                Notice.Incident.Stage.OVER,
                IncidentText.over(message, state, incident.filter(_ -> hasStore)),
                false);
        keep(message);
        incidents.recorder().store();
    }

    /// Ends an incident that has lost its notice: the store failed between the two, or another watch has opened it.
    void endWithoutMessage(Topic topic, Instant since, Supplier<String> state) {
        incidents.open(topic).ifPresent(_ -> incidents.end(topic, since, state.get()));
    }

    void forget(Topic topic) {
        var rest = new HashMap<>(told());
        rest.remove(topic);
        store(rest);
    }

    private void tell(IncidentMessage message, Notice.Incident.Stage stage, Report report, boolean calls) {
        LOG.info("told: {}", report.rows().getFirst().text());
        for (var room : rooms) {
            var place = new Place(room, "");
            var mentions = calls ? onCall(place) : List.<String>of();
            around.rooms().accept(place, new Notice.Incident(message.id(), cluster, stage, report, mentions));
        }
    }

    /// A terminal has no mentions, and shows the names.
    private List<String> onCall(Place place) {
        var people = around.people();
        return onCall().flatMap(person -> place.chat().equals("console")
                        ? Stream.of(person.name())
                        : people.accounts(person.name()).stream()
                                .filter(account -> account.chat().equals(place.chat()))
                                .map(People.Account::id))
                .sorted()
                .toList();
    }

    private Stream<Person> onCall() {
        return around.people().all().stream()
                .filter(person -> person.groups().stream().anyMatch(groups::contains));
    }

    void keep(IncidentMessage message) {
        var all = new HashMap<>(told());
        all.put(message.topic(), message);
        store(all);
    }

    /// Repeats a write that has failed.
    void storeAgain() {
        store(told());
        incidents.recorder().store();
    }

    private void store(Map<Topic, IncidentMessage> all) {
        if (!isUnstored && all.equals(told())) {
            return;
        }
        kept = Optional.of(Map.copyOf(all));
        try {
            around.notebook()
                    .write(
                            "told/" + page,
                            all.values().stream().map(IncidentMessage::row).toList());
            isUnstored = false;
        } catch (AuditRecord.StoreException e) {
            if (!isUnstored) {
                LOG.error("what I tell of {} is not stored, so a restart may repeat it", page, e);
            }
            isUnstored = true;
        }
    }

    private Map<Topic, IncidentMessage> told() {
        if (kept.isEmpty()) {
            kept = Optional.of(around.notebook().read("told/" + page).stream()
                    .map(IncidentMessage::of)
                    .collect(Collectors.toUnmodifiableMap(IncidentMessage::topic, message -> message)));
        }
        return kept.get();
    }
}
