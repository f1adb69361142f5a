package dev.quorate.core.changelog;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// The files of a log in one place, with their sizes, the oldest first. It is immutable, so threads share it.
///
/// `summaries` are entries that are not stored: each stands for the small files that a merge would join. They keep
/// the listing of an unmerged log small. Whoever needs those files lists the place again.
public record ChangeLogListing(NavigableMap<ChangeLogFile, Long> sizes, Set<ChangeLogFile> summaries) {

    public static final ChangeLogListing EMPTY = of(Map.of());

    /// A merged log has fewer files than this.
    private static final int MAX_UNSUMMARIZED = 400;

    public ChangeLogListing {
        sizes = Collections.unmodifiableNavigableMap(sizes);
        summaries = Set.copyOf(summaries);
    }

    /// Leaves out each file that another one covers, as a merged file does with its parts.
    public static ChangeLogListing of(Map<ChangeLogFile, Long> sizes) {
        return new ChangeLogListing(withoutCovered(sizes), Set.of());
    }

    private static NavigableMap<ChangeLogFile, Long> withoutCovered(Map<ChangeLogFile, Long> sizes) {
        var kept = new TreeMap<ChangeLogFile, Long>(ChangeLogFile.OLDEST_FIRST);
        kept.putAll(sizes);
        ChangeLogFile previous = null;
        for (var file : kept.keySet().stream().toList()) {
            if (previous != null && previous.covers(file)) {
                kept.remove(file);
            } else if (file.hasChanges()) {
                if (previous != null && file.covers(previous)) {
                    kept.remove(previous);
                }
                previous = file;
            }
        }
        return kept;
    }

    /// Returns this listing in a size that does not depend on the number of small files.
    public ChangeLogListing summarize(long fileBytes) {
        if (sizes.size() <= MAX_UNSUMMARIZED) {
            return this;
        }
        var entries = new TreeMap<>(sizes);
        var joined = new HashSet<>(summaries);
        for (var merge : ChangeLogMerge.plan(sizes, fileBytes, Set.of())) {
            merge.parts().forEach(entries::remove);
            entries.put(merge.result(), merge.bytes());
            joined.add(merge.result());
        }
        return new ChangeLogListing(entries, joined);
    }

    /// The file replaces its parts. It stays beside a summary that covers it, because only the file is stored.
    public ChangeLogListing withFile(ChangeLogFile stored, long bytes) {
        var entries = new TreeMap<>(sizes);
        entries.keySet().removeIf(stored::covers);
        entries.put(stored, bytes);
        var others = new HashSet<>(summaries);
        others.remove(stored);
        return new ChangeLogListing(entries, others);
    }

    public ChangeLogListing without(Collection<ChangeLogFile> deleted) {
        var entries = new TreeMap<>(sizes);
        deleted.forEach(entries::remove);
        return new ChangeLogListing(entries, summaries);
    }

    /// Returns these files, and those of another place that add to them. The two may be merged differently, and a
    /// change that counted twice would make the log look too large.
    public ChangeLogListing fillFrom(ChangeLogListing other) {
        var added =
                other.sizes.keySet().stream().filter(file -> !hasAllOf(file)).toList();
        if (added.isEmpty()) {
            return this;
        }
        var entries = new TreeMap<>(sizes);
        added.forEach(file -> entries.put(file, other.sizes.get(file)));
        return of(entries);
    }

    /// Returns whether all that this file holds is here, in one file or in several.
    public boolean hasAllOf(ChangeLogFile file) {
        if (sizes.containsKey(file)) {
            return true;
        }
        var next = file.first();
        for (var one : sizes.keySet()) {
            if (one.timeline().equals(file.timeline()) && one.first() <= next) {
                next = Math.max(next, one.last() + 1);
                if (file.hasChanges() ? next > file.last() : one.covers(file)) {
                    return true;
                }
            }
        }
        return false;
    }
}
