package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Version;
import java.util.Optional;

/// The one answer to "which etcd will start on this host?". A wrapper script or an image's tag may hide that.
///
/// - `release`: what is installed there, or else runs there
/// - `minor`: what its data or its cluster has, with zero as the patch. An older etcd could not be a member
public record StartingVersion(Optional<Version> release, Optional<Version> minor) {

    public static StartingVersion of(Version release) {
        return new StartingVersion(Optional.of(release), Optional.empty());
    }

    /// Pods share an image, whose tag need not be etcd's version, so for them any answer comes first. A new cluster
    /// stores 3.0 for its first seconds, whatever it runs.
    public static StartingVersion on(Address host, ClusterState seen) {
        var installed = seen.facts(host).flatMap(HostView.Facts::etcdVersion);
        var own = seen.findAnswerAt(host).map(view -> view.status().version());
        var running =
                seen.answered().stream().map(view -> view.status().version()).min(Version::compareTo);
        var minor = seen.database(host)
                .flatMap(DatabaseEnd::clusterVersion)
                .filter(stored -> stored.isAtLeast(3, 1, 0))
                .or(() -> ClusterVersion.of(seen))
                .or(() -> running.map(other -> new Version(other.major(), other.minor(), 0)));
        return new StartingVersion(
                seen.pod(host).isPresent() ? running.or(() -> installed) : installed.or(() -> own), minor);
    }

    /// The version whose features a plan may use.
    public Optional<Version> atLeast() {
        return release.or(() -> minor);
    }

    /// Returns `3.5.16`, `3.5` or `unknown`.
    public String describe() {
        return release.map(Version::toString)
                .or(() -> minor.map(VersionStep::line))
                .orElse("unknown");
    }
}
