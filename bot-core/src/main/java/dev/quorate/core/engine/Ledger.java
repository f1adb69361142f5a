package dev.quorate.core.engine;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.ThreadLines;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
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
final class Ledger {
    private static final Logger LOG = LoggerFactory.getLogger(Ledger.class);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Journal journal;
    private final Notifier notifier;
    private final EndpointChooser endpointChooser;
    private final CheckpointSender checkpoints;
    private final Clock clock;
    private final Lineages lineages;
    /// Written under the lock only.
    private final Map<RunId, Progress> open = new ConcurrentSkipListMap<>();

    /// Runs whose last append failed, possibly after it took effect, so the event may or may not be recorded. They are
    /// reread before anything else is decided.
    private final Set<RunId> doubtful = new TreeSet<>();

    private final Map<RunState, Long> closed = new ConcurrentHashMap<>();

    private volatile Consumer<Progress> onProposed = _ -> {};

    Ledger(
            Journal journal,
            Notifier notifier,
            EndpointChooser endpointChooser,
            CheckpointSender checkpoints,
            Clock clock) {
        this.journal = journal;
        this.notifier = notifier;
        this.endpointChooser = endpointChooser;
        this.checkpoints = checkpoints;
        this.clock = clock;
        this.lineages = new Lineages(journal);
    }

    /// `listener` gets each new run once it is recorded. It runs under the lock.
    void onProposed(Consumer<Progress> listener) {
        onProposed = listener;
    }

    /// Reads what was open when the bot went down.
    synchronized Collection<Progress> load() {
        open.clear();
        doubtful.clear();
        journal.openRuns().forEach(run -> open.put(run, Progress.of(journal.entries(run))));
        return List.copyOf(open.values());
    }

    synchronized Progress propose(Request request, Place place, List<Place> mirrors) {
        var plan = request.plan();
        var run =
                new RunId(STAMP.format(plan.observedAt()) + "-" + plan.digest().brief());
        var entry = new Entry(run, 1, clock.now(), new RunEvent.Proposed(request, place, mirrors));
        var proposed = record(entry, Progress.of(List.of(entry)));
        onProposed.accept(proposed);
        return proposed;
    }

    /// Records what needs neither a vote nor a run, and shows no card for it.
    synchronized void note(Request request, Place place, String summary) {
        var run = new RunId(
                STAMP.format(request.posted()) + "-" + request.plan().digest().brief());
        var proposal = journal.append(run, 0, clock.now(), new RunEvent.Proposed(request, place));
        journal.append(run, 1, clock.now(), new RunEvent.Closed(RunState.DONE, summary));
        onProposed.accept(Progress.of(List.of(proposal)));
    }

    synchronized Progress append(RunId run, RunEvent event) {
        var before = progress(run);
        if (before.state().over()) {
            throw new IllegalStateException("run " + run + " is over; nothing can happen to it any more");
        }
        var entry = new Entry(run, before.sequence() + 1, clock.now(), event);
        return record(entry, before.with(entry));
    }

    /// Appends the intention to do a step. Returns false instead if somebody has said `stop`.
    synchronized boolean begin(RunId run, RunEvent.Intended event) {
        var free = !progress(run).stopAsked();
        if (free) {
            append(run, event);
        }
        return free;
    }

    /// Appends an event for a person's command. Returns empty if the run has ended in the meantime.
    synchronized Optional<Progress> handle(RunId run, RunEvent event) {
        return progress(run).state().over() ? Optional.empty() : Optional.of(append(run, event));
    }

    private Progress record(Entry entry, Progress after) {
        var told = new ArrayList<Notice>();
        var attested = new ArrayList<Notice>();
        doubtful.add(entry.run());
        journal.append(entry.run(), entry.sequence() - 1, entry.at(), entry.event(), end -> {
            var notices = endpointChooser.notices(entry.event(), after, end);
            var before = open.getOrDefault(entry.run(), after);
            told.addAll(ThreadLines.abridged(entry.event(), before, after, end, notices));
            attested.addAll(checkpoints.notices(after, end));
            var outgoing = new ArrayList<Outbox.Outgoing>();
            for (var place : after.places()) {
                var lines = notifier.isLive(place)
                        ? told
                        : ThreadLines.of(entry.event(), before, after, place.chat(), notices);
                outgoing.addAll(notifier.outboxEntries(List.of(place), lines));
            }
            outgoing.addAll(checkpoints.outboxEntries(after, attested));
            return outgoing;
        });
        doubtful.remove(entry.run());
        keep(after);
        notifier.recorded(after.places(), told);
        checkpoints.recorded(after, attested);
        return after;
    }

    private void keep(Progress now) {
        if (now.state().over()) {
            open.remove(now.run());
            closed.merge(now.state(), 1L, Long::sum);
        } else {
            open.put(now.run(), now);
        }
    }

    /// Rereads the doubtful runs. Throws a StoreException if the audit record cannot be read; then nothing is
    /// decided.
    private void rereadUncertainRuns() {
        for (var run : List.copyOf(doubtful)) {
            var entries = journal.entries(run);
            if (entries.isEmpty()) {
                forget(run);
            } else {
                keep(Progress.of(entries));
            }
            doubtful.remove(run);
        }
    }

    /// Drops a run that the database has lost, as happens on a failover to a lagging server. If kept, the run would
    /// break all code that goes through the open runs.
    private void forget(RunId run) {
        Optional.ofNullable(open.remove(run)).ifPresent(lost -> {
            LOG.error("run {} was on record and is not any more", run);
            var text = "Plan " + lost.digest().brief()
                    + " is not in my record any more: the database has lost it. Ask again for a plan.";
            lost.places().forEach(place -> notifier.reportFailure(place, run.value(), text));
        });
    }

    synchronized Progress progress(RunId run) {
        rereadUncertainRuns();
        return Optional.ofNullable(open.get(run)).orElseGet(() -> read(run));
    }

    private Progress read(RunId run) {
        var entries = journal.entries(run);
        if (entries.isEmpty()) {
            throw new Journal.JournalException("the record has nothing of run " + run + " any more");
        }
        return Progress.of(entries);
    }

    synchronized List<Progress> open() {
        rereadUncertainRuns();
        return List.copyOf(open.values());
    }

    synchronized List<Progress> open(ClusterName cluster) {
        return open().stream()
                .filter(run -> run.plan().ask().cluster().equals(cluster))
                .toList();
    }

    /// Returns the open runs whose plan's digest begins with this word, or whose id equals it.
    synchronized List<Progress> named(String word) {
        return open().stream()
                .filter(run ->
                        run.digest().startsWith(word) || run.run().value().equals(word))
                .toList();
    }

    /// Finds runs of these clusters only.
    List<Progress> named(String word, Collection<ClusterName> clusters) {
        return named(word).stream()
                .filter(progress -> clusters.contains(progress.plan().ask().cluster()))
                .toList();
    }

    /// Returns the newest run of these clusters, open or not, whose plan's digest has this prefix.
    Optional<Progress> recorded(String digest, Collection<ClusterName> clusters) {
        var brief = "-" + digest.substring(0, Math.min(8, digest.length()));
        return clusters.stream()
                .flatMap(cluster -> journal.runs(cluster).stream())
                .filter(run -> run.value().contains(brief))
                .map(this::progress)
                .filter(run -> run.digest().startsWith(digest))
                .findFirst();
    }

    /// Takes no lock, so that a store that hangs delays no scrape.
    Activity activity() {
        return new Activity(List.copyOf(open.values()), closed);
    }

    Lineages lineages() {
        return lineages;
    }

    /// Posts to the run's rooms something that cannot be recorded. Takes no lock, because the lock's holder may be
    /// waiting for the very store whose outage is being reported.
    void reportFailure(RunId run, String text) {
        Optional.ofNullable(open.get(run))
                .ifPresent(known -> known.places().forEach(place -> notifier.reportFailure(place, run.value(), text)));
    }

    List<Entry> entries(RunId run) {
        return journal.entries(run);
    }

    Stream<RunEvent> eventsNewestFirst(RunId run) {
        return entries(run).reversed().stream().map(Entry::event);
    }

    Journal journal() {
        return journal;
    }
}
