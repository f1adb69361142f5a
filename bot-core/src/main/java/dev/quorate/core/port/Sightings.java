package dev.quorate.core.port;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Sighting;
import java.util.Optional;

/// Remembers across restarts how far each cluster's data went when this bot last saw it. It is a best-effort aid next
/// to the audit record: a sighting that cannot be stored is simply missing, and nothing waits for it.
public interface Sightings {
    Sightings NONE = new Sightings() {
        @Override
        public Optional<Sighting> last(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public Optional<Sighting> highest(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public void keep(ClusterName cluster, Sighting seen) {}
    };

    Optional<Sighting> last(ClusterName cluster);

    /// The sighting with the highest revision that was ever kept, under any id.
    Optional<Sighting> highest(ClusterName cluster);

    /// Replaces the previous sighting.
    void keep(ClusterName cluster, Sighting seen);
}
