package dev.quorate.core.snapshot;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState.Fault;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.OffSiteStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Gathers what one cluster's catalog is made from. Taking, copying and restores share it, each on its own thread,
/// and no lock is held while the off-site storage is called.
final class SnapshotIndex {
    private final SnapshotPorts ports;
    private final Clock clock;
    private final Supplier<Lineage> lineage;
    private final Map<Fault, String> faults = new ConcurrentHashMap<>();
    private final Map<String, Damage> damagedCopies = new ConcurrentHashMap<>();
    private final Set<String> uncountableHashes = ConcurrentHashMap.newKeySet();
    /// Those of another bot may have come after these files, but not after any later one.
    private final Set<String> filesAtStart;
    private final AtomicInteger notesWritten = new AtomicInteger();
    private volatile List<OffSiteStorage.ListedCopy> listed = List.of();
    private volatile Optional<SnapshotScheduleState.OffSiteListing> offSite = Optional.empty();

    private volatile ChangeLogState changeLog = ChangeLogState.OFF;

    /// Holds for one version of a copy.
    private record Damage(String version, Proof proof) {}

    SnapshotIndex(SnapshotPorts ports, Clock clock, Supplier<Lineage> lineage) {
        this.ports = ports;
        this.clock = clock;
        this.lineage = lineage;
        filesAtStart = ports.offSiteStorage().isPresent() ? fileNames() : Set.of();
    }

    private Set<String> fileNames() {
        return files().stream().map(Snapshot::fileName).collect(Collectors.toSet());
    }

    SnapshotPorts ports() {
        return ports;
    }

    /// The snapshots on the bot's disk, the latest date first.
    List<Snapshot> files() {
        return ports.folder().snapshots();
    }

    Clock clock() {
        return clock;
    }

    Lineage lineage() {
        return lineage.get();
    }

    SnapshotScheduleState scheduleState() {
        var folder = Optional.of(ports.folder().path().toAbsolutePath().toString());
        return new SnapshotScheduleState(
                offSite, new HashMap<>(faults), notesWritten.get(), changeLog, folder, Optional.empty());
    }

    void publish(ChangeLogState state) {
        changeLog = state;
    }

    /// All that is known without asking the cluster.
    ClusterState withoutObservation() {
        return filesAlone().withLineage(lineage()).withSchedule(scheduleState());
    }

    /// What the files on the bot's disk say by themselves.
    ClusterState filesAlone() {
        return ClusterState.of(ports.cluster(), clock.now(), List.of(), List.of(), files());
    }

    void setFault(Fault fault, Optional<String> why) {
        why.ifPresentOrElse(clause -> faults.put(fault, clause), () -> faults.remove(fault));
    }

    SnapshotCatalog catalog() {
        return SnapshotCatalog.of(withoutObservation());
    }

    /// For what must also work while the audit record cannot be read.
    SnapshotCatalog catalogWithoutRecord() {
        return new SnapshotCatalog(files(), offSite, ChangeLogState.OFF, Lineage.UNKNOWN, clock.now());
    }

    /// As it would be without the off-site storage.
    SnapshotCatalog diskCatalog() {
        return SnapshotCatalog.of(filesAlone());
    }

    /// As it would be without the bot's disk.
    SnapshotCatalog offSiteCatalog() {
        return new SnapshotCatalog(List.of(), offSite, ChangeLogState.OFF, lineage(), clock.now());
    }

    /// Changes the note as it is now, if the file is still there.
    synchronized void updateMetadata(Snapshot snapshot, UnaryOperator<Provenance> change) throws IOException {
        var now = ports.findSnapshot(snapshot.fileName());
        if (now.isPresent()) {
            ports.folder()
                    .writeMetadata(
                            now.get().withProvenance(change.apply(now.get().provenance())));
            notesWritten.incrementAndGet();
        }
    }

    synchronized void delete(Snapshot snapshot) throws IOException {
        ports.folder().delete(snapshot);
    }

    /// Counts the keys of the newest files that no restore test has counted.
    void countKeys(int mostFiles, Cancellation cancel) throws IOException {
        var waiting = files().stream()
                .filter(one ->
                        one.keyCount().isEmpty() && one.proof().isEmpty() && !uncountableHashes.contains(one.sha256()))
                .limit(mostFiles)
                .toList();
        for (var one : waiting) {
            countKeys(one, cancel);
        }
    }

    void countKeys(Snapshot file, Cancellation cancel) throws IOException {
        cancel.throwIfCanceled();
        var count = ports.tester().countKeys(file, cancel);
        if (count.isPresent()) {
            updateMetadata(file, noted -> noted.withKeyCount(count.get()));
        } else {
            uncountableHashes.add(file.sha256());
        }
    }

    List<OffSiteStorage.ListedCopy> listOffSite(OffSiteCaller calls, Duration within, Cancellation cancel)
            throws IOException {
        var storage = ports.storage();
        var own = fileNames();
        var found = calls.call(within, cancel, watched -> storage.list(own, watched));
        listed = found;
        renumber();
        publishListing();
        return found;
    }

    /// A bot that takes over does not wait for the off-site storage, so it numbers its first snapshots by its
    /// clock. If either bot's clock was wrong, this moves them behind the other's.
    synchronized void renumber() throws IOException {
        var files = files();
        var series = Provenance.Sequence.findSeries(files);
        Predicate<Snapshot> isOwn = one ->
                one.provenance().sequence().map(Provenance.Sequence::series).equals(series);
        var theirs = listed.stream()
                .map(OffSiteStorage.ListedCopy::snapshot)
                .filter(isOwn.negate())
                .max(Comparator.comparingLong(Snapshot::sequenceNumber));
        if (series.isEmpty() || theirs.isEmpty()) {
            return;
        }
        var lastCopied = listed.stream()
                .map(OffSiteStorage.ListedCopy::snapshot)
                .filter(isOwn)
                .mapToLong(Snapshot::sequenceNumber)
                .max()
                .orElse(0);
        var later = files.stream()
                .filter(isOwn)
                .filter(file -> file.sequenceNumber() > lastCopied)
                .sorted(Comparator.comparingLong(Snapshot::sequenceNumber))
                .dropWhile(file -> !isAfter(file, theirs.get()))
                .toList();
        var number = theirs.get().sequenceNumber();
        for (var file : later) {
            number = Math.max(number + 1, file.sequenceNumber());
            var sequence = new Provenance.Sequence(series.get(), number);
            if (number != file.sequenceNumber()) {
                updateMetadata(file, noted -> noted.withSequence(sequence));
            }
        }
    }

    /// For a snapshot that was just taken. Its number follows the files, and the last of those may have been lost.
    Provenance withNextSequence(Provenance noted) {
        var last = listed.stream()
                .mapToLong(copy -> copy.snapshot().sequenceNumber())
                .max()
                .orElse(0);
        return noted.sequence()
                .filter(own -> own.number() <= last)
                .map(own -> noted.withSequence(new Provenance.Sequence(own.series(), last + 1)))
                .orElse(noted);
    }

    private boolean isAfter(Snapshot file, Snapshot copy) {
        return !filesAtStart.contains(file.fileName())
                || file.at().isAfter(copy.at())
                || Copy.of(file, Lineage.UNKNOWN).isAheadOf(Copy.of(copy, Lineage.UNKNOWN));
    }

    void forgetListing() {
        offSite = Optional.empty();
    }

    void noteDamagedCopy(String fileName, String why) {
        listed.stream()
                .filter(copy -> copy.snapshot().fileName().equals(fileName))
                .forEach(copy -> damagedCopies.put(fileName, new Damage(copy.version(), toDamagedResult(why))));
        publishListing();
    }

    private synchronized void publishListing() {
        var copies = listed.stream().map(this::withKnownDamage).toList();
        offSite = Optional.of(
                new SnapshotScheduleState.OffSiteListing(ports.storage().name(), clock.now(), copies));
    }

    private Snapshot withKnownDamage(OffSiteStorage.ListedCopy copy) {
        var noted = copy.snapshot();
        return Optional.ofNullable(damagedCopies.get(noted.fileName()))
                .filter(damage -> damage.version().equals(copy.version()))
                .map(Damage::proof)
                .or(() -> copy.storedBytes() < noted.bytes()
                        ? Optional.of(toDamagedResult("it is smaller than its metadata file says"))
                        : Optional.empty())
                .map(proof -> noted.withProvenance(noted.provenance().provenBy(proof)))
                .orElse(noted);
    }

    private Proof toDamagedResult(String why) {
        return Proof.of(Proof.Kind.DAMAGED, clock.now(), why);
    }

    /// A snapshot that cannot be read only makes some expired keys look deleted, so it counts as an empty one.
    LeasedKeys readLeasedKeys(Optional<Snapshot> snapshot) {
        try {
            return snapshot.isPresent()
                    ? LeasedKeys.in(
                            ports().folder().path().resolve(snapshot.get().fileName()))
                    : new LeasedKeys();
        } catch (IOException _) {
            return new LeasedKeys();
        }
    }
}
