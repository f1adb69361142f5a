package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.members.Url;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The lists of URLs in the settings of a unit.
public final class UnitUrls {
    private UnitUrls() {}

    public static List<Url> of(HostView.UnitFacts unit, String variable) {
        return Arrays.stream(unit.setting(variable).orElse("").split(",", -1))
                .flatMap(text -> Url.parse(text.strip()).stream())
                .toList();
    }

    /// Returns the peer URLs in `initial-cluster`.
    public static List<Url> initialPeers(HostView.UnitFacts unit) {
        return Arrays.stream(unit.setting("ETCD_INITIAL_CLUSTER").orElse("").split(",", -1))
                .flatMap(seat -> Url.parse(seat.substring(seat.indexOf('=') + 1).strip()).stream())
                .toList();
    }

    /// Returns the client ports, or none if the settings do not name them.
    public static SortedSet<Integer> clientPorts(HostView.UnitFacts unit) {
        return Stream.of("ETCD_LISTEN_CLIENT_URLS", "ETCD_ADVERTISE_CLIENT_URLS")
                .flatMap(variable -> of(unit, variable).stream())
                .map(Url::port)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
