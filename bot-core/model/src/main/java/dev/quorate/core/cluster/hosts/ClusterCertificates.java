package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.members.Address;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a renewal of certificates reads. A host that could not be read has no entry.
///
/// - `command`: the operator's command that renews them, if the configuration names one
/// - `own`: what the bot shows and trusts
public record ClusterCertificates(Optional<String> command, Credentials own, Map<Address, HostCertificates> hosts) {
    public static final ClusterCertificates NONE =
            new ClusterCertificates(Optional.empty(), Credentials.NONE, Map.of());

    /// A certificate that ends within this time is due for renewal.
    public static final Duration RENEWAL_WINDOW = Duration.ofDays(30);

    public ClusterCertificates {
        hosts = Collections.unmodifiableSortedMap(new TreeMap<>(hosts));
    }

    public Optional<HostCertificates> findOnHost(Address host) {
        return Optional.ofNullable(hosts.get(host));
    }

    /// Returns the hosts whose member reads through a quorum when it is asked from there.
    public List<Address> healthyHosts() {
        return hosts.entrySet().stream()
                .filter(host -> host.getValue().connections().healthy().orElse(false))
                .map(Map.Entry::getKey)
                .toList();
    }
}
