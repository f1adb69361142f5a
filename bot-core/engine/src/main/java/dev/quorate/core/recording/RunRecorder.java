package dev.quorate.core.recording;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.ThreadNoticeFilter;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the open runs in memory, always equal to the audit record. It first works out an event's effect and its
/// notices. It then writes both in one transaction. Last it updates memory and notifies the live chats. If the audit
/// record refuses, nothing has happened.
///
/// Every event is posted everywhere the run is shown, so that all copies of its card agree.
public final class RunRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(RunRecorder.class);

    private static final DateTimeFormatter RUN_ID_TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final AuditRecord audit;
    private final Notifier notifier;
    private final EndpointChooser endpointChooser;
    private final CheckpointSender checkpoints;
    private final Clock clock;
    private final LineageReader lineages;
    /// Written under the lock only.
    private final Map<RunId, RunProgress> openRunsById = new ConcurrentSkipListMap<>();

    /// Runs whose last append failed, possibly after it took effect, so the event may or may not be recorded. They are
    /// reread before anything else is decided.
    private final Set<RunId> uncertainRuns = new TreeSet<>();

    private final Map<RunState, Long> closedRunCounts = new ConcurrentHashMap<>();

    /// The run that has last begun a change of each cluster, since this bot started.
    private final Map<ClusterName, RunId> lastChanges = new ConcurrentHashMap<>();

    private volatile Consumer<RunProgress> onProposed = _ -> {};
    private volatile Consumer<RunProgress> beforeChange = _ -> {};

    public RunRecorder(
            AuditRecord audit,
            Notifier notifier,
            EndpointChooser endpointChooser,
            CheckpointSender checkpoints,
            Clock clock) {
        this.audit = audit;
        this.notifier = notifier;
        this.endpointChooser = endpointChooser;
        this.checkpoints = checkpoints;
        this.clock = clock;
        this.lineages = new LineageReader(audit);
    }

    /// `listener` gets each new run once it is recorded. It runs under the lock.
    public void onProposed(Consumer<RunProgress> listener) {
        onProposed = listener;
    }

    /// `listener` gets a run before each of its changes is recorded. It runs outside the lock.
    public void beforeChange(Consumer<RunProgress> listener) {
        beforeChange = listener;
    }

    public Optional<RunId> findLastChange(ClusterName cluster) {
        return Optional.ofNullable(lastChanges.get(cluster));
    }

    /// Reads what was open when the bot went down.
    public synchronized Collection<RunProgress> loadOpenRuns() {
        openRunsById.clear();
        uncertainRuns.clear();
        audit.openRuns().forEach(run -> openRunsById.put(run, RunProgress.of(audit.entries(run))));
        return List.copyOf(openRunsById.values());
    }

    /// Records a plan. Returns empty instead if it must be made again, for one of two reasons:
    ///
    /// - A run has changed the cluster since `lastChange` was read, so the plan is for an earlier state.
    /// - Another plan of the cluster is of the same second, and has run or still can. Backups are named by that
    ///   second, so one run would take those of the other for its own.
    public synchronized Optional<RunProgress> propose(
            Request request, Place place, List<Place> mirrors, Optional<RunId> lastChange) {
        var plan = request.plan();
        var second = RUN_ID_TIME_FORMAT.format(plan.observedAt()) + "-";
        var isSecondTaken = audit.runs(plan.ask().cluster()).stream()
                .filter(other -> other.value().startsWith(second))
                .map(this::progress)
                .anyMatch(other -> !other.state().isOver() || other.begun() > 0);
        if (isSecondTaken || !findLastChange(plan.ask().cluster()).equals(lastChange)) {
            return Optional.empty();
        }
        var run = new RunId(second + request.digest().brief());
        var entry = new RunEntry(run, 1, clock.now(), new RunEvent.Proposed(request, place, mirrors));
        var proposed = writeAndNotify(entry, RunProgress.of(List.of(entry)), Optional.empty());
        onProposed.accept(proposed);
        return Optional.of(proposed);
    }

    /// Records what needs neither a vote nor a run, and shows no card for it.
    public synchronized void recordWithoutRun(Request request, Place place, String summary) {
        var proposal = proposeWithoutCard(request, place);
        var end = audit.append(proposal.run(), 1, clock.now(), new RunEvent.Closed(RunState.DONE, summary));
        onProposed.accept(RunProgress.of(List.of(proposal, end)));
    }

    /// Begins a record that has no card and takes no votes. The caller appends its events, and closes it.
    public RunEntry proposeWithoutCard(Request request, Place place) {
        var run = new RunId(RUN_ID_TIME_FORMAT.format(request.posted()) + "-"
                + request.digest().brief());
        return audit.append(run, 0, clock.now(), new RunEvent.Proposed(request, place, List.of()));
    }

    /// Writes the event and its notices in one transaction.
    public synchronized RunProgress append(RunId run, RunEvent event) {
        return append(run, event, Optional.empty());
    }

    /// Appends an event that halts or voids the run. The code goes only into the notice.
    public synchronized RunProgress appendHalt(RunId run, RunEvent event, HaltCode code) {
        return append(run, event, Optional.of(code));
    }

    private RunProgress append(RunId run, RunEvent event, Optional<HaltCode> halt) {
        var before = progress(run);
        if (before.state().isOver()) {
            throw new IllegalStateException("run " + run + " is over; nothing can happen to it any more");
        }
        var entry = new RunEntry(run, before.sequence() + 1, clock.now(), event);
        return writeAndNotify(entry, before.withEntry(entry), halt);
    }

    /// Appends the intention to do a step. Returns false instead if somebody has said `stop`. Throws StoreException
    /// while a `stop` is held, because the store may take this write before it takes that one.
    public boolean appendUnlessStopped(RunId run, RunEvent.Intended event) {
        if (!notifier.outage().heldStops().isEmpty()) {
            throw new AuditRecord.StoreException("a `stop` is not recorded yet");
        }
        var progress = progress(run);
        if (!progress.stopAsked() && progress.changesAnythingUpTo(event.mark())) {
            // In this order, a new plan is either not recorded, or already open when the listener looks.
            lastChanges.put(progress.plan().ask().cluster(), run);
            beforeChange.accept(progress);
        }
        synchronized (this) {
            var free = !progress(run).stopAsked();
            if (free) {
                append(run, event);
            }
            return free;
        }
    }

    /// Appends an event for a person's command. Returns empty if the run has ended in the meantime.
    public synchronized Optional<RunProgress> appendIfOpen(RunId run, RunEvent event) {
        return progress(run).state().isOver() ? Optional.empty() : Optional.of(append(run, event));
    }

    private RunProgress writeAndNotify(RunEntry entry, RunProgress after, Optional<HaltCode> halt) {
        var notified = new ArrayList<Notice>();
        var attested = new ArrayList<Notice>();
        uncertainRuns.add(entry.run());
        audit.append(entry.run(), entry.sequence() - 1, entry.at(), entry.event(), end -> {
            var notices = endpointChooser.createNotices(entry.event(), after, end).stream()
                    .map(notice -> notice instanceof Notice.RunChanged line ? line.withHalt(halt) : notice)
                    .toList();
            var before = openRunsById.getOrDefault(entry.run(), after);
            notified.addAll(ThreadNoticeFilter.abridgeForTerminal(entry.event(), before, after, notices));
            attested.addAll(checkpoints.createNotices(after, end));
            var outgoing = new ArrayList<Outbox.Outgoing>();
            for (var place : after.places()) {
                var lines = notifier.isLive(place)
                        ? notified
                        : ThreadNoticeFilter.select(entry.event(), before, after, place.chat(), notices);
                outgoing.addAll(notifier.outboxEntries(List.of(place), lines));
                if (!notifier.isLive(place)) {
                    var inChannel = ThreadNoticeFilter.selectForChannel(entry.event(), after);
                    outgoing.addAll(notifier.outboxEntries(List.of(new Place(place.room(), "")), inChannel));
                }
            }
            outgoing.addAll(checkpoints.outboxEntries(attested));
            return outgoing;
        });
        uncertainRuns.remove(entry.run());
        updateCache(after);
        notifier.sendRecordedNotices(after.places(), notified);
        checkpoints.sendRecordedNotices(attested);
        return after;
    }

    private void updateCache(RunProgress now) {
        if (now.state().isOver()) {
            openRunsById.remove(now.run());
            closedRunCounts.merge(now.state(), 1L, Long::sum);
        } else {
            openRunsById.put(now.run(), now);
        }
    }

    /// Rereads the doubtful runs. Throws a StoreException if the audit record cannot be read; then nothing is
    /// decided.
    private void rereadUncertainRuns() {
        for (var run : List.copyOf(uncertainRuns)) {
            var entries = audit.entries(run);
            if (entries.isEmpty()) {
                dropLostRun(run);
            } else {
                updateCache(RunProgress.of(entries));
            }
            uncertainRuns.remove(run);
        }
    }

    /// Drops a run that the database has lost, as happens on a failover to a lagging server. If kept, the run would
    /// break all code that goes through the open runs.
    private void dropLostRun(RunId run) {
        Optional.ofNullable(openRunsById.remove(run)).ifPresent(lost -> {
            LOG.error("run {} was on record and is not any more", run);
            var text = "Plan " + lost.digest().brief()
                    + " is no longer in the audit record: the database has lost it. Ask again for a plan.";
            lost.places().forEach(place -> notifier.reportFailure(place, run.value(), text));
        });
    }

    public synchronized RunProgress progress(RunId run) {
        rereadUncertainRuns();
        return Optional.ofNullable(openRunsById.get(run)).orElseGet(() -> read(run));
    }

    private RunProgress read(RunId run) {
        var entries = audit.entries(run);
        if (entries.isEmpty()) {
            throw new AuditRecord.StoreException("the record has nothing of run " + run + " any more");
        }
        return RunProgress.of(entries);
    }

    public synchronized List<RunProgress> openRuns() {
        rereadUncertainRuns();
        return List.copyOf(openRunsById.values());
    }

    public synchronized List<RunProgress> openRuns(ClusterName cluster) {
        return openRuns().stream()
                .filter(run -> run.plan().ask().cluster().equals(cluster))
                .toList();
    }

    /// Returns the open runs whose plan's digest begins with this word, or whose id equals it.
    public synchronized List<RunProgress> findOpenRuns(String word) {
        return openRuns().stream()
                .filter(run ->
                        run.digest().startsWith(word) || run.run().value().equals(word))
                .toList();
    }

    /// Finds runs of these clusters only.
    public List<RunProgress> findOpenRuns(String word, Collection<ClusterName> clusters) {
        return findOpenRuns(word).stream()
                .filter(progress -> clusters.contains(progress.plan().ask().cluster()))
                .toList();
    }

    /// Returns the newest run of these clusters, open or not, whose plan's digest has this prefix.
    public Optional<RunProgress> findNewestRun(String digest, Collection<ClusterName> clusters) {
        var brief = "-" + digest.substring(0, Math.min(8, digest.length()));
        return clusters.stream()
                .flatMap(cluster -> audit.runs(cluster).stream())
                .filter(run -> run.value().contains(brief))
                .map(this::progress)
                .filter(run -> run.digest().startsWith(digest))
                .findFirst();
    }

    /// Returns the runs of a cluster that were planned after this time, as they were proposed. The newest comes first.
    public List<RunProgress> listProposedSince(ClusterName cluster, Instant since) {
        return audit.runs(cluster).stream()
                .map(audit::entries)
                .takeWhile(
                        entries -> !entries.isEmpty() && entries.getFirst().at().isAfter(since))
                .map(entries -> RunProgress.of(entries.subList(0, 1)))
                .toList();
    }

    /// Takes no lock, so that a store that hangs delays no scrape.
    public RunActivity activity() {
        return new RunActivity(List.copyOf(openRunsById.values()), closedRunCounts);
    }

    public LineageReader lineages() {
        return lineages;
    }

    /// Posts to the run's rooms something that cannot be recorded. Takes no lock, because the lock's holder may be
    /// waiting for the very store whose outage is being reported.
    public void reportFailure(RunId run, String text) {
        Optional.ofNullable(openRunsById.get(run))
                .ifPresent(known -> known.places().forEach(place -> notifier.reportFailure(place, run.value(), text)));
    }

    public List<RunEntry> entries(RunId run) {
        return audit.entries(run);
    }

    public Stream<RunEvent> eventsNewestFirst(RunId run) {
        return entries(run).reversed().stream().map(RunEntry::event);
    }

    public AuditRecord auditRecord() {
        return audit;
    }
}
