package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Sighting;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows one cluster's revision from poll to poll. Clients can soon raise it again, so no drop may be missed.
final class RevisionDropTracker {

    private record LastWithQuorum(ClusterState seen, ClusterHealth.Clear health, boolean hadGivenUpWrites) {}

    private Optional<LastWithQuorum> last = Optional.empty();
    private Optional<Instant> droppedAt = Optional.empty();

    /// Returns the last observation with a quorum, if the cluster has less now.
    Optional<ClusterState> findStateBeforeDrop(ClusterState now) {
        return last.filter(then -> now.health() instanceof ClusterHealth.Clear clear
                        && clear.id().equals(then.health().id())
                        && clear.revision() < then.health().revision())
                .map(LastWithQuorum::seen);
    }

    /// Notes an observation that has the cluster's past, and returns the fault keys of its losses. A further fall
    /// has a fault key of its own.
    Set<String> noteLosses(ClusterState seen, ExpectedDisruption planned) {
        if (!(seen.health() instanceof ClusterHealth.Clear clear)) {
            return Set.of();
        }
        var lost = new Copies(seen, clear).lost();
        var isAnnounced = planned.lostWrites()
                && last.filter(LastWithQuorum::hadGivenUpWrites).isEmpty();
        if (lost.isEmpty() || isAnnounced) {
            droppedAt = Optional.empty();
        } else if (findStateBeforeDrop(seen).isPresent()) {
            droppedAt = Optional.of(seen.at());
        }
        last = Optional.of(new LastWithQuorum(seen, clear, planned.lostWrites()));
        return Stream.concat(
                        lost.filter(_ -> !planned.lostWrites()).map(Sighting::revision).stream(),
                        droppedAt.map(Instant::toEpochMilli).stream())
                .map(number -> FaultKeys.LOST_DATA + number)
                .collect(Collectors.toUnmodifiableSet());
    }
}
