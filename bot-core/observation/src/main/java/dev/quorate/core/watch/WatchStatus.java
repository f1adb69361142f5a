package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What the watch has last seen. Every method answers from memory, and dials nothing.
public interface WatchStatus {

    /// In the order of the configuration.
    List<ClusterStatus> clusters();

    default Optional<ClusterStatus> cluster(ClusterName name) {
        return clusters().stream()
                .filter(view -> view.inventory().name().equals(name))
                .findFirst();
    }

    /// How late the most overdue poll is.
    Duration lag();
}
