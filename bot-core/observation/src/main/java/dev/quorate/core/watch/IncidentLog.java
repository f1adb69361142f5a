package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.IncidentTurn;
import dev.quorate.core.notice.IncidentTurn.Kind;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.Notice.Incident.Stage;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.postmortem.Postmortem;
import dev.quorate.core.postmortem.PostmortemMarkdown;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.watch.TurnHistory.Occasion;
import dev.quorate.core.watch.polling.WatchEnvironment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the chats each turn of one cluster's incidents, so that their channels can be read as a log. [TurnHistory]
/// decides what is a turn, and where it goes. A turn is sent before it is stored, so a crash repeats it, and the chat's
/// sender knows it by its id.
final class IncidentLog {
    private static final Logger LOG = LoggerFactory.getLogger(IncidentLog.class);

    /// A turn for all rooms.
    ///
    /// - `people`: the names of those to mention
    private record Entry(Kind kind, Stage stage, Instant at, Report report, List<String> people) {}

    private final IncidentTracker incidents;
    private final WatchEnvironment environment;
    private final QuietPeriods quiets;
    private final boolean hasStore;
    private final List<Place> places;
    private final Map<IncidentTopic, Optional<TurnHistory>> histories = new HashMap<>();

    /// The state that was last sent for each topic, so that a round without a change sends nothing.
    private final Map<IncidentTopic, String> sentStates = new HashMap<>();

    IncidentLog(IncidentTracker incidents, List<Place> places, Watch.SharedParts sharedParts) {
        this.incidents = incidents;
        this.places = List.copyOf(places);
        environment = sharedParts.around();
        quiets = sharedParts.quiets();
        hasStore = sharedParts.settings().hasStore();
    }

    /// Call it when a fault ends. Its all-clear is due even if the store has none of the turns before it.
    void assumeTold(PostedNotice message) {
        if (!message.shown().isEmpty() && findHistory(message.topic()).isEmpty()) {
            var now = environment.clock().now();
            save(message.topic(), Optional.of(TurnHistory.of(message.id(), Standing.UNKNOWN_FAULT, now)));
        }
    }

    /// Tells what has changed about a fault that lasts. Any round may call it.
    void tellOpen(PostedNotice message, FaultExplanation found, boolean calls) {
        var at = environment.clock().now();
        var incident = incidents.findOpen(message.topic());
        var named = incident.filter(_ -> hasStore);
        var known = findHistory(message.topic());
        var isNew = known.stream().noneMatch(history -> history.message().equals(message.id()));
        var isReminder = isNew && incident.stream().anyMatch(open -> isReminder(open, message));
        var occasion = isReminder ? Occasion.AWAITED : isNew ? Occasion.NEW_FAULT : Occasion.OBSERVATION;
        var before = known.orElseGet(() -> TurnHistory.of(message.id(), Standing.OVER, at));
        var standing = Standing.of(found);
        var next = before.next(standing, message.id(), occasion, at);

        var open = IncidentText.reportOpen(message, found.report(), named);
        var report = isNew || before.told().isOver()
                ? named.map(one -> TurnText.nameIncident(open, one)).orElse(open)
                : open.withRows(found.report().rows());
        var remarks = new ArrayList<>(TurnText.describeChange(before.told(), standing, incident));
        if (next.history().isFlapping() && !before.isFlapping()) {
            remarks.add(TurnText.describeFlapping());
        }
        if (calls && !isNew && before.told().isOver() && !isMuted()) {
            remarks.add(TurnText.describeCallDelay());
        }
        var kind = next.kind() == Kind.NEWS && isMuted() ? Kind.DETAIL : next.kind();
        // A notice that the rooms already have calls nobody again, even if its thread begins anew.
        var isFirst = isNew && message.shown().isEmpty();
        var people = isFirst && calls ? incidents.people() : List.<String>of();
        var stage = isFirst ? Stage.BEGUN : Stage.CHANGED;
        var entry = new Entry(kind, stage, at, TurnText.addBelowHeadline(report, remarks), people);
        tell(message.topic(), next.history(), entry, named);
    }

    /// A muted cluster keeps its log in the thread, and mentions nobody.
    private boolean isMuted() {
        return !incidents.cluster().isEmpty()
                && quiets.quietUntil(new ClusterName(incidents.cluster())).isPresent();
    }

    private static boolean isReminder(Incident incident, PostedNotice message) {
        return incident.reminders().stream()
                .anyMatch(one -> one.event().message().equals(message.id()));
    }

    /// Tells that a fault is over, unless that is known or must be held back. Any round may call it.
    ///
    /// - `ended`: says so without the audit record
    void tellEnd(PostedNotice message, Supplier<Report> ended) {
        var before =
                findHistory(message.topic()).filter(history -> !history.told().isOver());
        if (before.isEmpty()) {
            return;
        }
        var at = message.ended().orElseThrow();
        var incident = incidents
                .recorder()
                .findNewest(incidents.source(), message.topic())
                .filter(one -> hasStore
                        && one.end().stream().anyMatch(end -> end.since().equals(at)));
        var summary = incident.map(this::summarize);
        var isRepaired = summary.stream().anyMatch(one -> hasRunSince(one, message.returned()));
        var occasion = isRepaired ? Occasion.AWAITED : Occasion.OBSERVATION;
        var next = before.get()
                .next(Standing.OVER, message.id(), occasion, environment.clock().now());
        var plain = ended.get();
        var report = summary.map(one -> TurnText.reportAllClear(TurnText.headlineOf(plain), one))
                .orElse(plain);
        var called = isMuted()
                ? List.<String>of()
                : incident.map(IncidentLog::listCalled).orElse(List.of());
        tell(message.topic(), next.history(), new Entry(next.kind(), Stage.OVER, at, report, called), incident);
        if (next.kind().isReport() && summary.isPresent() && hasOutageOrRun(summary.get())) {
            var timeline = report.attaching(PostmortemMarkdown.toAttachment(Postmortem.of(summary.get())));
            send(next.history(), new Entry(Kind.FILE, Stage.OVER, at, timeline, List.of()), "");
        }
    }

    /// An all-clear must not depend on the store.
    private IncidentSummary summarize(Incident incident) {
        try {
            return IncidentSummary.read(incident, environment.runEntries());
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the runs of {} cannot be read", incident.id(), e);
            return new IncidentSummary(incident, List.of());
        }
    }

    private static boolean hasRunSince(IncidentSummary summary, Instant since) {
        return summary.runs().stream()
                .map(RunRecap::run)
                .anyMatch(run -> run.hasChangedAnything() && run.updated().isAfter(since));
    }

    private static boolean hasOutageOrRun(IncidentSummary summary) {
        var incident = summary.incident();
        return summary.runs().stream().anyMatch(RunRecap::hasStarted)
                || incident.eventsOf(IncidentEvent.Called.class).stream()
                        .anyMatch(call -> call.event().urgency() == Urgency.OUTAGE);
    }

    private static List<String> listCalled(Incident incident) {
        return incident.eventsOf(IncidentEvent.Called.class).stream()
                .flatMap(call -> call.event().people().stream())
                .distinct()
                .toList();
    }

    /// What people did comes before the turn, because it is older.
    private void tell(IncidentTopic topic, TurnHistory history, Entry turn, Optional<Incident> incident) {
        var state = TurnText.describeState(turn.report(), incident);
        if (incident.isPresent() && turn.kind() != Kind.ALARM) {
            for (var entry : history.listUntold(incident.get())) {
                TurnText.describeResponse(entry.event())
                        .map(words -> Report.of(List.of(Report.Row.text(words))))
                        .ifPresent(note ->
                                send(history, new Entry(Kind.NOTE, Stage.CHANGED, entry.at(), note, List.of()), ""));
            }
        }
        var shown = state + turn.report().buttons() + (turn.kind() == Kind.HELD);
        if (!shown.equals(sentStates.put(topic, shown)) || turn.kind().isReport()) {
            send(history, turn, state);
        }
        var told = turn.kind() == Kind.ALARM
                ? history
                : incident.map(history::withEventsTold).orElse(history);
        save(topic, Optional.of(told));
    }

    private void send(TurnHistory history, Entry entry, String state) {
        var names = incidents.podNames();
        var summary = names.shorten(TurnText.summarize(entry.report()));
        var position = entry.kind().isReport() ? history.toldKeys() : entry.at();
        var id = Sha256.of(history.message() + " " + entry.kind() + " " + position + " " + summary);
        var turn = new IncidentTurn(history.alarm(), id, entry.kind(), entry.at(), summary, names.shorten(state));
        for (var place : places) {
            var accounts = entry.people().stream()
                    .flatMap(person -> environment.people().accounts(person).stream())
                    .filter(account -> account.chat().equals(place.chat()))
                    .map(People.Account::id)
                    .sorted()
                    .toList();
            var notice = new Notice.Incident(
                    history.message(), incidents.cluster(), entry.stage(), entry.report(), accounts, Optional.of(turn));
            environment.rooms().accept(place, notice);
        }
    }

    void forget(IncidentTopic topic) {
        save(topic, Optional.empty());
        sentStates.remove(topic);
    }

    private Optional<TurnHistory> findHistory(IncidentTopic topic) {
        return histories.computeIfAbsent(topic, this::load);
    }

    /// A store that fails holds no call back. The price is a thread that begins anew.
    private Optional<TurnHistory> load(IncidentTopic topic) {
        try {
            var rows = environment.store().read(storeKey(topic));
            return rows.isEmpty() ? Optional.empty() : Optional.of(TurnHistory.fromRows(rows));
        } catch (AuditRecord.StoreException e) {
            LOG.error("the turns of {} cannot be read", storeKey(topic), e);
            return Optional.empty();
        }
    }

    private void save(IncidentTopic topic, Optional<TurnHistory> history) {
        if (history.equals(histories.put(topic, history)) || places.isEmpty()) {
            return;
        }
        try {
            environment
                    .store()
                    .write(storeKey(topic), history.map(TurnHistory::toRows).orElse(List.of()));
        } catch (AuditRecord.StoreException e) {
            LOG.error("the turns of {} are not stored, so a restart may repeat one", storeKey(topic), e);
        }
    }

    private String storeKey(IncidentTopic topic) {
        return "turns/" + incidents.source() + "/" + topic.name();
    }
}
