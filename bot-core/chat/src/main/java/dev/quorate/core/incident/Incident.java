package dev.quorate.core.incident;

import dev.quorate.core.incident.IncidentEvent.Acknowledged;
import dev.quorate.core.incident.IncidentEvent.Assessed;
import dev.quorate.core.incident.IncidentEvent.Called;
import dev.quorate.core.incident.IncidentEvent.Closed;
import dev.quorate.core.incident.IncidentEvent.Diagnosed;
import dev.quorate.core.incident.IncidentEvent.Opened;
import dev.quorate.core.incident.IncidentEvent.PlanAsked;
import dev.quorate.core.incident.IncidentEvent.Reminded;
import dev.quorate.core.incident.IncidentEvent.Returned;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One incident, as its events tell it. `entries` has all of them, and begins with `Opened`.
public record Incident(List<IncidentEntry> entries) {

    /// From a call to its first reminder. Each further one waits twice as long, so that a weekend fills no room.
    public static final Duration FIRST_REMINDER_DELAY = Duration.ofMinutes(5);

    /// Of incidents that were open together, the one that people mean comes last: the most urgent, then one about
    /// the cluster itself, and then the newest.
    public static final Comparator<Incident> BY_GRAVITY = Comparator.comparing(Incident::worstUrgency)
            .thenComparing(incident -> !incident.isAboutBackups())
            .thenComparing(incident -> incident.opened().since());

    /// An event of a known kind, with the time at which it was recorded.
    public record TimedEvent<E>(Instant at, E event) {}

    public Incident {
        entries = List.copyOf(entries);
        if (entries.isEmpty() || !(entries.getFirst().event() instanceof Opened)) {
            throw new IllegalArgumentException("an incident begins with its opening");
        }
    }

    public static Incident of(IncidentId id, Instant at, Opened opened) {
        return new Incident(List.of(new IncidentEntry(id, 1, at, opened)));
    }

    public Incident append(Instant at, IncidentEvent event) {
        var next = new IncidentEntry(id(), entries.size() + 1L, at, event);
        return new Incident(Stream.concat(entries.stream(), Stream.of(next)).toList());
    }

    public IncidentId id() {
        return entries.getFirst().incident();
    }

    public Opened opened() {
        return (Opened) entries.getFirst().event();
    }

    public IncidentTopic topic() {
        return new IncidentTopic(opened().topic());
    }

    /// Whether it is about the snapshots or the change log, and says nothing about the cluster itself.
    public boolean isAboutBackups() {
        return topic().isAboutSnapshots();
    }

    /// Whether people mean the other incident while both are open. Trouble with the backups, or a warning, can last
    /// for days, and must not take the `ack` or the plans of an alarm that comes meanwhile.
    public boolean givesWayTo(Incident other) {
        return isAboutBackups()
                ? !other.isAboutBackups()
                : !isGrave() && other.isGrave() && other.opened().since().isAfter(opened().since());
    }

    /// Only such an incident is sure to have every plan of its time.
    public boolean isGrave() {
        return topic().equals(IncidentTopic.MEMBERS) || worstUrgency().compareTo(Urgency.WARNING) > 0;
    }

    /// Empty while it lasts. Only `Returned` follows an end.
    public Optional<Closed> end() {
        return entries.getLast().event() instanceof Closed ended ? Optional.of(ended) : Optional.empty();
    }

    public boolean isOpen() {
        return end().isEmpty();
    }

    /// When its last event was recorded.
    public Instant lastEventAt() {
        return entries.getLast().at();
    }

    /// When the fault was first seen, and when each event was recorded.
    public Stream<Instant> listTimes() {
        return Stream.concat(Stream.of(opened().since()), entries.stream().map(IncidentEntry::at));
    }

    public Optional<Diagnosed> diagnosis() {
        return lastEventOf(Diagnosed.class).map(TimedEvent::event);
    }

    /// The last one since the incident began, or since it last returned.
    public Optional<Assessed> assessment() {
        return eventsOf(entriesAfter(Returned.class), Assessed.class).reversed().stream()
                .findFirst()
                .map(TimedEvent::event);
    }

    /// Whether its assessments cover it from its beginning. Otherwise only its diagnoses tell what happened.
    public boolean isAssessed() {
        return entries.stream()
                .map(IncidentEntry::event)
                .takeWhile(event -> !(event instanceof IncidentEvent.Continued || event instanceof Closed))
                .anyMatch(Assessed.class::isInstance);
    }

    /// The cause as it was last known.
    public Optional<String> cause() {
        return eventsOf(Diagnosed.class).reversed().stream()
                .map(one -> one.event().cause())
                .filter(cause -> !cause.isEmpty())
                .findFirst();
    }

    /// How things stood at the most urgent call, or else at the beginning.
    public String title() {
        var title = Optional.<String>empty();
        var headline = Optional.<String>empty();
        var worst = Urgency.NONE;
        for (var entry : entries) {
            if (entry.event() instanceof Diagnosed diagnosed) {
                headline = Optional.of(diagnosed.headline());
                title = title.isPresent() ? title : headline;
            } else if (entry.event() instanceof Called call && call.urgency().compareTo(worst) > 0) {
                worst = call.urgency();
                title = headline;
            }
        }
        return title.orElse(opened().topic());
    }

    private Urgency worstUrgency() {
        return eventsOf(Called.class).stream()
                .map(call -> call.event().urgency())
                .max(Comparator.naturalOrder())
                .orElse(Urgency.NONE);
    }

    /// The headline of the latest diagnosis. It has its time, because the cluster may have changed since.
    public String describeLastReport() {
        return lastEventOf(Diagnosed.class)
                .map(last -> last.event().headline() + " (Reported at " + Utc.day(last.at()) + ".)")
                .orElseGet(this::title);
    }

    /// Whoever said `ack` last.
    public Optional<TimedEvent<Acknowledged>> lastAcknowledgement() {
        return lastEventOf(Acknowledged.class);
    }

    /// An `ack` holds for the calls before it. Who has taken a member that is down may have left it for the morning,
    /// and has not taken the lost quorum that follows.
    public boolean isAcknowledged() {
        return !eventsOf(entriesAfter(Called.class), Acknowledged.class).isEmpty();
    }

    /// The calls since it began, or since it last returned.
    public List<TimedEvent<Called>> callsSinceRecurrence() {
        return eventsOf(entriesAfter(Returned.class), Called.class);
    }

    /// Whether people were called with this message of the watch.
    public boolean hasCalledWith(String message) {
        var calls = eventsOf(Called.class).stream().map(call -> call.event().message());
        var reminders =
                eventsOf(Reminded.class).stream().map(call -> call.event().message());
        return Stream.concat(calls, reminders).anyMatch(message::equals);
    }

    /// The reminders of the last call.
    public List<TimedEvent<Reminded>> reminders() {
        return callsSinceRecurrence().isEmpty() ? List.of() : eventsOf(entriesAfter(Called.class), Reminded.class);
    }

    /// Whether people must be called again for a fault that is now this urgent.
    public boolean isReminderDue(Urgency urgency, Instant now) {
        var calls = callsSinceRecurrence();
        var reminders = reminders();
        if (!isOpen() || calls.isEmpty() || isAcknowledged() || reminders.size() >= urgency.maxReminders()) {
            return false;
        }
        var last =
                reminders.isEmpty() ? calls.getLast().at() : reminders.getLast().at();
        return !now.isBefore(last.plus(FIRST_REMINDER_DELAY.multipliedBy(1L << reminders.size())));
    }

    public List<PlanAsked> requestedPlans() {
        return eventsOf(PlanAsked.class).stream().map(TimedEvent::event).toList();
    }

    /// All events of one kind, the earliest first.
    public <E extends IncidentEvent> List<TimedEvent<E>> eventsOf(Class<E> kind) {
        return eventsOf(entries, kind);
    }

    private <E extends IncidentEvent> Optional<TimedEvent<E>> lastEventOf(Class<E> kind) {
        return eventsOf(kind).reversed().stream().findFirst();
    }

    /// The entries after the last one of this kind; all if there is none.
    private List<IncidentEntry> entriesAfter(Class<? extends IncidentEvent> kind) {
        var from = entries.size();
        while (from > 0 && !kind.isInstance(entries.get(from - 1).event())) {
            from--;
        }
        return entries.subList(from, entries.size());
    }

    private static <E> List<TimedEvent<E>> eventsOf(List<IncidentEntry> among, Class<E> kind) {
        return among.stream()
                .filter(entry -> kind.isInstance(entry.event()))
                .map(entry -> new TimedEvent<>(entry.at(), kind.cast(entry.event())))
                .toList();
    }
}
