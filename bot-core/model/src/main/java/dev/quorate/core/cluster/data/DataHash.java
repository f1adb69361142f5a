package dev.quorate.core.cluster.data;

/// The result of asking one member for the hash of its data up to a revision.
public sealed interface DataHash {
    /// `compactRevision` is where the member's history begins. Hashes are comparable only if both revisions match.
    record Hashed(long revision, long compactRevision, long hash) implements DataHash {}

    /// The member has not applied that revision, or never will.
    record Behind() implements DataHash {}

    /// The member's history begins after that revision, because a compaction ran in the meantime.
    record Compacted() implements DataHash {}

    /// The member cannot report a hash, now or later. `why` is a clause for people.
    record Unable(String why) implements DataHash {}

    /// The member reported no hash this time. `why` is a clause for people.
    record Failed(String why) implements DataHash {}
}
