package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.port.SnapshotFolder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory of one cluster's snapshots. `NAME` appears only once it is complete, verified and on disk, and after
/// its `NAME.properties`. `NAME.part` is being written, or was left by a crash.
public final class SnapshotDirectory implements SnapshotFolder {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}");

    private static final int BUFFER_BYTES = 256 << 10;

    private final Path directory;
    private final SnapshotMetadataCache notes = new SnapshotMetadataCache();
    private final SnapshotAlarmCache alarms = new SnapshotAlarmCache();
    private final Map<String, FileTime> lastModifiedByName = new ConcurrentHashMap<>();

    public SnapshotDirectory(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    static boolean isValidName(String fileName) {
        return !fileName.endsWith(PrivateFiles.PARTIAL_SUFFIX)
                && !fileName.endsWith(SnapshotMetadataFile.FILE_SUFFIX)
                && NAME.matcher(fileName).matches();
    }

    boolean hasFile(String fileName) {
        return Files.exists(directory.resolve(fileName));
    }

    PartialSnapshot beginSnapshot(String fileName) throws IOException {
        create();
        return PartialSnapshot.open(directory.resolve(fileName), this, () -> hasEnoughSpace(space()));
    }

    public void create() throws IOException {
        PrivateFiles.createFolder(directory);
    }

    @Override
    public Path path() {
        return directory;
    }

    /// Returns the complete snapshots, newest first by the time in their metadata.
    @Override
    public List<Snapshot> snapshots() {
        try {
            return alarms.addAlarms(listWithMetadata().stream()
                    .filter(SnapshotDirectory::hasNotedSize)
                    .sorted(Comparator.comparing(Snapshot::at).reversed())
                    .toList());
        } catch (IOException e) {
            LOG.warn("cannot list the snapshots in {}", directory, e);
            return List.of();
        }
    }

    /// Lists all snapshots that have metadata, also those whose size has changed.
    List<Snapshot> listWithMetadata() throws IOException {
        return notes.read(listFiles(SnapshotDirectory::isValidName));
    }

    private static boolean hasNotedSize(Snapshot noted) {
        return noted.bytes() == new File(noted.path()).length();
    }

    private List<Path> listFiles(Predicate<String> named) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> named.test(file.getFileName().toString()))
                    .toList();
        }
    }

    @Override
    public void writeMetadata(Snapshot snapshot) throws IOException {
        SnapshotMetadataFile.rewrite(snapshot);
    }

    /// The large file goes first, so that a crash leaves only metadata, which `deleteLeftovers` finds.
    @Override
    public void delete(Snapshot snapshot) throws IOException {
        var file = directory.resolve(snapshot.fileName());
        Files.deleteIfExists(file);
        Files.deleteIfExists(SnapshotMetadataFile.pathFor(file));
    }

    @Override
    public void deleteLeftovers(String prefix) throws IOException {
        for (var file : listFiles(name -> name.startsWith(prefix) && isLeftOver(name))) {
            Files.deleteIfExists(file);
        }
    }

    private boolean isLeftOver(String name) {
        return name.endsWith(PrivateFiles.PARTIAL_SUFFIX)
                || (name.endsWith(SnapshotMetadataFile.FILE_SUFFIX)
                        && !hasFile(name.substring(0, name.length() - SnapshotMetadataFile.FILE_SUFFIX.length())));
    }

    @Override
    public boolean hasChanged(Snapshot snapshot) throws IOException {
        var file = Path.of(snapshot.path());
        var written = Files.getLastModifiedTime(file);
        if (written.compareTo(Files.getLastModifiedTime(SnapshotMetadataFile.pathFor(file))) <= 0) {
            return false;
        }
        // A file with a date in the future has changed once, and not until that date.
        return !written.equals(lastModifiedByName.put(snapshot.fileName(), written));
    }

    @Override
    public List<String> listResized() throws IOException {
        return listWithMetadata().stream()
                .filter(noted -> !hasNotedSize(noted))
                .map(Snapshot::fileName)
                .toList();
    }

    @Override
    public Optional<StoredChange> lastChange(Snapshot snapshot) {
        return SnapshotAlarmCache.readDatabaseEnd(Path.of(snapshot.path())).flatMap(DatabaseEnd::newest);
    }

    @Override
    public void receive(Snapshot described, InputStream bytes, Cancellation cancellation) throws IOException {
        var name = described.fileName();
        if (!isValidName(name)) {
            throw new IOException("that is not a valid snapshot name");
        }
        try (var part = beginSnapshot(name)) {
            var buffer = new byte[BUFFER_BYTES];
            for (var count = bytes.readNBytes(buffer, 0, buffer.length);
                    count > 0 && part.bytesWritten() <= described.bytes();
                    count = bytes.readNBytes(buffer, 0, buffer.length)) {
                cancellation.throwIfCanceled();
                part.write(buffer, 0, count);
            }
            if (part.bytesWritten() != described.bytes()
                    || !part.verifiedSha256().equals(Optional.of(described.sha256()))) {
                throw new OffSiteStorage.DamagedCopy("it does not match its checksum");
            }
            var path = directory.resolve(name).toString();
            var received = described.withPath(path).withAlarms(List.of()).withLogin(new SnapshotLogin.Unknown());
            part.commit(received, Optional.empty());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Cancellation.Preempted("I am shutting down");
        }
    }

    @Override
    public boolean importFile(String fileName, Instant now) throws IOException {
        // A colon, as in a time of day, can be typed in a command. So such a file is not called missing.
        if (!isValidName(fileName.replace(':', '-')) || !Files.isRegularFile(directory.resolve(fileName))) {
            return false;
        }
        var file = directory.resolve(fileName);
        if (!isValidName(fileName)) {
            throw new IOException("its name has a colon. Rename " + file + " to " + fileName.replace(':', '-'));
        }
        if (!Files.isReadable(file) || !Files.isWritable(directory)) {
            throw new IOException(
                    "the user " + System.getProperty("user.name") + " must own " + file + " and its folder");
        }
        var sum = SnapshotChecksum.ofFile(file)
                .orElseThrow(() -> new IOException(
                        "it does not end with its own checksum. It is compressed, encrypted or damaged, or `etcdctl"
                                + " snapshot save` did not make it"));
        var end = SnapshotAlarmCache.readDatabaseEnd(file)
                .orElseThrow(() -> new IOException("it is not an etcd database"));
        var written = Files.getLastModifiedTime(file).toInstant();
        var at = written.isAfter(now) ? now : written;
        var imported = Snapshot.of(at, file.toString(), Files.size(file), sum, end.revision());
        SnapshotMetadataFile.write(
                imported.withProvenance(Provenance.by(Provenance.Maker.OTHER_TOOL)), Optional.empty());
        return true;
    }

    @Override
    public Optional<String> findHandedOver() throws IOException {
        return listFiles(SnapshotDirectory::isValidName).stream()
                .filter(file -> Files.isRegularFile(file) && !Files.exists(SnapshotMetadataFile.pathFor(file)))
                .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                .map(file -> file.getFileName().toString());
    }

    @Override
    public Set<String> readStateFile(StateFile stateFile) {
        try {
            return Set.copyOf(Files.readAllLines(directory.resolve(stateFile.fileName())));
        } catch (IOException _) {
            return Set.of();
        }
    }

    @Override
    public void writeStateFile(StateFile stateFile, Set<String> lines) throws IOException {
        create();
        PrivateFiles.replace(
                directory.resolve(stateFile.fileName()),
                String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }

    /// Why a write failed, as far as one can tell afterwards.
    String explainWriteFailure() {
        try {
            var space = space();
            return hasEnoughSpace(space)
                    ? "I cannot write in " + directory
                    : "The disk is too full for a snapshot: " + space.describeFree()
                            + ", and that space is reserved for the audit record";
        } catch (IOException _) {
            return "I cannot use the directory " + directory;
        }
    }

    /// The record on the same disk has priority, because no run continues without it. A run starts only if enough
    /// space is free, and a snapshot may take half of that space.
    static boolean hasEnoughSpace(Disk.Space space) {
        return space.freeBytes() >= space.neededBytes() / 2;
    }

    @Override
    public Disk.Space space() throws IOException {
        create();
        var disk = directory.toFile();
        return new Disk.Space(directory.toString(), disk.getUsableSpace(), disk.getTotalSpace());
    }

    /// Where and when a snapshot was taken, and what the store's revision was just before.
    record Origin(Instant at, Url endpoint, long revision, ClusterId cluster) {}
}
