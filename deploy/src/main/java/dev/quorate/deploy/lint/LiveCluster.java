package dev.quorate.deploy.lint;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Inventory;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// A configured cluster and the health that its endpoints report.
public record LiveCluster(Inventory inventory, ClusterHealth health) {
    String name() {
        return inventory.name().value();
    }

    /// Returns whether any of the hosts belongs to this cluster.
    boolean hasAnyHost(Collection<Address> hosts) {
        return hosts.stream().anyMatch(inventory.hosts()::contains)
                || members().stream().anyMatch(member -> hosts.stream().anyMatch(member::isAt));
    }

    /// Returns the oldest version that a healthy member runs.
    Optional<Version> oldestVersion() {
        return health instanceof ClusterHealth.Clear clear
                ? clear.versions().stream().min(Version::compareTo)
                : Optional.empty();
    }

    private List<Member> members() {
        return health instanceof ClusterHealth.Clear clear ? clear.members() : List.of();
    }
}
