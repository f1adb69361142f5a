package dev.quorate.core.snapshot;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeLogListing;
import dev.quorate.core.changelog.ChangeRecorder;
import dev.quorate.core.changelog.LogTimeline;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Gathers what the catalog of one cluster's change log is made from. Recording, copying and restores share it, each
/// on its own thread, and no lock is held while the off-site storage is called.
final class ChangeLogIndex {
    private static final long MAX_FILE_BYTES = 16L << 20;
    private static final int FILES_PER_SECOND = 20;
    private static final int MAX_POLL_SECONDS = 5;

    /// The snapshots are listed again after this time, even if the bot has changed none of them.
    private static final Duration LISTING_LIFETIME = Duration.ofSeconds(15);

    private final SnapshotIndex snapshots;
    private final SnapshotPorts.ChangeLogPorts ports;
    private final ChangeLogSettings settings;
    private final ChangeLogNotes notes;
    private final ChangeRecorder recorder;
    private final Map<ChangeLogState.Fault, String> faults = new ConcurrentHashMap<>();
    private final AtomicReference<ChangeLogListing> offSite = new AtomicReference<>(ChangeLogListing.EMPTY);
    private final Turns turns;
    private final Object firstListing = new Object();
    private final Cancellation isLeading;

    /// Nothing is deleted or merged while somebody reads.
    private final ReentrantReadWriteLock filesLock = new ReentrantReadWriteLock();

    private Optional<Listing> listing = Optional.empty();

    /// Between its two counts, only the deletions that were located there count.
    private Optional<DeletionLocator.Located> located = Optional.empty();

    /// Where the log of an earlier bot ends, if the cluster has left that history.
    private volatile Optional<ChangeLogState.Interruption> inheritedBreak = Optional.empty();

    /// It holds for as long as `version` stays the same.
    private record Listing(List<?> version, Duration at, SnapshotCatalog catalog) {}

    /// All clusters share these. The names of an unmerged log take megabytes, so few threads may hold them at once.
    record Turns(Semaphore indexing, Semaphore merging, Semaphore listingOffSite) {
        Turns() {
            this(new Semaphore(2), new Semaphore(1), new Semaphore(2, true));
        }
    }

    ChangeLogIndex(SnapshotIndex snapshots, ChangeLogSettings settings, Turns turns, Cancellation isLeading) {
        this.snapshots = snapshots;
        this.turns = turns;
        this.isLeading = isLeading;
        this.settings = settings;
        ports = snapshots.ports().changeLog().orElseThrow();
        notes = new ChangeLogNotes(snapshots.ports().folder());
        snapshots.publish(new ChangeLogState(true, List.of(), List.of(), Map.of(), List.of(), Optional.empty()));
        var source = snapshots.ports().source();
        recorder = new ChangeRecorder(
                new ChangeRecorder.Surroundings(
                        source::endpoints,
                        source::openChangeWatch,
                        id -> snapshots.lineage().accepts(id),
                        this::lacksSnapshotOf,
                        fileBytes(),
                        this::requireSpace),
                ports.folder(),
                snapshots.clock());
    }

    private boolean lacksSnapshotOf(Url endpoint, LogTimeline timeline) {
        return snapshots.files().stream()
                .filter(one -> one.isScheduled() && !one.at().isBefore(timeline.startedAt()))
                .min(Comparator.comparing(Snapshot::at))
                .flatMap(snapshots.ports().folder()::lastChange)
                .filter(last -> snapshots.ports().source().lacksChange(last, endpoint))
                .isPresent();
    }

    SnapshotIndex snapshots() {
        return snapshots;
    }

    SnapshotPorts.ChangeLogPorts ports() {
        return ports;
    }

    ChangeLogNotes notes() {
        return notes;
    }

    ChangeRecorder recorder() {
        return recorder;
    }

    ReentrantReadWriteLock filesLock() {
        return filesLock;
    }

    Turns turns() {
        return turns;
    }

    /// The copies that the off-site storage is known to have.
    ChangeLogListing offSite() {
        return Objects.requireNonNull(offSite.get());
    }

    void updateOffSite(UnaryOperator<ChangeLogListing> change) {
        offSite.updateAndGet(change);
    }

    long fileBytes() {
        return Math.min(MAX_FILE_BYTES, settings.maxBytes() / 16);
    }

    /// Retention leaves room for the files that are written until it looks again.
    long retainedBytes() {
        return settings.maxBytes() - 4 * fileBytes();
    }

    private void requireSpace() throws IOException {
        snapshots.ports().requireSpace(fileBytes());
        var used =
                listFiles().sizes().values().stream().mapToLong(Long::longValue).sum();
        if (used + fileBytes() > settings.maxBytes()) {
            throw new IOException("the log has reached its `max-size` of " + Amounts.bytes(settings.maxBytes()));
        }
    }

    /// Each look goes through the index, so a longer log gets fewer, and costs no more.
    Duration pollInterval() {
        var files = ports.folder().index().map(known -> known.sizes().size()).orElse(0);
        return Duration.ofSeconds(Math.min(1 + files / FILES_PER_SECOND, MAX_POLL_SECONDS));
    }

    void setFault(ChangeLogState.Fault fault, Optional<String> why) {
        why.ifPresentOrElse(clause -> faults.put(fault, clause), () -> faults.remove(fault));
    }

    /// Returns every copy that is stored, and keeps a summary of them.
    NavigableMap<ChangeLogFile, Long> listOffSite(OffSiteCaller calls, Duration within, Cancellation cancel)
            throws IOException {
        var storage = ports.offSiteStorage().orElseThrow();
        var known = offSite().sizes().keySet();
        var listed = new TreeMap<ChangeLogFile, Long>(ChangeLogFile.OLDEST_FIRST);
        calls.call(within, cancel, storage::list)
                .forEach((name, bytes) -> ChangeLogFile.parse(name).ifPresent(file -> listed.put(file, bytes)));
        var summary = ChangeLogListing.of(listed).summarize(fileBytes());
        // The copier must still see which of the bot's own files it has copied.
        for (var own : listFiles().sizes().keySet()) {
            var bytes = listed.get(own);
            summary = bytes == null || summary.summaries().isEmpty() ? summary : summary.withFile(own, bytes);
        }
        // It may have added files meanwhile.
        var before = Objects.requireNonNull(offSite.getAndSet(summary)).without(known);
        before.sizes().forEach((file, bytes) -> {
            if (!before.summaries().contains(file)) {
                updateOffSite(now -> now.withFile(file, bytes));
            }
        });
        return listed;
    }

    /// Returns the index of the sealed files on the bot's disk. Only the first call lists them.
    ChangeLogListing listFiles() throws IOException {
        // Only one thread of a cluster waits for the turn, so that all go on when it is done.
        synchronized (firstListing) {
            if (ports.folder().index().isEmpty()) {
                turns.indexing().acquireUninterruptibly();
                try {
                    isLeading.throwIfCanceled();
                    var _ = reindex();
                } finally {
                    turns.indexing().release();
                }
            }
        }
        return ports.folder().index().orElseThrow();
    }

    ChangeLogListing reindex() throws IOException {
        return ports.folder().reindex(fileBytes());
    }

    private Listing readListing(Optional<ChangeLogFile> unsealed) {
        var known = snapshots.scheduleState();
        var version = List.of(
                unsealed.map(file -> List.of(file.timeline(), file.first())),
                known.notesWritten(),
                known.offSite().map(SnapshotScheduleState.OffSiteListing::at));
        var now = snapshots.clock().elapsed();
        var kept = listing.filter(last -> unsealed.isPresent()
                && last.version().equals(version)
                && now.minus(last.at()).compareTo(LISTING_LIFETIME) < 0);
        if (kept.isEmpty()) {
            listing = Optional.of(new Listing(version, now, snapshots.catalogWithoutRecord()));
        }
        return listing.orElseThrow();
    }

    /// What the off-site storage has can neither keep a file here nor make it go.
    synchronized List<ChangeLogFile> findExpiredOnDisk(ChangeLogListing files, Optional<ChangeLogFile> unsealed) {
        var known = readListing(unsealed).catalog();
        return toCatalog(
                        files,
                        unsealed,
                        known.all().stream().filter(known::isOnDisk).toList())
                .findExpired(retainedBytes(), snapshots.clock());
    }

    synchronized void forgetListing() {
        listing = Optional.empty();
    }

    /// Returns the catalog of these files, and of the log's unsealed end.
    ChangeLogCatalog toCatalog(ChangeLogListing files, Optional<ChangeLogFile> unsealed, List<Snapshot> bases) {
        var all = new TreeMap<>(files.sizes());
        unsealed.ifPresent(file -> all.putIfAbsent(file, 0L));
        return new ChangeLogCatalog(all, bases, notes.mismatches());
    }

    /// Never waits.
    ChangeLogState state() {
        return snapshots.scheduleState().changeLog();
    }

    synchronized void note(DeletionLocator.Located found) {
        located = Optional.of(found);
    }

    void noteInheritedBreak(ChangeLogState.Interruption found) {
        inheritedBreak = Optional.of(found);
    }

    /// Brings the state up to date, and returns the catalog that it shows.
    synchronized ChangeLogCatalog refresh() throws IOException {
        var progress = recorder.progress();
        var files = listFiles().fillFrom(offSite());
        var listed = readListing(progress.unsealed());
        var catalog = toCatalog(files, progress.unsealed(), listed.catalog().all());
        var growing = progress.unsealed()
                .filter(_ -> progress.failure().isEmpty() && !faults.containsKey(ChangeLogState.Fault.BEHIND));
        var spans = catalog.stretches().stream()
                .flatMap(stretch ->
                        stretch.toSpan(growing.filter(stretch.files()::contains).isPresent()).stream())
                .toList();
        var recorded =
                notes.mergeDeletions(progress.deletions(), snapshots.clock().retentionTime());
        var deletions = located.map(exact -> exact.replaceIn(recorded)).orElse(recorded).stream()
                .filter(one -> spans.stream().anyMatch(span -> span.contains(one)))
                .toList();
        snapshots.publish(
                new ChangeLogState(true, spans, listInterruptions(catalog), faults, deletions, notes.lastProven()));
        return catalog;
    }

    List<ChangeLogState.Interruption> listInterruptions(ChangeLogCatalog catalog) {
        var inherited = inheritedBreak;
        var others = catalog.listInterruptions(this::isOwnRestore).stream()
                .filter(one ->
                        inherited.stream().noneMatch(known -> known.before().equals(one.before())));
        return Stream.concat(inherited.stream(), others).toList();
    }

    /// A newly installed bot has no record of the id that it has replaced.
    private boolean isOwnRestore(ClusterId before, ClusterId after) {
        if (before.equals(after)) {
            return false;
        }
        var lineage = snapshots.lineage();
        return lineage.supersedes(after, before)
                || (lineage.snapshots().restored().isPresent()
                        && lineage.current().equals(Optional.of(after)));
    }
}
