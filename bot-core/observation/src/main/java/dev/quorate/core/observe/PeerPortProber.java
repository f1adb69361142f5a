package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.BlockedPort;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.ServingMemberDetector;
import dev.quorate.core.plan.Need;
import dev.quorate.core.plan.PeerPaths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Tries the peer port for each member whose etcd runs and does not take part, or has lost a peer that serves. A
/// healthy cluster costs nothing.
record PeerPortProber(PreflightRunner prober) {

    /// Returns the blocked ports by the host that they cut off.
    Map<Address, List<BlockedPort>> findBlockedPorts(ClusterState seen) throws InterruptedException {
        return probe(host -> runsIsolated(host, seen), seen);
    }

    /// Returns the ports that members which serve cannot connect to, by those members. Needs their metrics and logs.
    Map<Address, List<BlockedPort>> findPortsOfLostPeers(ClusterState seen) throws InterruptedException {
        var suspects = ServingMemberDetector.findHostsThatMayLackPeers(seen);
        var blocked = new HashMap<>(probe(host -> host.unit().isPresent() && suspects.contains(host.address()), seen));
        blocked.replaceAll((host, ports) -> ports.stream()
                .filter(port -> !port.port()
                        .equals(findPeerUrl(seen.host(host).orElseThrow(), seen).orElseThrow()))
                .toList());
        return blocked;
    }

    private Map<Address, List<BlockedPort>> probe(Predicate<HostView> isAiling, ClusterState seen)
            throws InterruptedException {
        var ailing = seen.hosts().stream()
                .filter(isAiling)
                .flatMap(host -> findPeerUrl(host, seen).map(url -> new Need.Startable(host.address(), url)).stream())
                .toList();
        var paths = PeerPaths.of(
                ailing, ailing.stream().map(Need.Startable::peerUrl).collect(Collectors.toSet()), seen);
        var blocked = paths.blocked(prober.probe(paths.probes().toList()));
        var result = new HashMap<Address, List<BlockedPort>>();
        for (var member : ailing) {
            var own = blocked.stream()
                    .filter(found -> found.port().equals(member.peerUrl())
                            || (ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                                    && found.from().contains(member.peerUrl().address())))
                    .toList();
            result.put(member.host(), own);
        }
        return result;
    }

    /// Adds the blocked ports to the symptoms of their hosts.
    static ClusterState withBlockedPorts(ClusterState seen, Map<Address, List<BlockedPort>> blocked) {
        var result = seen;
        for (var host : seen.hosts()) {
            var own = blocked.get(host.address());
            if (own != null && host instanceof HostView.Reached(var address, var evidence, var facts)) {
                result = result.replaceHost(new HostView.Reached(
                        address, evidence, facts.withSymptoms(facts.symptoms().withBlockedPorts(own))));
            }
        }
        return result;
    }

    private static boolean runsIsolated(HostView host, ClusterState seen) {
        return host.unit().filter(HostView.UnitFacts::running).isPresent()
                && switch (ClusterHealth.of(seen)) {
                    case ClusterHealth.Clear health ->
                        health.members().stream()
                                .anyMatch(member -> member.isAt(host.address()) && !health.healthy(member));
                    case ClusterHealth.NoQuorum _ ->
                        seen.endpoints().stream()
                                .map(EndpointView::endpoint)
                                .anyMatch(url -> url.address().equals(host.address()));
                    case ClusterHealth.Blind _ -> false;
                };
    }

    /// Without a quorum nobody tells the member list, so the host's own settings stand in for it.
    private static Optional<Url> findPeerUrl(HostView host, ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? health.members().stream()
                        .filter(member -> member.isAt(host.address()))
                        .flatMap(member -> member.peerUrls().stream())
                        .findFirst()
                : host.unit()
                        .flatMap(unit -> unit.setting("ETCD_INITIAL_ADVERTISE_PEER_URLS"))
                        .flatMap(urls -> Url.parse(urls.split(",", 2)[0]));
    }
}
