package dev.quorate.etcd;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.port.SnapshotFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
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
    private final SnapshotAlarms alarms = new SnapshotAlarms();
    private final Map<String, FileTime> seenWritten = new ConcurrentHashMap<>();

    public SnapshotDirectory(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    static boolean isName(String fileName) {
        return NAME.matcher(fileName).matches()
                && !fileName.endsWith(PartialSnapshot.ENDING)
                && !fileName.endsWith(SnapshotMetadata.ENDING);
    }

    boolean has(String fileName) {
        return Files.exists(directory.resolve(fileName));
    }

    PartialSnapshot begin(String fileName) throws IOException {
        create();
        return PartialSnapshot.open(directory.resolve(fileName), () -> isLeft(space()));
    }

    void create() throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    @Override
    public Path path() {
        return directory;
    }

    /// Returns the complete snapshots, newest first by the time in their metadata.
    @Override
    public List<Snapshot> snapshots() {
        try {
            return alarms.added(files(SnapshotDirectory::isName).stream()
                    .map(SnapshotMetadata::of)
                    .flatMap(Optional::stream)
                    .sorted(Comparator.comparing(Snapshot::at).reversed())
                    .toList());
        } catch (IOException e) {
            LOG.warn("cannot list the snapshots in {}", directory, e);
            return List.of();
        }
    }

    /// Lists all snapshots that have metadata, also those whose size has changed.
    List<Snapshot> noted() throws IOException {
        return files(SnapshotDirectory::isName).stream()
                .flatMap(file -> SnapshotMetadata.noted(file).stream())
                .toList();
    }

    private List<Path> files(Predicate<String> named) throws IOException {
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
        SnapshotMetadata.rewrite(snapshot);
    }

    /// The large file goes first, so that a crash leaves only metadata, which `deleteLeftovers` finds.
    @Override
    public void delete(Snapshot snapshot) throws IOException {
        var file = directory.resolve(snapshot.fileName());
        Files.deleteIfExists(file);
        Files.deleteIfExists(SnapshotMetadata.beside(file));
    }

    @Override
    public void deleteLeftovers(String prefix) throws IOException {
        for (var file : files(name -> name.startsWith(prefix) && isLeftOver(name))) {
            Files.deleteIfExists(file);
        }
    }

    private boolean isLeftOver(String name) {
        return name.endsWith(PartialSnapshot.ENDING)
                || (name.endsWith(SnapshotMetadata.ENDING)
                        && !has(name.substring(0, name.length() - SnapshotMetadata.ENDING.length())));
    }

    @Override
    public boolean hasChanged(Snapshot snapshot) throws IOException {
        var file = Path.of(snapshot.path());
        var written = Files.getLastModifiedTime(file);
        if (written.compareTo(Files.getLastModifiedTime(SnapshotMetadata.beside(file))) <= 0) {
            return false;
        }
        // A file with a date in the future has changed once, and not until that date.
        return !written.equals(seenWritten.put(snapshot.fileName(), written));
    }

    @Override
    public List<String> listResized() throws IOException {
        return noted().stream()
                .filter(noted -> noted.bytes() != Path.of(noted.path()).toFile().length())
                .map(Snapshot::fileName)
                .toList();
    }

    @Override
    public Optional<StoredChange> lastChange(Snapshot snapshot) {
        return SnapshotAlarms.end(Path.of(snapshot.path())).flatMap(DatabaseEnd::newest);
    }

    @Override
    public void receive(Snapshot described, InputStream bytes, Cancellation cancellation) throws IOException {
        var name = described.fileName();
        if (!isName(name)) {
            throw new IOException("that is no name for a snapshot");
        }
        try (var part = begin(name)) {
            var buffer = new byte[BUFFER_BYTES];
            for (var count = bytes.readNBytes(buffer, 0, buffer.length);
                    count > 0 && part.written() <= described.bytes();
                    count = bytes.readNBytes(buffer, 0, buffer.length)) {
                cancellation.throwIfCanceled();
                part.write(buffer, 0, count);
            }
            if (part.written() != described.bytes() || !part.sum().equals(Optional.of(described.sha256()))) {
                throw new OffSiteStorage.DamagedCopy("it does not match its checksum");
            }
            part.keep(
                    new Snapshot(
                                    described.at(),
                                    directory.resolve(name).toString(),
                                    described.bytes(),
                                    described.sha256(),
                                    described.revision())
                            .with(described.provenance()),
                    Optional.empty());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Cancellation.Preempted("I am shutting down");
        }
    }

    @Override
    public boolean importFile(String fileName, Instant now) throws IOException {
        // A colon, as in a time of day, can be typed in a command. So such a file is not called missing.
        if (!isName(fileName.replace(':', '-')) || !Files.isRegularFile(directory.resolve(fileName))) {
            return false;
        }
        var file = directory.resolve(fileName);
        if (!isName(fileName)) {
            throw new IOException("its name has a colon. Rename " + file + " to " + fileName.replace(':', '-'));
        }
        if (!Files.isReadable(file) || !Files.isWritable(directory)) {
            throw new IOException(
                    "the user " + System.getProperty("user.name") + " must own " + file + " and its folder");
        }
        var sum = Checksum.ofFile(file)
                .orElseThrow(() -> new IOException(
                        "it does not end with its own checksum. It is compressed, encrypted or damaged, or `etcdctl"
                                + " snapshot save` did not make it"));
        var end = SnapshotAlarms.end(file).orElseThrow(() -> new IOException("it holds no database of etcd"));
        var written = Files.getLastModifiedTime(file).toInstant();
        SnapshotMetadata.write(
                new Snapshot(
                                written.isAfter(now) ? now : written,
                                file.toString(),
                                Files.size(file),
                                sum,
                                end.revision())
                        .with(Provenance.by(Provenance.Maker.OTHER_TOOL)),
                Optional.empty());
        return true;
    }

    @Override
    public Set<String> readMemo(Memo memo) {
        try {
            return Set.copyOf(Files.readAllLines(directory.resolve(memo.fileName())));
        } catch (IOException _) {
            return Set.of();
        }
    }

    @Override
    public void writeMemo(Memo memo, Set<String> lines) throws IOException {
        create();
        SnapshotMetadata.replace(
                directory.resolve(memo.fileName()), String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }

    /// Why a write failed, as far as one can tell afterwards.
    String cannotWrite() {
        try {
            var space = space();
            return isLeft(space)
                    ? "I cannot write in " + directory
                    : "The disk is too full for a snapshot: " + space.describeFree() + ", and the record needs them";
        } catch (IOException _) {
            return "I cannot use the directory " + directory;
        }
    }

    /// The record on the same disk has priority, because no run continues without it. A run starts only if enough
    /// space is free, and a snapshot may take half of that space.
    static boolean isLeft(Disk.Space space) {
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
