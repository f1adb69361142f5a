package dev.quorate.core.changelog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Files that follow each other without a gap, and become one file of `bytes`. Planning asks no clock, so a wrong one
/// cannot start or stop a merge.
public record ChangeLogMerge(List<ChangeLogFile> parts, long bytes) {

    /// A file expires as a whole, and damage takes the rest of it.
    private static final Duration MAX_SPAN = Duration.ofHours(6);

    /// The newest merged file grows by so many at a time. A busy cluster makes them in an hour.
    private static final int MIN_NEW_PARTS = 120;

    /// The last files of a timeline stay as they are, because the recorder and the copier still need them.
    private static final int UNMERGED_FILES = 10;

    /// A file with one of the `snapshotRevisions` is only joined by later ones. So the log expires with its snapshots,
    /// and damage before a snapshot cannot reach the changes after it.
    public static List<ChangeLogMerge> plan(
            NavigableMap<ChangeLogFile, Long> sizes, long maxBytes, Set<Long> snapshotRevisions) {
        var merges = new ArrayList<ChangeLogMerge>();
        var snapshots = new TreeSet<>(snapshotRevisions);
        var timelines = sizes.keySet().stream().collect(Collectors.groupingBy(ChangeLogFile::timeline));
        for (var files : timelines.values()) {
            var parts = new ArrayList<ChangeLogFile>();
            var bytes = 0L;
            for (var file : withoutEnd(files)) {
                var size = sizes.getOrDefault(file, 0L);
                var snapshot = snapshots.ceiling(file.first());
                var hasSnapshot = snapshot != null && snapshot <= file.last();
                if (!parts.isEmpty() && (hasSnapshot || bytes + size > maxBytes || !continues(parts, file))) {
                    merges.add(of(parts, bytes));
                    parts.clear();
                    bytes = 0;
                }
                parts.add(file);
                bytes += size;
            }
            if (parts.size() >= MIN_NEW_PARTS) {
                merges.add(of(parts, bytes));
            }
        }
        merges.removeIf(merge -> merge.parts.size() < 2);
        return merges;
    }

    private static List<ChangeLogFile> withoutEnd(List<ChangeLogFile> files) {
        return files.reversed().stream()
                .dropWhile(file -> !file.hasChanges())
                .skip(UNMERGED_FILES)
                .toList()
                .reversed();
    }

    /// A name must give the times of its changes, so nothing is merged across a jump of the clock.
    private static boolean continues(List<ChangeLogFile> parts, ChangeLogFile file) {
        var previous = parts.getLast();
        return file.first() == previous.last() + 1
                && !previous.to().isBefore(previous.from())
                && !file.from().isBefore(previous.to())
                && !file.to().isBefore(file.from())
                && !file.to().isAfter(parts.getFirst().from().plus(MAX_SPAN));
    }

    /// Markers at either end stay, because the merged file's name could not show that it has them.
    private static ChangeLogMerge of(List<ChangeLogFile> files, long bytes) {
        var fromFirst = files.stream().dropWhile(file -> !file.hasChanges()).toList();
        var upToLast = fromFirst.reversed().stream().dropWhile(file -> !file.hasChanges());
        return new ChangeLogMerge(upToLast.toList().reversed(), bytes);
    }

    public ChangeLogFile result() {
        var first = parts.getFirst();
        var last = parts.getLast();
        return new ChangeLogFile(first.timeline(), first.first(), last.last(), first.from(), last.to());
    }
}
