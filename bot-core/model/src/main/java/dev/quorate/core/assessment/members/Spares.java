package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.remedy.BotCommand;
import java.util.List;
import java.util.function.Predicate;

/// Finds the configured hosts that could become members.
public final class Spares {

    private Spares() {}

    /// Returns those that are no member, and have a stopped unit and no data. There are none without a quorum. A host
    /// whose start is locked is none, because people have retired it.
    public static List<Address> in(ClusterState seen) {
        return withRetired(seen).stream()
                .filter(host -> seen.unit(host).stream().noneMatch(HostView.UnitFacts::isStartLocked))
                .toList();
    }

    /// Also returns the hosts that have left the cluster, and could join it again.
    public static List<Address> withRetired(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return List.of();
        }
        Predicate<HostView.UnitFacts> staysDown =
                unit -> unit.stopped() || unit.supervisor().isParked();
        return seen.hosts().stream()
                .filter(host -> host.unit().filter(staysDown).isPresent())
                .filter(host -> host.data().filter(data -> !data.tellsWhoItIs()).isPresent())
                .map(HostView::address)
                .filter(host -> health.members().stream().noneMatch(member -> member.isAt(host)))
                .toList();
    }

    /// Takes the name from the host's settings. If they have none that is free, the address is the name.
    public static BotCommand commandToAdd(Address host, ClusterState seen) {
        var name = seen.unit(host)
                .flatMap(unit -> unit.setting("ETCD_NAME"))
                .filter(Address::isValid)
                .filter(own -> !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)
                        || clear.members().stream()
                                .noneMatch(member -> member.name().equals(own) && !member.isAt(host)));
        return BotCommand.add(name.orElse(host.value()), host);
    }

    public static BotCommand commandToAdd(List<Address> hosts, ClusterState seen) {
        return hosts.size() == 1 ? commandToAdd(hosts.getFirst(), seen) : BotCommand.add(hosts);
    }
}
