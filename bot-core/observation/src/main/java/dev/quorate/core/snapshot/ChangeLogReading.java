package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeLogListing;
import dev.quorate.core.changelog.ChangeLogReader;
import dev.quorate.core.changelog.ChangeRecord;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.text.Utc;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// One use of the log's files, which nothing deletes or merges meanwhile. It fetches those that are only off-site,
/// and verifies each before it is read. A file that fails is left out, which makes the catalog shorter and adds a
/// warning.
final class ChangeLogReading implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 20;

    /// A lease's time to live is logged a moment after its first key, so a few later files are read for it.
    private static final int FILES_AFTER_END = 3;

    private final ChangeLogIndex index;
    private final SnapshotPorts.ChangeLogPorts ports;
    private final OffSiteCaller calls;
    private final Cancellation cancel;
    private final Optional<ChangeLogFile> end;
    private final Map<ChangeLogFile, Path> verified = new HashMap<>();
    private final Set<ChangeLogFile> unavailable = new HashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final List<ChangeLogReader> readers = new ArrayList<>();

    /// Every off-site copy, once the index has not been enough.
    private Optional<ChangeLogListing> allCopies = Optional.empty();

    interface Attempt<T> {
        T run(ChangeLogCatalog catalog) throws IOException;
    }

    /// The catalog has changed, because a file was not usable.
    static final class FileUnusable extends IOException {
        private static final long serialVersionUID = 1;

        FileUnusable() {
            super("too many files of the change log are damaged");
        }
    }

    ChangeLogReading(ChangeLogIndex index, OffSiteCaller calls, Cancellation cancel) {
        this.index = index;
        this.calls = calls;
        this.cancel = cancel;
        ports = index.ports();
        end = index.recorder().progress().unsealed();
        index.recorder().seal();
        index.filesLock().readLock().lock();
    }

    void addProblem(String why) {
        problems.add(why);
    }

    /// What went wrong with files, as clauses.
    List<String> problems() {
        return List.copyOf(problems);
    }

    /// Repeats the work with the files that are left, until all that it needs are usable.
    <T> T run(Attempt<T> work) throws IOException {
        for (var attempt = 1; ; attempt++) {
            try {
                return work.run(readCatalog());
            } catch (FileUnusable e) {
                index.forgetListing();
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                if (!unavailable.isEmpty()
                        && allCopies.isEmpty()
                        && ports.offSiteStorage().isPresent()) {
                    listAllCopies();
                }
            }
        }
    }

    /// The changes of a copy that is not there, or is damaged, may be in its parts or in a merged file.
    private void listAllCopies() throws Cancellation.Preempted {
        try {
            var listed = index.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel);
            allCopies = Optional.of(new ChangeLogListing(listed, Set.of()));
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            problems.add("I cannot list its off-site copies: " + IoErrorText.describe(e));
            allCopies = Optional.of(index.offSite());
        }
    }

    private ChangeLogListing copies() {
        return allCopies.orElseGet(index::offSite);
    }

    private ChangeLogCatalog readCatalog() throws IOException {
        var files = index.reindex()
                .fillFrom(ChangeLogListing.of(ports.fetched().list()))
                .fillFrom(copies().without(unavailable));
        // It has no changes to read, and only tells how long the cluster has stayed at the last revision.
        var idle = end.map(file -> ChangeLogFile.marker(file.timeline(), file.last(), file.to()))
                .filter(marker -> files.sizes().keySet().stream()
                        .anyMatch(file -> file.timeline().equals(marker.timeline()) && file.last() == marker.last()));
        return index.toCatalog(
                files, idle, index.snapshots().catalogWithoutRecord().all());
    }

    /// Opens these files. Changes before `firstRevision` are skipped.
    ChangeLogReader open(List<ChangeLogFile> files, long firstRevision) throws IOException {
        var paths = new ArrayList<Path>();
        for (var file : files) {
            cancel.throwIfCanceled();
            ReadDeadline.check();
            load(file).ifPresent(paths::add);
        }
        readers.add(new ChangeLogReader(paths, firstRevision, cancel));
        return readers.getLast();
    }

    /// Empty for a marker that is nowhere stored.
    private Optional<Path> load(ChangeLogFile file) throws IOException {
        if (!verified.containsKey(file)) {
            var folder = Stream.of(ports.folder(), ports.fetched())
                    .filter(one -> one.has(file))
                    .findFirst();
            if (folder.isEmpty() && !copies().sizes().containsKey(file) && !file.hasChanges()) {
                return Optional.empty();
            }
            if (folder.isEmpty() && copies().summaries().contains(file)) {
                unavailable.add(file);
                throw new FileUnusable();
            }
            if (!(folder.isPresent() ? folder.get().verify(file) : fetch(file))) {
                problems.add("the file with the changes of " + Utc.day(file.from()) + " is damaged");
                unavailable.addAll(folder.isEmpty() ? Set.of(file) : Set.of());
                throw new FileUnusable();
            }
            verified.put(file, folder.orElse(ports.fetched()).pathOf(file));
        }
        return Optional.ofNullable(verified.get(file));
    }

    private boolean fetch(ChangeLogFile file) throws IOException {
        try {
            var storage = ports.offSiteStorage().orElseThrow(() -> new NoSuchFileException(file.name()));
            index.snapshots().ports().requireSpace(copies().sizes().getOrDefault(file, 0L));
            return calls.call(OffSiteCaller.CALL_TIMEOUT, cancel, watched -> {
                try (var bytes = storage.open(file.name(), watched)) {
                    return ports.fetched().receive(file, bytes, watched);
                }
            });
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            problems.add("I cannot fetch the changes of " + Utc.day(file.from()) + ": " + IoErrorText.describe(e));
            unavailable.add(file);
            throw new FileUnusable();
        }
    }

    Optional<ChangeRecord.Received> readFirstChange(ChangeLogCatalog.Stretch stretch, long revision)
            throws IOException {
        return open(stretch.listFiles(revision, revision), revision)
                .nextChange()
                .filter(first -> first.change().revision() == revision);
    }

    /// Returns whether the log continues this database: whether it has the same last change, if it has that revision.
    boolean continues(ChangeLogCatalog.Stretch stretch, DatabaseEditor.Ending ending) throws IOException {
        var last = ending.last().filter(one -> one.revision() > stretch.start().revision());
        if (last.isEmpty()) {
            return true;
        }
        var revision = last.get().revision();
        var changes = open(stretch.listFiles(revision, revision), revision);
        for (var next = changes.nextChange(); next.isPresent(); next = changes.nextChange()) {
            var change = next.get().change();
            if (change.revision() == revision
                    && change.stored().equals(last.get().stored())) {
                return true;
            }
        }
        return false;
    }

    /// Returns the changes after the revision `base`, up to the revision `last`.
    ChangeReplayer.ChangeSupply supply(ChangeLogCatalog.Stretch stretch, long base, long last) throws IOException {
        var files = stretch.listFiles(base + 1, last);
        var later = stretch.listFiles(last, Long.MAX_VALUE).stream().limit(1L + FILES_AFTER_END);
        var leases = open(
                Stream.concat(stretch.listFiles(base, last).stream(), later)
                        .distinct()
                        .toList(),
                Long.MAX_VALUE);
        var bytes = files.stream()
                .map(verified::get)
                .filter(Objects::nonNull)
                .mapToLong(path -> path.toFile().length())
                .sum();
        return new Supply(this, files, base + 1, leases, last, bytes);
    }

    private record Supply(
            ChangeLogReading reading,
            List<ChangeLogFile> files,
            long first,
            ChangeLogReader leases,
            long last,
            long bytes)
            implements ChangeReplayer.ChangeSupply {

        @Override
        public void forEach(ChangeReplayer.ChangeVisitor visitor) throws IOException {
            var changes = reading.open(files, first);
            while (changes.nextRevision() <= last) {
                visitor.visit(changes.nextChange()
                        .orElseThrow(
                                () -> new IOException("the change log ends before revision " + changes.nextRevision()))
                        .change());
            }
        }

        @Override
        public Map<Long, Long> readLeaseTtls(Set<Long> wanted) throws IOException {
            var ttls = new HashMap<Long, Long>();
            for (var next = leases.next(); next.isPresent(); next = leases.next()) {
                if (next.get() instanceof ChangeRecord.LeaseTtl(var lease, var seconds) && wanted.contains(lease)) {
                    ttls.put(lease, seconds);
                }
            }
            return ttls;
        }
    }

    @Override
    public void close() throws IOException {
        index.filesLock().readLock().unlock();
        for (var reader : readers) {
            reader.close();
        }
    }
}
