package dev.quorate.core.cluster.data;

import dev.quorate.core.cluster.members.ClusterId;
import java.time.Instant;

/// The high-water mark of a cluster's data: the highest revision and log index observed while it had a quorum.
public record Sighting(ClusterId cluster, long revision, long index, Instant at) {}
