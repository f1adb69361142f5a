package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.PlannedDeletion;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.SnapshotFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/// The folder with a [KeyFile] and a [KeyJournal] for each recent plan of one cluster. Only the bot's user may read it.
public record KeyFolder(Path path) {

    private static final String FILE_SUFFIX = ".keys";

    /// So long a file may wait for its plan to be recorded.
    private static final Duration UNUSED_LIFETIME = Duration.ofMinutes(5);

    /// A journal has no key and no value. It stays as long as the change log, whose entries it explains. One
    /// with deletions stays for good, because it explains why later snapshots have fewer keys.
    public static final Duration JOURNAL_LIFETIME = Duration.ofDays(7);

    public static KeyFolder of(SnapshotFolder snapshots) {
        return new KeyFolder(snapshots.path().resolve("keys"));
    }

    public static Path journalOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".journal");
    }

    private static Path undoJournalOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".undo");
    }

    /// Returns the revisions that the run of this file has written, also in an abort.
    public static List<Long> listWrittenRevisions(Path file) throws IOException {
        return listWritten(file).stream().map(KeyJournal.Written::revision).toList();
    }

    /// Returns the transactions in which the run of this file has deleted keys, also in an abort.
    public static List<PlannedDeletion> listDeletions(Path file, ClusterId cluster) throws IOException {
        var deletions = new ArrayList<PlannedDeletion>();
        for (var journal : List.of(journalOf(file), undoJournalOf(file))) {
            var deleting = KeyJournal.listWritten(journal).stream()
                    .filter(one -> one.deleted() > 0)
                    .toList();
            deleting.forEach(one -> deletions.add(new PlannedDeletion(
                    cluster,
                    one.revision(),
                    one.deleted(),
                    one.created(),
                    deleting.getLast().revision())));
        }
        return deletions;
    }

    private static List<KeyJournal.Written> listWritten(Path file) throws IOException {
        var written = new ArrayList<>(KeyJournal.listWritten(journalOf(file)));
        written.addAll(KeyJournal.listWritten(undoJournalOf(file)));
        return written;
    }

    static Path createUndoJournal(Path file) throws IOException {
        var journal = undoJournalOf(file);
        if (!Files.exists(journal)) {
            PrivateFiles.create(journal);
            new KeyFolder(Objects.requireNonNull(file.getParent())).sync();
        }
        return journal;
    }

    /// Returns a new, empty file, which has an empty journal. A journal that is missing later was therefore lost.
    public Path createFiles() throws IOException {
        PrivateFiles.createFolder(path);
        // Only its owner can read a temporary file.
        var file = Files.createTempFile(path, "", FILE_SUFFIX);
        PrivateFiles.create(journalOf(file));
        return file;
    }

    public void sync() throws IOException {
        PrivateFiles.sync(path);
        PrivateFiles.sync(path.resolve(".."));
    }

    public static void delete(Path file) throws IOException {
        Files.deleteIfExists(undoJournalOf(file));
        Files.deleteIfExists(journalOf(file));
        Files.deleteIfExists(file);
    }

    /// Deletes the files that no open plan names, because they hold values that people have deleted. One whose run
    /// has written stays for a day, so that the run can be undone.
    public void deleteUnused(Supplier<Set<String>> pathsInUse, Instant now) throws IOException {
        if (!Files.isDirectory(path)) {
            return;
        }
        try (var files =
                Files.newDirectoryStream(path, "*{" + FILE_SUFFIX + "," + KeptKeys.FILE_SUFFIX + ",.journal}")) {
            for (var found : files) {
                var file = Path.of(found.toString().replaceFirst("\\.journal$", ""));
                var hasRun = journalOf(file).toFile().length() > 0;
                var modified = (hasRun ? journalOf(file) : found).toFile().lastModified();
                var age = Duration.between(Instant.ofEpochMilli(modified), now);
                var lifetime =
                        hasRun || file.toString().endsWith(KeptKeys.FILE_SUFFIX) ? KeptKeys.LIFETIME : UNUSED_LIFETIME;
                if (age.compareTo(lifetime) <= 0 || pathsInUse.get().contains(file.toString())) {
                    continue;
                }
                if (hasRun
                        && (age.compareTo(JOURNAL_LIFETIME) <= 0
                                || listWritten(file).stream().anyMatch(one -> one.deleted() > 0))) {
                    Files.deleteIfExists(file);
                } else {
                    delete(file);
                }
            }
        }
    }
}
