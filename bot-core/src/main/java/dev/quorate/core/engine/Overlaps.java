package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.Clock;
import java.util.List;
import java.util.stream.Collectors;

/// Takes the looks that tell whether two entries of the configuration are one etcd.
public record Overlaps(Clock clock) {
    public Overlap between(Engine.Watched one, Engine.Watched other) throws InterruptedException {
        var first = entry(one, new Observer(one, clock).look(List.of()));
        var second = entry(other, new Observer(other, clock).look(List.of()));
        return Overlap.of(first, second, new Observer(one, clock).lookAtEndpoints());
    }

    /// Adds the resolved endpoints to a look.
    public static Overlap.Entry entry(Engine.Watched cluster, ClusterState seen) throws InterruptedException {
        var endpoints = cluster.names().configured().endpoints();
        var dns = cluster.names().resolve(endpoints.stream().map(Url::address).toList());
        return new Overlap.Entry(
                seen,
                endpoints.stream()
                        .flatMap(url -> dns.of(url.address()).stream()
                                .map(address -> new Url(url.scheme(), address.value(), url.port())))
                        .collect(Collectors.toSet()));
    }
}
