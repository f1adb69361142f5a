package dev.quorate.core.port;

import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.ClusterId;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Future;

/// A connection to one member that delivers every change of every key. It changes nothing, and once it has
/// started, no method waits. The message of an IOException is a clause for people; the watch is of no use after one.
public interface ChangeWatch extends AutoCloseable {

    ClusterId cluster();

    /// The cluster's revision when this connection was made, as a quorum has confirmed it.
    long revision();

    /// Tells whether the member's history has this change. It reads only that key, however large its revision is.
    Shared compareWith(KeyChange change) throws IOException;

    /// Begins with the changes of this revision.
    void start(long revision) throws IOException;

    /// Returns the next of the changes that have arrived, in their order. The member is held back while a few
    /// megabytes wait.
    List<KeyChange> poll() throws IOException;

    /// Returns the cluster's revision about once a second. The watch fails if the member has lost its quorum or is
    /// silent, which tells "nothing has changed" from "I hear nothing".
    OptionalLong pollRevision() throws IOException;

    /// Asks for the seconds that a lease was granted for. The answer is 0 if the lease has ended.
    Future<Long> readLeaseTtl(long lease);

    @Override
    void close();

    /// The next changes are more than the bot can take at once. Every member would send the same.
    final class TooLarge extends IOException {
        private static final long serialVersionUID = 1;

        public TooLarge(String clause) {
            super(clause);
        }
    }

    /// The member has not begun the watch, so the request has cost it nothing.
    final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        public Refused(String clause) {
            super(clause);
        }
    }

    /// The member no longer has the changes that come next.
    final class Compacted extends IOException {
        private static final long serialVersionUID = 1;

        public Compacted() {
            super("etcd has compacted changes that I had not received");
        }
    }
}
