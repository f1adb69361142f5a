package dev.quorate.runbooks.provision;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The settings of a joining host, with the cluster's schemes and ports. A person must fill in the TLS files.
record JoinSettings(
        NewHost host, List<SchemeAndPort> peerPorts, List<SchemeAndPort> clientPorts, String initialCluster) {
    EtcdConfigSection toSection(Version version) {
        var address = host.address().value();
        var everywhere = address.contains(":") ? "::" : "0.0.0.0";
        var entries = new ArrayList<EtcdConfigSection.Setting>();
        entries.add(EtcdConfigSection.stringEntry("name", host.name()));
        entries.add(EtcdConfigSection.stringEntry("listen_peer_urls", joinUrls(peerPorts, everywhere)));
        entries.add(EtcdConfigSection.stringEntry("listen_client_urls", joinUrls(clientPorts, everywhere)));
        entries.add(EtcdConfigSection.stringEntry("initial_advertise_peer_urls", joinUrls(peerPorts, address)));
        entries.add(EtcdConfigSection.stringEntry("initial_cluster", initialCluster));
        entries.add(EtcdConfigSection.stringEntry("initial_cluster_state", "existing"));
        entries.add(EtcdConfigSection.stringEntry("advertise_client_urls", joinUrls(clientPorts, address)));
        if (clientPorts.stream().anyMatch(SchemeAndPort::isSecure)) {
            entries.addAll(tlsPlaceholders(""));
        }
        if (peerPorts.stream().anyMatch(SchemeAndPort::isSecure)) {
            entries.addAll(tlsPlaceholders("peer_"));
        }
        return new EtcdConfigSection(Optional.of(version.toString()), entries);
    }

    private static String joinUrls(List<SchemeAndPort> ports, String host) {
        return ports.stream().map(port -> port.toUrl(host)).map(Url::toString).collect(Collectors.joining(","));
    }

    /// Uses placeholders: only a person knows where the files are and whether the others require certificates.
    private static List<EtcdConfigSection.Setting> tlsPlaceholders(String peer) {
        var place = peer.isEmpty() ? "" : "PEER_";
        return List.of(
                EtcdConfigSection.stringEntry(peer + "cert_file", "<" + place + "CERT_FILE>"),
                EtcdConfigSection.stringEntry(peer + "key_file", "<" + place + "KEY_FILE>"),
                new EtcdConfigSection.Setting(peer + "client_cert_auth", "<" + place + "CLIENT_CERT_AUTH>", false),
                EtcdConfigSection.stringEntry(peer + "trusted_ca_file", "<" + place + "TRUSTED_CA_FILE>"));
    }
}
