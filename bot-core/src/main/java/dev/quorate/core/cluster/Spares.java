package dev.quorate.core.cluster;

import java.util.List;

/// Finds the configured hosts that could become members.
public final class Spares {

    private Spares() {}

    /// Returns those that are no member, and have a stopped unit and no data. There are none without a quorum.
    public static List<Address> in(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear health
                ? seen.hosts().stream()
                        .filter(host -> host.unit()
                                .filter(unit -> unit.stopped() || (unit.isPod() && !unit.startsAtBoot()))
                                .isPresent())
                        .filter(host ->
                                host.data().filter(data -> !data.tellsWhoItIs()).isPresent())
                        .map(HostView::address)
                        .filter(host -> health.members().stream().noneMatch(member -> member.isAt(host)))
                        .toList()
                : List.of();
    }
}
