package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// What the bot remembers of where a cluster's data was.
///
/// - `folders`: for each host, the folder from which its member last served while no loss was open
/// - `gap`: the time from the last loss until its data came back without a plan, if clients wrote meanwhile. The
///   cluster lacks those writes
public record DataTrail(Map<Address, String> folders, Optional<Gap> gap) {
    public static final DataTrail NONE = new DataTrail(Map.of(), Optional.empty());

    public DataTrail {
        folders = Map.copyOf(folders);
    }

    public record Gap(Instant from, Instant until) {}
}
