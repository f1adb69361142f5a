package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Where a member's settings serve `/metrics`, apart from its client port.
public record MetricsUrls(List<Url> urls) {
    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::");

    public MetricsUrls {
        urls = List.copyOf(urls);
    }

    public static MetricsUrls of(HostView.UnitFacts unit) {
        return new MetricsUrls(Stream.of("ETCD_LISTEN_METRICS_URLS", "ETCD_LISTEN_CLIENT_HTTP_URLS")
                .flatMap(variable -> UnitUrls.of(unit, variable).stream())
                .toList());
    }

    /// Returns the first that listens at this host's address, if any does. No other host is ever dialed.
    public List<Url> reachedAt(String host) {
        return urls.stream()
                .filter(url -> url.host().equals(host) || WILDCARD_HOSTS.contains(url.host()))
                .map(url -> new Url(url.scheme(), host, url.port()))
                .limit(1)
                .toList();
    }
}
