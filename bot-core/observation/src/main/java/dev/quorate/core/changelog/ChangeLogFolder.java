package dev.quorate.core.changelog;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.OffSiteStorage;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// A folder with files of a change log, which only the bot's user may read. A file grows under the suffix `.open`.
/// Sealing it, also after a crash, cuts it off after its last whole revision, and gives it its name.
///
/// A merged file has its name, and is on the disk, before its parts are deleted. After a crash in between both are
/// there, and [ChangeLogListing] leaves the parts out.
///
/// The recorder and restores share one instance, so that only one of them mends a file, and its index stays right.
public final class ChangeLogFolder {
    private static final String OPEN_SUFFIX = ".open";
    private static final String MERGE_PREFIX = "merge-";
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path path;
    private volatile Optional<ChangeLogListing> index = Optional.empty();

    public ChangeLogFolder(Path path) {
        this.path = path;
    }

    public Path path() {
        return path;
    }

    /// Returns the size of each sealed file.
    public synchronized NavigableMap<ChangeLogFile, Long> list() throws IOException {
        var files = new TreeMap<ChangeLogFile, Long>(ChangeLogFile.OLDEST_FIRST);
        var folder = path.toFile();
        for (var name : listNames()) {
            ChangeLogFile.parse(name).ifPresent(file -> files.put(file, new File(folder, name).length()));
        }
        return files;
    }

    /// What the folder has, as far as this instance knows. Empty before the first `reindex`. Never waits.
    public Optional<ChangeLogListing> index() {
        return index;
    }

    /// Makes the index anew. Returns the files as they are stored, without summaries.
    public synchronized ChangeLogListing reindex(long fileBytes) throws IOException {
        var stored = ChangeLogListing.of(list());
        index = Optional.of(stored.summarize(fileBytes));
        return stored;
    }

    /// The first file creates the folder.
    private List<String> listNames() throws IOException {
        var names = path.toFile().list();
        if (names == null && !Files.notExists(path)) {
            throw new IOException("I cannot list " + path);
        }
        return names == null ? List.of() : List.of(names);
    }

    private List<Path> listPaths(Predicate<String> named) throws IOException {
        return listNames().stream().filter(named).map(path::resolve).toList();
    }

    public Path pathOf(ChangeLogFile file) {
        return path.resolve(file.name());
    }

    public boolean has(ChangeLogFile file) {
        return Files.exists(pathOf(file));
    }

    private Path openPathOf(ChangeLogFile file) {
        return path.resolve(file.name() + OPEN_SUFFIX);
    }

    public synchronized void delete(List<ChangeLogFile> files) throws IOException {
        if (!files.isEmpty()) {
            deletePaths(files.stream().map(this::pathOf).toList());
            index = index.map(known -> known.without(files));
        }
    }

    public void deleteAll() throws IOException {
        deletePaths(listPaths(_ -> true));
    }

    private static void deletePaths(List<Path> paths) throws IOException {
        for (var one : paths) {
            Files.deleteIfExists(one);
        }
    }

    /// Replaces the parts by one file, which the index has after the next `reindex`. If a part is damaged, that one
    /// is mended and nothing is merged.
    public void merge(ChangeLogMerge merge, Cancellation cancel) throws IOException {
        var parts = merge.parts().stream().map(this::pathOf).toList();
        var merged = Files.createTempFile(path, MERGE_PREFIX, ".part");
        try {
            copyRecords(parts, merged, cancel);
            var whole = readWholePart(merged, startOf(merge.result()));
            if (whole.file().last() != merge.result().last()) {
                throw new IOException("the file with revision " + (whole.file().last() + 1) + " is damaged");
            }
            store(merged, new WholePart(merge.result(), whole.bytes()));
        } catch (IOException e) {
            Files.deleteIfExists(merged);
            for (var part : merge.parts()) {
                cancel.throwIfCanceled();
                var _ = verify(part);
            }
            throw e;
        }
        // A listing that ran meanwhile could miss both the merged file and its parts, and so show a gap.
        synchronized (this) {
            deletePaths(parts);
        }
    }

    /// Copies record by record, so that a torn end of one file cannot hide the files after it.
    private static void copyRecords(List<Path> from, Path to, Cancellation cancel) throws IOException {
        try (var reader = new ChangeLogReader(from, 0, cancel);
                var out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(to.toFile())))) {
            out.writeInt(ChangeRecordCodec.MAGIC);
            for (var next = reader.next(); next.isPresent(); next = reader.next()) {
                out.write(ChangeRecordCodec.encode(next.get()));
            }
        }
    }

    /// Deletes what a crash has left of a merge. The parts go only if their merged file is still whole.
    /// Returns the other files.
    public ChangeLogListing deleteMergeLeftovers() throws IOException {
        deletePaths(listPaths(name -> name.startsWith(MERGE_PREFIX)));
        var all = list();
        var stored = ChangeLogListing.of(all);
        var covered = all.keySet().stream()
                .filter(file -> !stored.sizes().containsKey(file))
                .toList();
        for (var file : stored.sizes().keySet()) {
            var parts = covered.stream().filter(file::covers).toList();
            if (!parts.isEmpty() && verify(file)) {
                syncFolder();
                delete(parts);
            }
        }
        return stored;
    }

    /// Creates an empty file that continues the log at this marker. Unlike a channel, an interrupt does not close it.
    FileOutputStream create(ChangeLogFile marker) throws IOException {
        PrivateFiles.createFolder(path);
        var open = openPathOf(marker);
        Files.deleteIfExists(open);
        PrivateFiles.create(open);
        syncFolder();
        return new FileOutputStream(open.toFile());
    }

    synchronized void writeMarker(ChangeLogFile marker) throws IOException {
        if (!Files.exists(pathOf(marker))) {
            create(marker).close();
            seal(marker);
        }
    }

    /// Keeps as much of a copy as can be read. Returns whether that is all of it.
    public boolean receive(ChangeLogFile file, InputStream bytes, Cancellation cancel) throws IOException {
        PrivateFiles.createFolder(path);
        // Only its owner can read a temporary file. Another request may be fetching the same copy.
        var part = Files.createTempFile(path, "fetch-", ".part");
        try (var out = Files.newOutputStream(part)) {
            var buffer = new byte[BUFFER_BYTES];
            for (var count = bytes.read(buffer); count >= 0; count = bytes.read(buffer)) {
                cancel.throwIfCanceled();
                out.write(buffer, 0, count);
            }
        } catch (OffSiteStorage.DamagedCopy _) {
            // What came before the damage is authentic.
        }
        Files.move(part, pathOf(file), StandardCopyOption.ATOMIC_MOVE);
        return verify(file);
    }

    /// Seals what a crash has left.
    synchronized void sealLeftovers() throws IOException {
        for (var one : listPaths(name -> name.endsWith(OPEN_SUFFIX))) {
            var name = one.getFileName().toString();
            var marker = ChangeLogFile.parse(name.substring(0, name.length() - OPEN_SUFFIX.length()));
            if (marker.isPresent()) {
                seal(marker.get());
            }
        }
    }

    void seal(ChangeLogFile marker) throws IOException {
        keepWholePart(openPathOf(marker), readWholePart(openPathOf(marker), marker));
    }

    /// Returns whether a sealed file has all that its name says. If not, it is renamed for what it has, and a marker
    /// at its former end shows that something is missing. Another thread may have done so since the listing.
    public boolean verify(ChangeLogFile file) throws IOException {
        WholePart part;
        try {
            part = readWholePart(pathOf(file), startOf(file));
        } catch (FileNotFoundException e) {
            if (has(file)) {
                throw e;
            }
            return false;
        }
        if (part.file().last() == file.last()) {
            return true;
        }
        mend(file, part);
        return false;
    }

    private static ChangeLogFile startOf(ChangeLogFile file) {
        return ChangeLogFile.marker(file.timeline(), file.first() - 1, file.from());
    }

    /// The marker comes first, so that a crash between the two cannot hide the loss.
    private synchronized void mend(ChangeLogFile file, WholePart part) throws IOException {
        if (has(file)) {
            writeMarker(ChangeLogFile.marker(file.timeline(), file.last(), file.to()));
            index = index.map(known -> known.without(List.of(file)));
            keepWholePart(pathOf(file), part);
        }
    }

    private record WholePart(ChangeLogFile file, long bytes) {}

    private static WholePart readWholePart(Path file, ChangeLogFile marker) throws IOException {
        var whole = new WholePart(marker, 0);
        long bytes = Integer.BYTES;
        var isAmidRevision = false;
        try (var in = openRecords(file)) {
            for (var next = ChangeRecordCodec.read(in); next.isPresent(); next = ChangeRecordCodec.read(in)) {
                bytes += ChangeRecordCodec.sizeOf(next.get());
                var reached = whole.file();
                if (next.get() instanceof ChangeRecord.Received(var change, var at, _)) {
                    if (change.revision() != reached.last() + 1) {
                        break;
                    }
                    isAmidRevision = !change.endsRevision();
                    reached = reached.plus(change.revision(), at);
                }
                whole = isAmidRevision ? whole : new WholePart(reached, bytes);
            }
        }
        return whole;
    }

    private void keepWholePart(Path from, WholePart part) throws IOException {
        try {
            store(from, part);
        } finally {
            addToIndex(part);
        }
    }

    /// A file has its name also if the sync of the folder has failed.
    private synchronized void addToIndex(WholePart part) {
        if (has(part.file())) {
            index = index.map(known -> known.withFile(part.file(), part.bytes()));
        }
    }

    private void store(Path from, WholePart part) throws IOException {
        try (var file = new RandomAccessFile(from.toFile(), "rw")) {
            file.setLength(part.bytes());
            file.getFD().sync();
        }
        Files.move(from, pathOf(part.file()), StandardCopyOption.ATOMIC_MOVE);
        syncFolder();
    }

    /// A file of another format has no records.
    static InputStream openRecords(Path file) throws IOException {
        var in = new BufferedInputStream(
                new FileInputStream(file.toFile()), Math.clamp(file.toFile().length(), 1, BUFFER_BYTES));
        var magic = ByteBuffer.wrap(in.readNBytes(Integer.BYTES));
        if (magic.limit() == Integer.BYTES && magic.getInt() == ChangeRecordCodec.MAGIC) {
            return in;
        }
        in.close();
        return InputStream.nullInputStream();
    }

    /// The last file is sealed at shutdown, when the thread is interrupted already.
    private void syncFolder() throws IOException {
        UninterruptibleWrite.run(() -> PrivateFiles.sync(path));
    }
}
