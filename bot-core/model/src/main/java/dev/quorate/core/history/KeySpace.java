package dev.quorate.core.history;

import java.util.List;
import java.util.Optional;

/// The keys of one member, over one connection. Nothing here writes. A member that stops answering ends the whole
/// reading, so an empty result means that etcd cannot tell, and that asking again would not help.
public interface KeySpace {
    /// As a revision, it means the current state.
    long NOW = 0;

    /// More than [KeyEvidence] keeps of a revision, so that it never takes a part for the whole.
    int MAX_CHANGES_OF_REVISION = 1000;

    /// For etcd 2, which keeps no history.
    KeySpace NONE = new KeySpace() {
        @Override
        public Lookup read(List<String> keys, long revision) {
            return new Lookup.Unavailable();
        }

        @Override
        public List<KeyVersion> readChanges(long from, long to) {
            return List.of();
        }

        @Override
        public Optional<List<KeyVersion>> findOldest(int limit) {
            return Optional.empty();
        }

        @Override
        public Optional<List<KeyVersion>> findModified(long from, long to) {
            return Optional.empty();
        }

        @Override
        public Lookup readPage(String from, int limit, long revision) {
            return new Lookup.Unavailable();
        }
    };

    sealed interface Lookup {
        /// A key that does not exist is left out.
        record Found(List<KeyVersion> keys) implements Lookup {}

        /// The member has not reached that revision.
        record Future() implements Lookup {}

        /// The revision is compacted, or the bot may not read these keys.
        record Unavailable() implements Lookup {}
    }

    /// Reads these keys and their values through the quorum, as they were at a revision.
    Lookup read(List<String> keys, long revision);

    /// Returns the changes between two revisions that the member has reached, the oldest first, as far as they are
    /// not compacted. Each revision has all of its writes, except that the list ends where one revision alone
    /// exceeds `MAX_CHANGES_OF_REVISION`. The revision of a compaction may lack its deletions.
    List<KeyVersion> readChanges(long from, long to);

    /// Returns the keys that were created first, in that order. Empty if the database is too large to search.
    Optional<List<KeyVersion>> findOldest(int limit);

    /// Returns the keys whose last change is between two revisions. Empty if the database is too large to search.
    Optional<List<KeyVersion>> findModified(long from, long to);

    /// Reads the next keys from this one on, in the order of their names and without their values.
    Lookup readPage(String from, int limit, long revision);
}
