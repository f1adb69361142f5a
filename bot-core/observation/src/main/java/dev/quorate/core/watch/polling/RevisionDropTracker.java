package dev.quorate.core.watch.polling;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.history.HistoryMark;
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

    /// Returns how far the last poll with a quorum went.
    Optional<Sighting> lastSighting() {
        return last.map(then -> HistoryMark.sight(then.seen(), then.health()));
    }

    /// Whether the cluster has less than at the last poll with a quorum.
    boolean hasDropped(ClusterState now) {
        return last.filter(then -> ClusterHealth.of(now) instanceof ClusterHealth.Clear clear
                        && clear.id().equals(then.health().id())
                        && clear.revision() < then.health().revision())
                .isPresent();
    }

    /// Notes an observation that has the cluster's past, and returns the fault keys of its losses. A further loss
    /// has a fault key of its own. While a run tries another copy, no break is stored, and only a fall shows a
    /// loss.
    Set<String> noteLosses(ClusterState seen, ExpectedDisruption planned) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return Set.of();
        }
        var lost = new Copies(seen, clear).lost();
        var isAnnounced = planned.lostWrites()
                && last.filter(LastWithQuorum::hadGivenUpWrites).isEmpty();
        if (lost.isEmpty() || isAnnounced) {
            droppedAt = Optional.empty();
        } else if (hasDropped(seen)) {
            droppedAt = Optional.of(seen.at());
        }
        last = Optional.of(new LastWithQuorum(seen, clear, planned.lostWrites()));
        var open = seen.lineage().continuity().openBreak().orElse(null);
        if (open != null) {
            var first = FaultKeys.LOST_DATA + open.lost().revision();
            return open.isRepeated()
                    ? Set.of(
                            first,
                            FaultKeys.LOST_DATA + "again/" + open.latest().toEpochMilli())
                    : Set.of(first);
        }
        return Stream.concat(
                        lost.filter(_ -> !planned.lostWrites()).map(Sighting::revision).stream(),
                        droppedAt.map(Instant::toEpochMilli).stream())
                .map(number -> FaultKeys.LOST_DATA + number)
                .collect(Collectors.toUnmodifiableSet());
    }
}
