package dev.quorate.http.monitoring;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Caches when a cluster's certificates expire, until they change. Working that out verifies signatures, which
/// is too slow for every scrape of many clusters.
final class CertificateExpiryCache {

    private record CacheEntry(Set<Object> shown, Map<CertificateExpiry.Kind, Instant> ends) {}

    private final Map<ClusterName, CacheEntry> entries = new HashMap<>();

    /// Returns the first end among the certificates of each kind.
    Map<CertificateExpiry.Kind, Instant> earliestExpiries(ClusterState seen) {
        var shown = seen.exam().endpoints().values().stream()
                .flatMap(vitals -> Stream.<Object>of(vitals.credentials(), vitals.clientPort(), vitals.peerPort()))
                .collect(Collectors.toSet());
        var before = entries.get(seen.name());
        if (before != null && before.shown().equals(shown)) {
            return before.ends();
        }
        var ends = new EnumMap<CertificateExpiry.Kind, Instant>(CertificateExpiry.Kind.class);
        CertificateExpiry.listAll(seen).forEach(one -> ends.putIfAbsent(one.what(), one.notAfter()));
        entries.put(seen.name(), new CacheEntry(shown, ends));
        return ends;
    }
}
