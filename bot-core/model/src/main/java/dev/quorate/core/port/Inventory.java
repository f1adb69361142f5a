package dev.quorate.core.port;

import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// One cluster as the configuration names it. Only these endpoints and hosts are ever dialed: addresses that
/// a member list advertises are data. `id` is the cluster id that the configuration pins, if it does.
public record Inventory(
        ClusterName name,
        List<Url> endpoints,
        List<Address> moreHosts,
        List<String> rooms,
        Optional<ClusterId> id,
        Optional<Distribution> manager,
        Optional<String> renewalCommand,
        boolean isStatefulSet) {

    public Inventory {
        endpoints = List.copyOf(endpoints);
        moreHosts = List.copyOf(moreHosts);
        rooms = List.copyOf(rooms);
    }

    /// Without a pinned id.
    public static Inventory of(ClusterName name, List<Url> endpoints, List<Address> moreHosts, List<String> rooms) {
        return new Inventory(
                name, endpoints, moreHosts, rooms, Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    /// The inventory of a StatefulSet that no configuration names.
    public static Inventory ofStatefulSet(ClusterName name, List<Url> endpoints) {
        return new Inventory(
                name, endpoints, List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.empty(), true);
    }

    /// Returns the endpoint of a member on one of `moreHosts`, using the scheme and port of the configured endpoints.
    public Optional<Url> endpointAt(Address host) {
        var like = endpoints.getFirst();
        return moreHosts.contains(host)
                ? Optional.of(new Url(like.scheme(), host.value(), like.port()))
                : Optional.empty();
    }

    /// Whether the configuration lets the bot connect to this endpoint.
    public boolean allows(Url endpoint) {
        return endpoints.contains(endpoint) || endpointAt(endpoint.address()).equals(Optional.of(endpoint));
    }

    /// Returns the same hosts, with the members at these endpoints.
    public Inventory withEndpoints(List<Url> members) {
        return new Inventory(name, members, List.copyOf(hosts()), rooms, id, manager, renewalCommand, isStatefulSet);
    }

    public Set<Address> hosts() {
        var hosts = new TreeSet<Address>();
        endpoints.forEach(endpoint -> hosts.add(endpoint.address()));
        hosts.addAll(moreHosts);
        return hosts;
    }
}
