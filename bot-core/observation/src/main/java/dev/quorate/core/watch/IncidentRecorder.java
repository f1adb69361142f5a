package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the open incidents in memory, and writes their events to the audit record. Unlike a run, an incident does
/// not wait for the store: an event counts at once, and `flush` writes it as soon as that is possible. Any thread may
/// use it.
public final class IncidentRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(IncidentRecorder.class);

    /// How long an incident stays in memory after its end: for its return, and for a pager that has missed the end.
    static final Duration CACHE_AFTER_END = Duration.ofHours(1);

    private static final int MAX_PENDING_WRITES = 10_000;

    private final IncidentRecord audit;
    private final Function<ClusterName, List<RunProgress>> openRuns;
    private final Clock clock;
    private final Map<IncidentId, Incident> recentById = new LinkedHashMap<>();
    /// The newest incident of each topic, by `source`.
    private final Map<String, Map<IncidentTopic, IncidentId>> newestBySource = new HashMap<>();

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile BiConsumer<RunProgress, Incident> onPlanAdded = (_, _) -> {};
    private final Queue<IncidentEntry> pendingWrites = new LinkedBlockingQueue<>(MAX_PENDING_WRITES);
    private final ReentrantLock writeLock = new ReentrantLock();
    /// Whether the last write failed, so that it may or may not have happened.
    private boolean isLastWriteInDoubt;

    public IncidentRecorder(IncidentRecord audit, Function<ClusterName, List<RunProgress>> openRuns, Clock clock) {
        this.audit = audit;
        this.openRuns = openRuns;
        this.clock = clock;
    }

    /// Whose notices tell of an incident: a cluster's, or a room's for the bot's own network.
    static String sourceOf(IncidentEvent.Opened opened) {
        return opened.cluster().isEmpty() ? opened.rooms().getFirst() : opened.cluster();
    }

    /// Reads what was open when the last bot went down. An incident that cannot be read must not stop the watch.
    public void load() {
        for (var id : audit.activeSince(clock.now().minus(CACHE_AFTER_END))) {
            try {
                cache(new Incident(audit.entries(id)));
            } catch (AuditRecord.StoreException e) {
                LOG.warn("{} cannot be read, so I do not continue it", id, e);
            }
        }
    }

    /// Records what a watch without a store has seen. Where this record has an open incident on the same topic, that
    /// one goes on.
    public void importIncidents(List<Incident> seenWithoutStore) {
        seenWithoutStore.forEach(this::importIncidents);
        flush();
    }

    private synchronized void importIncidents(Incident incident) {
        var opened = incident.opened();
        var own = findNewest(sourceOf(opened), incident.topic()).filter(Incident::isOpen);
        incident.entries().forEach(this::enqueue);
        cache(incident);
        own.ifPresent(older -> {
            addEvent(
                    incident.id(),
                    new IncidentEvent.Closed(clock.now(), "It continues as incident " + older.id() + "."));
            cache(older);
        });
    }

    /// `listener` learns of each plan that joins an incident. It runs under the lock, and must not throw.
    public void onPlanAdded(BiConsumer<RunProgress, Incident> listener) {
        onPlanAdded = listener;
    }

    /// `listener` runs after each event, and must return at once.
    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /// The incidents that are open, or ended within the last hour. The oldest first.
    public synchronized List<Incident> recentIncidents() {
        var oldest = clock.now().minus(CACHE_AFTER_END);
        recentById.values().removeIf(one -> !one.isOpen() && one.lastEventAt().isBefore(oldest));
        return List.copyOf(recentById.values());
    }

    synchronized Optional<Incident> findNewest(String source, IncidentTopic topic) {
        return Optional.ofNullable(newestBySource.getOrDefault(source, Map.of()).get(topic))
                .map(recentById::get);
    }

    synchronized List<Incident> openIncidents(String source) {
        return newestBySource.getOrDefault(source, Map.of()).keySet().stream()
                .flatMap(topic -> findNewest(source, topic).stream())
                .filter(Incident::isOpen)
                .toList();
    }

    synchronized Incident openIncident(IncidentEvent.Opened opened) {
        var now = clock.now();
        var unique = sourceOf(opened) + " " + opened.topic() + " " + now + " "
                + recentIncidents().size();
        var repeated = PagerAlerts.findRepetition(opened, recentIncidents());
        var incident = publishChange(Incident.of(IncidentId.of(opened.since(), unique), now, opened));
        return repeated.map(event -> publishChange(incident.append(now, event))).orElse(incident);
    }

    /// Returns the incident with the event. Returns empty, and adds nothing, if the incident is over; only its return
    /// may follow its end.
    public synchronized Optional<Incident> addEvent(IncidentId id, IncidentEvent event) {
        return Optional.ofNullable(recentById.get(id))
                .filter(incident -> incident.isOpen() != (event instanceof IncidentEvent.Returned))
                .map(incident -> publishChange(incident.append(clock.now(), event)));
    }

    /// Adds the plan to the open incidents of its cluster that it can be about. It stays with the one that it has
    /// joined, also if that ends before the plan does. The only plan that helps the backups saves a snapshot.
    public synchronized void addPlan(RunProgress run) {
        var plan = run.plan();
        var asker = run.request().asker();
        var asked = new IncidentEvent.PlanAsked(run.run(), run.digest().brief(), plan.title(), asker);
        var cluster = plan.ask().cluster().value();
        var rivals = recentIncidents().stream()
                .filter(incident -> incident.opened().cluster().equals(cluster))
                .filter(incident ->
                        incident.isOpen() || incident.requestedPlans().contains(asked))
                .toList();
        var onlySaves = plan.ask().runbook().equals("save-snapshot");
        openIncidents(cluster).stream()
                .filter(incident -> !incident.requestedPlans().contains(asked))
                .filter(incident -> (onlySaves || !incident.isAboutBackups())
                        && rivals.stream().noneMatch(incident::givesWayTo))
                .forEach(incident -> {
                    addEvent(incident.id(), asked);
                    onPlanAdded.accept(run, incident);
                });
    }

    /// Finds the plans that are older than their incident, and those that a crash has kept from it.
    void addOpenPlans(ClusterName cluster) {
        if (!openIncidents(cluster.value()).isEmpty()) {
            openRuns.apply(cluster).forEach(this::addPlan);
        }
    }

    private Incident publishChange(Incident incident) {
        cache(incident);
        enqueue(incident.entries().getLast());
        listeners.forEach(Runnable::run);
        return incident;
    }

    private synchronized void cache(Incident incident) {
        recentById.put(incident.id(), incident);
        newestBySource
                .computeIfAbsent(sourceOf(incident.opened()), _ -> new HashMap<>())
                .put(incident.topic(), incident.id());
    }

    private void enqueue(IncidentEntry entry) {
        if (!pendingWrites.offer(entry)) {
            LOG.error("too many events wait for the store; not recorded: {}", entry);
        }
    }

    /// Writes the events that wait. It never throws, and leaves the work to a thread that is at it already.
    public void flush() {
        if (pendingWrites.isEmpty() || !writeLock.tryLock()) {
            return;
        }
        try {
            for (var next = pendingWrites.peek(); next != null; next = pendingWrites.peek()) {
                write(next);
                pendingWrites.remove();
            }
        } catch (AuditRecord.StoreException e) {
            if (!isLastWriteInDoubt) {
                LOG.error("an incident's events are not in the record yet, and wait in memory", e);
            }
            isLastWriteInDoubt = true;
        } finally {
            writeLock.unlock();
        }
    }

    private void write(IncidentEntry entry) {
        var stored = isLastWriteInDoubt ? audit.entries(entry.incident()).size() : entry.sequence() - 1;
        if (stored == entry.sequence() - 1) {
            audit.append(entry);
        } else if (stored < entry.sequence()) {
            LOG.error("the record lacks the events before this one, so it is not recorded: {}", entry);
        }
        isLastWriteInDoubt = false;
    }
}
