package dev.quorate.core.assessment.hosts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import java.util.List;
import java.util.stream.Collectors;

/// Healthy voters that run while their data disk is not mounted. Their data is in the directory under the mount point,
/// and the next mount or boot hides it. If they are a majority, all of them may have started with empty directories.
public record BesideDisk(ClusterHealth.Clear health, List<HostView.Reached> hosts) {
    public static BesideDisk in(ClusterState seen, ClusterHealth.Clear health) {
        var hosts = health.healthyVoters().stream()
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .flatMap(view -> seen.host(view.endpoint().address()).stream())
                .filter(HostView.Reached.class::isInstance)
                .map(HostView.Reached.class::cast)
                .filter(host -> !host.facts().symptoms().absentMounts().isEmpty())
                .toList();
        return new BesideDisk(health, hosts);
    }

    public boolean isMajority() {
        return 2 * hosts.size() > health.voters().size();
    }

    /// Returns one sentence for each host, without the final period.
    public List<String> words() {
        return hosts.stream()
                .map(host -> {
                    var mount = host.facts().symptoms().absentMounts().getFirst();
                    return host.address() + " is healthy, but its data disk is not mounted. " + mount.source()
                            + " lists " + mount.device() + " for " + mount.directory()
                            + ". The next mount or reboot will hide the data that etcd uses now. If that disk is no"
                            + " longer used, remove it from "
                            + mount.source();
                })
                .toList();
    }

    public String addresses() {
        return hosts.stream().map(host -> host.address().value()).collect(Collectors.joining(" and "));
    }
}
