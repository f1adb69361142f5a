package dev.quorate.core.port;

import dev.quorate.core.keyvalue.KeyValueFields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One connection to a member, for many reads of keys and values through the quorum. Each request has a deadline. The
/// message of an IOException is a clause for people, and has no key and no value.
public interface KeyValueReader extends AutoCloseable {

    /// As a revision, it means the current state.
    long NOW = 0;

    /// The member did not answer, or refused.
    final class Unanswered extends IOException {
        private static final long serialVersionUID = 1;

        public Unanswered(String why) {
            super(why);
        }
    }

    final class Compacted extends IOException {
        private static final long serialVersionUID = 1;

        public Compacted() {
            super("etcd has compacted that part of its history");
        }
    }

    long readRevision() throws IOException;

    /// Visits the keys of one revision in the order of their names, and holds only a page of them at a time.
    void scan(KeyRange range, long revision, boolean withValues, KeyValueFields.Visitor visitor) throws IOException;

    /// Returns the key, without its value, as each of a few revisions had it. Those that lack it are left out.
    List<KeyValueFields> readVersions(String key, long firstRevision, long lastRevision) throws IOException;

    /// Whether the member's `max-request-bytes` allows a write of this size. It writes nothing to find that out.
    boolean acceptsRequest(int bytes) throws IOException;

    default Optional<KeyValueFields> read(String key, long revision) throws IOException {
        var found = new ArrayList<KeyValueFields>();
        scan(KeyRange.between(key, key), revision, true, found::add);
        return found.stream().findFirst();
    }

    @Override
    void close();
}
