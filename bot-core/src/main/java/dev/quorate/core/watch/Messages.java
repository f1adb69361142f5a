package dev.quorate.core.watch;

import dev.quorate.core.cluster.Utc;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.People;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts and edits the messages about one cluster, and remembers them in the store. A message's id is stored before
/// it is sent, and a chat takes a known id for an edit. So no crash makes a second message. A store that fails holds
/// nothing back: a message that the next bot repeats is the smaller harm.
final class Messages {

    private static final Logger LOG = LoggerFactory.getLogger(Messages.class);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String page;
    private final String cluster;
    private final List<String> rooms;
    private final Set<String> groups;
    private final Surroundings around;
    private volatile Optional<Map<Topic, Incident>> kept = Optional.empty();
    private boolean isUnstored;

    /// `cluster` is empty for what concerns the bot. `groups` are called.
    Messages(String page, String cluster, List<String> rooms, Set<String> groups, Surroundings around) {
        this.page = page;
        this.cluster = cluster;
        this.rooms = List.copyOf(rooms);
        this.groups = Set.copyOf(groups);
        this.around = around;
    }

    Set<Topic> topics() {
        return told().keySet();
    }

    Optional<Incident> of(Topic topic) {
        return Optional.ofNullable(told().get(topic));
    }

    /// One line for each message that is not over. Any thread may ask.
    List<String> open() {
        return kept.stream()
                .flatMap(all -> all.values().stream())
                .filter(Incident::isOpen)
                .sorted(Comparator.comparing(Incident::began))
                .map(incident -> cluster + ", since " + Utc.day(incident.began()) + ": " + incident.what())
                .toList();
    }

    /// An older message on this topic then points to the new one.
    void begin(Topic topic, Trouble trouble, Instant since, Explanation explanation) {
        var report = explanation.report();
        var older = of(topic).filter(Incident::isOpen);
        var marks = new HashSet<>(explanation.marks());
        older.ifPresent(old -> {
            marks.addAll(old.marks());
            marks.remove(Incident.LOST_QUORUM);
            tell(old, Notice.Incident.Stage.REPLACED, IncidentText.replaced(old), false);
        });
        var id = page + "/" + topic.name() + "/" + STAMP.format(around.clock().now());
        var incident = Incident.of(topic, id, since, marks, IncidentText.what(report));
        keep(incident);
        change(incident, trouble, report);
    }

    void change(Incident incident, Trouble trouble, Report report) {
        var shown = IncidentText.gist(incident, report);
        if (!shown.equals(incident.shown())) {
            var stage = incident.shown().isEmpty() ? Notice.Incident.Stage.BEGUN : Notice.Incident.Stage.CHANGED;
            tell(incident, stage, IncidentText.open(incident, report), trouble.calls());
            var told = incident.showing(shown, IncidentText.cause(report).orElse(incident.what()));
            keep(
                    report.findings().stream().anyMatch(Findings::isLostQuorum)
                            ? told.withMark(Incident.LOST_QUORUM)
                            : told);
        }
    }

    void end(Incident incident, String state) {
        tell(incident, Notice.Incident.Stage.OVER, IncidentText.over(incident, state), false);
        keep(incident);
    }

    void forget(Topic topic) {
        var rest = new HashMap<>(told());
        rest.remove(topic);
        store(rest);
    }

    private void tell(Incident incident, Notice.Incident.Stage stage, Report report, boolean calls) {
        LOG.info("told: {}", report.rows().getFirst().text());
        for (var room : rooms) {
            var place = new Place(room, "");
            around.rooms()
                    .accept(
                            place,
                            new Notice.Incident(
                                    incident.id(), cluster, stage, report, calls ? onCall(place) : List.of()));
        }
    }

    /// A terminal has no mentions, and shows the names.
    private List<String> onCall(Place place) {
        var people = around.people();
        return people.all().stream()
                .filter(person -> person.groups().stream().anyMatch(groups::contains))
                .flatMap(person -> place.chat().equals("console")
                        ? Stream.of(person.name())
                        : people.accounts(person.name()).stream()
                                .filter(account -> account.chat().equals(place.chat()))
                                .map(People.Account::id))
                .sorted()
                .toList();
    }

    void keep(Incident incident) {
        var all = new HashMap<>(told());
        all.put(incident.topic(), incident);
        store(all);
    }

    /// Repeats a write that has failed.
    void storeAgain() {
        store(told());
    }

    private void store(Map<Topic, Incident> all) {
        if (!isUnstored && all.equals(told())) {
            return;
        }
        kept = Optional.of(Map.copyOf(all));
        try {
            around.notebook()
                    .write(
                            "told/" + page,
                            all.values().stream().map(Incident::row).toList());
            isUnstored = false;
        } catch (Journal.JournalException e) {
            if (!isUnstored) {
                LOG.error("what I tell of {} is not stored, so a restart may repeat it", page, e);
            }
            isUnstored = true;
        }
    }

    private Map<Topic, Incident> told() {
        if (kept.isEmpty()) {
            kept = Optional.of(around.notebook().read("told/" + page).stream()
                    .map(Incident::of)
                    .collect(Collectors.toUnmodifiableMap(Incident::topic, incident -> incident)));
        }
        return kept.get();
    }
}
