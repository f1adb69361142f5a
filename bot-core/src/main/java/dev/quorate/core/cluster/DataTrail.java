package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// What the bot remembers of where a cluster's data was.
///
/// - `folders`: for each host, the folder from which its member last served while no loss was open. For a pod it
///   is [PodFacts#findDataPlace()]
/// - `gap`: the time in which the cluster served other data, until earlier data came back. The cluster
///   lacks the writes of that time
/// - `newId`: the time between the last sighting under the earlier id and the first under one that no plan has made
/// - `predecessors`: for each such id, the earlier one, of whose snapshots and change log it had all data
public record DataTrail(
        Map<Address, String> folders, Optional<Gap> gap, Optional<Gap> newId, Map<ClusterId, ClusterId> predecessors) {
    public static final DataTrail NONE = new DataTrail(Map.of(), Optional.empty(), Optional.empty());

    public DataTrail {
        folders = Map.copyOf(folders);
        predecessors = Map.copyOf(predecessors);
    }

    public DataTrail(Map<Address, String> folders, Optional<Gap> gap, Optional<Gap> newId) {
        this(folders, gap, newId, Map.of());
    }

    public record Gap(Instant from, Instant until) {}

    /// Whether what was saved at this time has the data that the cluster served during the gap.
    public boolean isInGap(Instant time) {
        return gap.filter(known -> time.isAfter(known.from()) && time.isBefore(known.until()))
                .isPresent();
    }

    /// Whether the cluster has taken over all data of the earlier id without a plan, in one step or in several.
    boolean continues(ClusterId cluster, ClusterId earlier) {
        // An id can come back, so the chain may be a circle.
        return Stream.iterate(predecessors.get(cluster), Objects::nonNull, predecessors::get)
                .limit(predecessors.size())
                .anyMatch(earlier::equals);
    }

    /// Whether a snapshot that was saved at this time, under an earlier id, has data that the new id has taken over.
    boolean isBeforeNewId(Instant time) {
        return newId.filter(known -> time.isBefore(known.until())).isPresent() && !isInGap(time);
    }
}
