package dev.quorate.core.changelog;

import java.time.Instant;
import java.util.List;

/// How many keys were written and deleted in a span of time. It has no value and no whole key.
///
/// - `prefixes`: the one with the most changes first
/// - `slices`: equal parts of the time, without those in which nothing changed
/// - `deletions`: the largest, the oldest first
/// - `isComplete`: false if a file was damaged
public record ChangeSummary(List<Prefix> prefixes, List<Slice> slices, List<Deletion> deletions, boolean isComplete) {

    public ChangeSummary {
        prefixes = List.copyOf(prefixes);
        slices = List.copyOf(slices);
        deletions = List.copyOf(deletions);
    }

    public record Prefix(String name, long written, long deleted) {}

    public record Slice(Instant from, long firstRevision, long lastRevision, long written, long deleted) {}

    /// The number of keys fell by `keys` between the revisions `before` and `last`, many of them under `prefix`.
    public record Deletion(long before, long last, long keys, Instant at, String prefix) {}
}
