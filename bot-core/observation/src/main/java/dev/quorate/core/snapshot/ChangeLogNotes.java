package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.port.SnapshotFolder;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the bot has learned of a change log, beyond its files. It is kept in a state file, one fact in each line. A
/// line that cannot be read is dropped.
final class ChangeLogNotes {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLogNotes.class);
    private static final int MAX_DELETIONS = 16;

    private final SnapshotFolder folder;
    private final List<ChangeLogCatalog.Mismatch> mismatches = new ArrayList<>();
    private List<ChangeLogState.Deletion> deletions = new ArrayList<>();
    private String lastTested = "";
    private Optional<Instant> lastProven = Optional.empty();

    ChangeLogNotes(SnapshotFolder folder) {
        this.folder = folder;
        for (var line : folder.readStateFile(SnapshotFolder.StateFile.CHANGE_LOG)) {
            try {
                read(line.split(" ", -1));
            } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException _) {
                LOG.warn("a note on the change log in {} cannot be read", folder.path());
            }
        }
    }

    private void read(String[] words) {
        switch (words[0]) {
            case "tested" -> lastTested = words[1];
            case "proven" -> lastProven = Optional.of(Instant.parse(words[1]));
            case "mismatch" ->
                mismatches.add(new ChangeLogCatalog.Mismatch(
                        Long.parseLong(words[1]),
                        new ChangeLogState.Position(Long.parseLong(words[2]), Instant.parse(words[3])),
                        Long.parseLong(words[4]),
                        Instant.parse(words[5])));
            case "deletion" ->
                deletions.add(new ChangeLogState.Deletion(
                        ClusterId.parse(words[1]).orElseThrow(IllegalArgumentException::new),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        Long.parseLong(words[4]),
                        Instant.parse(words[5]),
                        0));
            default -> throw new IllegalArgumentException();
        }
    }

    private void save() throws IOException {
        var lines = new TreeSet<>(Set.of("tested " + lastTested));
        lastProven.ifPresent(at -> lines.add("proven " + at));
        mismatches.forEach(one -> lines.add("mismatch " + one.timeline() + " "
                + one.from().revision() + " " + one.from().at() + " " + one.to() + " " + one.noticed()));
        deletions.forEach(one -> lines.add("deletion " + one.cluster().hex() + " " + one.before() + " " + one.last()
                + " " + one.keys() + " " + one.at()));
        folder.writeStateFile(SnapshotFolder.StateFile.CHANGE_LOG, lines);
    }

    /// The snapshot that the last replay test went up to, whatever came of it.
    synchronized String lastTested() {
        return lastTested;
    }

    synchronized void noteTested(String fileName) throws IOException {
        lastTested = fileName;
        save();
    }

    synchronized Optional<Instant> lastProven() {
        return lastProven;
    }

    synchronized void noteProven(Instant at) throws IOException {
        lastProven = Optional.of(at);
        save();
    }

    synchronized List<ChangeLogCatalog.Mismatch> mismatches() {
        return List.copyOf(mismatches);
    }

    synchronized void noteMismatch(ChangeLogCatalog.Mismatch mismatch) throws IOException {
        mismatches.add(mismatch);
        save();
    }

    /// Adds what the recorder has found, which may have grown since, and keeps the largest that are not too old.
    /// Returns them, the oldest first.
    synchronized List<ChangeLogState.Deletion> mergeDeletions(
            List<ChangeLogState.Deletion> found, Instant retentionTime) {
        var starts = new HashSet<String>();
        var merged = Stream.concat(found.stream(), deletions.stream())
                .filter(one -> starts.add(one.before() + " " + one.at()))
                .filter(one -> one.at().isAfter(retentionTime.minus(ChangeLogCatalog.MAX_AGE)))
                .sorted(Comparator.comparingLong(ChangeLogState.Deletion::keys)
                        .thenComparing(ChangeLogState.Deletion::at)
                        .reversed())
                .limit(MAX_DELETIONS)
                .sorted(Comparator.comparing(ChangeLogState.Deletion::at))
                .toList();
        if (!merged.equals(deletions)) {
            deletions = merged;
            try {
                save();
            } catch (IOException e) {
                LOG.warn("a restart will forget a deletion of keys in {}", folder.path(), e);
            }
        }
        return merged;
    }
}
