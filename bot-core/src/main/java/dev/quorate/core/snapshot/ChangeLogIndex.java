package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeRecorder;
import dev.quorate.core.changelog.LogTimeline;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ChangeLogState;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SnapshotCatalog;
import dev.quorate.core.cluster.SnapshotScheduleState;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/// Gathers what the catalog of one cluster's change log is made from. Recording, copying and restores share it, each
/// on its own thread, and no lock is held while the off-site storage is called.
final class ChangeLogIndex {
    private static final long MAX_FILE_BYTES = 16L << 20;
    private static final int FILES_PER_SECOND = 5000;

    /// The folders are listed again after this time, even if the bot has changed nothing in them.
    private static final Duration LISTING_LIFETIME = Duration.ofSeconds(15);

    private final SnapshotIndex snapshots;
    private final SnapshotPorts.ChangeLogPorts ports;
    private final ChangeLogSettings settings;
    private final ChangeLogNotes notes;
    private final ChangeRecorder recorder;
    private final Map<ChangeLogState.Fault, String> faults = new ConcurrentHashMap<>();
    private final NavigableMap<ChangeLogFile, Long> offSite = new ConcurrentSkipListMap<>(ChangeLogFile.OLDEST_FIRST);

    /// Nothing is deleted while somebody reads.
    private final ReadWriteLock filesLock = new ReentrantReadWriteLock();

    private Optional<Listing> listing = Optional.empty();

    /// Between its two counts, only the deletions that were located there count.
    private Optional<DeletionLocator.Located> located = Optional.empty();

    /// Where the log of an earlier bot ends, if the cluster has left that history.
    private volatile Optional<ChangeLogState.Interruption> inheritedBreak = Optional.empty();

    /// It holds for as long as `version` stays the same.
    private record Listing(
            List<?> version, Duration at, NavigableMap<ChangeLogFile, Long> files, SnapshotCatalog catalog) {}

    ChangeLogIndex(SnapshotIndex snapshots, ChangeLogSettings settings) {
        this.snapshots = snapshots;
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

    ReadWriteLock filesLock() {
        return filesLock;
    }

    /// The copies that the off-site storage is known to have, with their sizes.
    NavigableMap<ChangeLogFile, Long> offSite() {
        return offSite;
    }

    private long fileBytes() {
        return Math.min(MAX_FILE_BYTES, settings.maxBytes() / 16);
    }

    /// Retention leaves room for the files that are written until it looks again.
    long retainedBytes() {
        return settings.maxBytes() - 4 * fileBytes();
    }

    private void requireSpace() throws IOException {
        snapshots.ports().requireSpace(fileBytes());
        var used = ports.folder().list().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        if (used + fileBytes() > settings.maxBytes()) {
            throw new IOException("the log has reached its `max-size` of " + Amounts.bytes(settings.maxBytes()));
        }
    }

    /// Each look goes through the names of all files, so a long log gets fewer: every five seconds after a week.
    synchronized Duration pollInterval() {
        return Duration.ofSeconds(1 + listing.map(last -> last.files().size()).orElse(0) / FILES_PER_SECOND);
    }

    void setFault(ChangeLogState.Fault fault, Optional<String> why) {
        why.ifPresentOrElse(clause -> faults.put(fault, clause), () -> faults.remove(fault));
    }

    void listOffSite(OffSiteCaller calls, Duration within, Cancellation cancel) throws IOException {
        var storage = ports.offSiteStorage().orElseThrow();
        var known = Set.copyOf(offSite.keySet());
        var listed = new HashMap<ChangeLogFile, Long>();
        calls.call(within, cancel, storage::list)
                .forEach((name, bytes) -> ChangeLogFile.parse(name).ifPresent(file -> listed.put(file, bytes)));
        offSite.putAll(listed);
        known.stream().filter(file -> !listed.containsKey(file)).forEach(offSite::remove);
    }

    /// Returns the sealed files on the bot's disk. They include all that come before `unsealed`.
    synchronized NavigableMap<ChangeLogFile, Long> listFiles(Optional<ChangeLogFile> unsealed) throws IOException {
        return readListing(unsealed).files();
    }

    private Listing readListing(Optional<ChangeLogFile> unsealed) throws IOException {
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
            listing = Optional.of(new Listing(version, now, ports.folder().list(), snapshots.catalogWithoutRecord()));
        }
        return listing.orElseThrow();
    }

    /// What the off-site storage has can neither keep a file here nor make it go.
    synchronized List<ChangeLogFile> findExpiredOnDisk(Optional<ChangeLogFile> unsealed) throws IOException {
        var listed = readListing(unsealed);
        return toCatalog(
                        listed.files(),
                        unsealed,
                        listed.catalog().all().stream()
                                .filter(listed.catalog()::isOnDisk)
                                .toList())
                .findExpired(retainedBytes(), snapshots.clock().now());
    }

    synchronized void forgetListing() {
        listing = Optional.empty();
    }

    /// Returns the catalog of these files, and of the log's unsealed end.
    ChangeLogCatalog toCatalog(Map<ChangeLogFile, Long> files, Optional<ChangeLogFile> unsealed, List<Snapshot> bases) {
        var all = new TreeMap<ChangeLogFile, Long>(ChangeLogFile.OLDEST_FIRST);
        all.putAll(files);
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
        var listed = readListing(progress.unsealed());
        var files = new TreeMap<>(offSite);
        files.putAll(listed.files());
        var catalog = toCatalog(files, progress.unsealed(), listed.catalog().all());
        var growing = progress.unsealed()
                .filter(_ -> progress.failure().isEmpty() && !faults.containsKey(ChangeLogState.Fault.BEHIND));
        var spans = catalog.stretches().stream()
                .flatMap(stretch ->
                        stretch.toSpan(growing.filter(stretch.files()::contains).isPresent()).stream())
                .toList();
        var recorded =
                notes.mergeDeletions(progress.deletions(), snapshots.clock().now());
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
