package dev.quorate.core.port.store;

import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.members.ClusterName;
import java.util.Optional;

/// Remembers across restarts how far each cluster's data went when this bot last saw it. It is a best-effort aid next
/// to the audit record: a revision that cannot be stored is simply missing, and nothing waits for it.
public interface RevisionStore {
    RevisionStore NONE = new RevisionStore() {
        @Override
        public Optional<Sighting> last(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public Optional<Sighting> highest(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public void save(ClusterName cluster, Sighting seen) {}

        @Override
        public Optional<String> mark(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public void saveMark(ClusterName cluster, String text) {}

        @Override
        public Optional<String> members(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public void saveMembers(ClusterName cluster, String text) {}
    };

    Optional<Sighting> last(ClusterName cluster);

    /// The highest revision that was ever kept, under any id.
    Optional<Sighting> highest(ClusterName cluster);

    /// Replaces the previous one.
    void save(ClusterName cluster, Sighting seen);

    /// The evidence of the history that the cluster served last, as `MarkText` writes it.
    Optional<String> mark(ClusterName cluster);

    void saveMark(ClusterName cluster, String text);

    /// Where the members were last seen, as `KnownMembers` writes it.
    Optional<String> members(ClusterName cluster);

    void saveMembers(ClusterName cluster, String text);
}
