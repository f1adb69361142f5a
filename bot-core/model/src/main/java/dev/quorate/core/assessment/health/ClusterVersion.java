package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.versions.Version;
import java.util.Optional;
import java.util.stream.Stream;

/// The version whose features a cluster uses, which can be older than that of its members' programs.
public final class ClusterVersion {
    private ClusterVersion() {}

    /// Returns the version that the members have agreed on, if metrics or a database were read. A member that is down
    /// may have missed the last change, so the highest counts. A new cluster is at 3.0 for its first seconds.
    public static Optional<Version> of(ClusterState seen) {
        var reported = seen.exam()
                .latestSamples()
                .flatMap(sample -> sample.of(Metric.CLUSTER_VERSION).stream())
                .map(minor -> new Version(3, minor.intValue(), 0));
        var stored = seen.hosts().stream()
                .filter(host -> !new RetiredHosts(seen).isRetired(host.address()))
                .flatMap(host -> host.data().flatMap(HostView.DataDirectory::database).stream())
                .flatMap(database -> database.clusterVersion().stream());
        return Stream.concat(reported, stored)
                .filter(version -> version.isAtLeast(3, 1, 0))
                .max(Version::compareTo);
    }
}
