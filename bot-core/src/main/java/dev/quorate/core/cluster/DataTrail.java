package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// What the bot remembers of where a cluster's data was.
///
/// - `folders`: for each host, the folder from which its member last served while no loss was open. For a pod it
///   is [PodFacts#findDataPlace()]
/// - `gap`: the time in which the cluster served other data, until earlier data came back. The cluster
///   lacks the writes of that time
/// - `newId`: the time between the last sighting under the earlier id and the first under one that no plan has made
public record DataTrail(Map<Address, String> folders, Optional<Gap> gap, Optional<Gap> newId) {
    public static final DataTrail NONE = new DataTrail(Map.of(), Optional.empty(), Optional.empty());

    public DataTrail {
        folders = Map.copyOf(folders);
    }

    public record Gap(Instant from, Instant until) {}

    /// Whether what was saved at this time has the data that the cluster served during the gap.
    public boolean isInGap(Instant time) {
        return gap.filter(known -> time.isAfter(known.from()) && time.isBefore(known.until()))
                .isPresent();
    }
}
