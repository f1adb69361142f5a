package dev.quorate.core.port;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Sighting;
import java.util.Optional;

/// How far the data of each cluster went when this bot saw it, kept over its restarts. It is a memory aid beside the
/// record: where it cannot be kept, it is missing, and nothing waits for it.
public interface Sightings {
    Sightings NONE = new Sightings() {
        @Override
        public Optional<Sighting> last(ClusterName cluster) {
            return Optional.empty();
        }

        @Override
        public void keep(ClusterName cluster, Sighting seen) {}
    };

    Optional<Sighting> last(ClusterName cluster);

    /// Replaces the previous sighting.
    void keep(ClusterName cluster, Sighting seen);
}
