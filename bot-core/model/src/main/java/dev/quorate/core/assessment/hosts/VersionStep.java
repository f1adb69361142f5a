package dev.quorate.core.assessment.hosts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.settings.SettingValues;
import java.util.Collections;
import java.util.Optional;

/// The step from the etcd that a member runs to the one that its next start would run.
///
/// - `oldest`: the oldest version that any member runs. Its minor version is the cluster's.
public record VersionStep(Version from, Version to, Version oldest) {
    public enum Kind {
        NONE,
        NEWER_PATCH,
        OLDER_PATCH,
        NEXT_MINOR,
        /// To the cluster's minor version, in an upgrade that has not reached all members.
        BACK,
        TOO_OLD,
        TOO_NEW
    }

    /// Empty if the member is down or runs etcd 2, or its host does not tell which version is installed. Also empty for
    /// a pod: it starts again from the image that it runs, and the tag of that may name another version.
    public static Optional<VersionStep> of(ClusterState seen, Member member, Address host) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                        && clear.health().get(member.id()) instanceof ClusterHealth.Healthy healthy
                        && clear.isAll(Generation.V3)
                        && seen.pod(host).isEmpty()
                ? seen.facts(host)
                        .flatMap(HostView.Facts::etcdVersion)
                        .map(installed ->
                                new VersionStep(healthy.version(), installed, Collections.min(clear.versions())))
                : Optional.empty();
    }

    public Kind kind() {
        if (to.sameMinor(from)) {
            return to.equals(from) ? Kind.NONE : to.compareTo(from) > 0 ? Kind.NEWER_PATCH : Kind.OLDER_PATCH;
        }
        if (to.sameMinor(oldest)) {
            return Kind.BACK;
        }
        if (to.compareTo(oldest) < 0) {
            return Kind.TOO_OLD;
        }
        return to.major() == oldest.major() && to.minor() == oldest.minor() + 1 ? Kind.NEXT_MINOR : Kind.TOO_NEW;
    }

    /// Whether this is etcd's way back from 3.5: a late 3.4 with `--next-cluster-version-compatible`.
    public boolean isAllowedDowngrade(HostView.UnitFacts unit) {
        return line(oldest).equals("3.5")
                && line(to).equals("3.4")
                && to.isAtLeast(3, 4, 32)
                && unit.setting("ETCD_NEXT_CLUSTER_VERSION_COMPATIBLE")
                        .filter(value -> !SettingValues.isFalse(value))
                        .isPresent();
    }

    /// `3.6`
    public static String line(Version version) {
        return version.major() + "." + version.minor();
    }
}
