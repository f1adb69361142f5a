package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.ClusterReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Reads on all hosts what a renewal of certificates needs. Where a host cannot call its own ports, the bot does.
record CertificateReader(ClusterReader cluster, boolean withPorts) {
    private static final Duration HOST_DEADLINE = Duration.ofSeconds(30);
    private static final Duration HANDSHAKE_DEADLINE = Duration.ofSeconds(2);

    ClusterState addCertificates(ClusterState seen) throws InterruptedException {
        var members = seen.reachedHosts()
                .filter(host -> findEndpoint(host.address(), seen).isPresent() || isMemberHost(host.address(), seen))
                .toList();
        var own = cluster.etcd()
                .readVitals(seen.endpoints().getFirst().endpoint(), Set.of(), HANDSHAKE_DEADLINE)
                .credentials();
        // Only the hosts can tell a bot without a valid certificate how the cluster is.
        var callsItself = withPorts || own.expiresBefore(seen.at());
        var read = new ConcurrentHashMap<Address, HostCertificates>();
        var _ = BatchRunner.mapThrottled(
                members,
                host -> cluster.hosts()
                        .readCertificates(host, peersOf(host, members), callsItself, HOST_DEADLINE)
                        .map(found -> read.put(host.address(), withPorts ? withHandshakes(found, host, seen) : found)));
        return seen.withExam(seen.exam()
                .withCertificates(new ClusterCertificates(cluster.inventory().renewalCommand(), own, read)));
    }

    private static List<Url> peersOf(HostView.Reached host, List<HostView.Reached> members) {
        return members.stream()
                .filter(other -> !other.equals(host))
                .flatMap(other -> peerPort(other).stream())
                .toList();
    }

    /// etcd logs the bot's handshake at its peer port as a rejected connection.
    private HostCertificates withHandshakes(HostCertificates found, HostView host, ClusterState seen) {
        var made = found.connections().withHandshake(Use.SERVER, tryHandshake(findEndpoint(host.address(), seen)));
        return found.withConnections(
                made.shown().containsKey(Use.PEER) ? made : made.withHandshake(Use.PEER, tryHandshake(peerPort(host))));
    }

    private Contact tryHandshake(Optional<Url> port) {
        return port.filter(url -> url.scheme().equals("https"))
                .map(url -> cluster.etcd()
                        .readVitals(url, Set.of(Vitals.Part.HANDSHAKE), HANDSHAKE_DEADLINE)
                        .clientPort())
                .orElseGet(Contact.Untried::new);
    }

    private static Optional<Url> findEndpoint(Address host, ClusterState seen) {
        return seen.endpoints().stream()
                .map(EndpointView::endpoint)
                .filter(url -> url.address().equals(host))
                .findFirst();
    }

    private static boolean isMemberHost(Address host, ClusterState seen) {
        return TrustedMemberList.of(seen).members().stream().anyMatch(member -> member.isAt(host));
    }

    /// Only the port is taken from the settings, since no other address than a configured one is dialed.
    private static Optional<Url> peerPort(HostView host) {
        return host.unit()
                .flatMap(unit -> new TlsFiles(unit).findTlsUrl(Use.PEER))
                .map(url -> new Url(url.scheme(), host.address().value(), url.port()));
    }
}
