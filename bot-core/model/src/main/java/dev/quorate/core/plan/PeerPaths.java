package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.UnstartedMember;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.BlockedPort;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The connections between the members that a plan starts and the members that they must talk to: the healthy voters,
/// and each other.
///
/// Two members with their data need only one direction, since each answers over the other's connection. A newcomer
/// needs both.
public record PeerPaths(List<Link> links) {
    /// `host` is empty if the bot has no login there.
    private record Peer(Url url, Optional<Address> host, boolean hidesItsPort) {}

    private record Link(Peer started, Peer other, boolean bothWays) {
        List<Direction> bothDirections() {
            return List.of(new Direction(other, started), new Direction(started, other));
        }
    }

    private record Direction(Peer from, Peer to) {
        Optional<Probe> connectionProbe() {
            return from.host().filter(_ -> !to.hidesItsPort()).map(host -> new Probe.Connection(host, to.url()));
        }

        Optional<Probe> listenerProbe() {
            return to.host().map(host -> new Probe.Listener(host, to.url().port()));
        }

        /// Returns why no connection gets through, if that is certain.
        Optional<String> explainBlock(Map<Probe, Probe.Result> results) {
            return connectionProbe().map(results::get).flatMap(result -> switch (result) {
                case Probe.Result.Unmet(var why) -> Optional.of(why);
                case Probe.Result.Reset _ ->
                    listenerProbe()
                            .map(results::get)
                            .filter(Probe.Result.Met.class::isInstance)
                            .map(_ -> "the connection is refused although a process listens there");
                case Probe.Result.Met _, Probe.Result.Untried _, Probe.Result.Unreached _ -> Optional.empty();
            });
        }

        boolean wasProbed(Map<Probe, Probe.Result> results) {
            return connectionProbe()
                    .map(results::get)
                    .filter(result ->
                            !(result instanceof Probe.Result.Untried || result instanceof Probe.Result.Unreached))
                    .isPresent();
        }
    }

    /// `newcomers` are the peer URLs of those that need both directions.
    public static PeerPaths of(List<Need.Startable> starts, Set<Url> newcomers, ClusterState seen) {
        return of(starts, newcomers, Map.of(), seen);
    }

    /// `moving` has the peer URLs that the plan gives to members. Nobody may listen at their listed ones.
    static PeerPaths of(List<Need.Startable> starts, Set<Url> newcomers, Map<MemberId, Url> moving, ClusterState seen) {
        var peers = new LinkedHashMap<Url, Peer>();
        starts.forEach(start -> peers.putIfAbsent(start.peerUrl(), toPeer(start.peerUrl(), start.host(), seen)));
        var started = List.copyOf(peers.values());
        findPartners(starts, seen).stream()
                .map(voter -> Optional.ofNullable(moving.get(voter.id()))
                        .map(url -> voter.withPeerUrls(List.of(url)).withLabel(Optional.empty()))
                        .orElse(voter))
                .filter(voter -> voter.peerUrls().stream().noneMatch(peers::containsKey))
                .forEach(voter -> peers.put(voter.peerUrls().getFirst(), toPeer(voter, seen)));
        var all = List.copyOf(peers.values());
        return new PeerPaths(started.stream()
                .flatMap(one -> all.subList(all.indexOf(one) + 1, all.size()).stream()
                        .map(other ->
                                new Link(one, other, newcomers.contains(one.url()) || newcomers.contains(other.url()))))
                .toList());
    }

    /// Without a quorum, only a member that was added joins the voters that run now.
    private static List<Member> findPartners(List<Need.Startable> starts, ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            return health.healthyVoters();
        }
        var isJoin = starts.stream()
                .allMatch(start -> UnstartedMember.at(start.host(), seen).isPresent());
        return TrustedMemberList.of(seen).members().stream()
                .filter(member -> isJoin
                        && member.voter()
                        && seen.answeringAs(member.id()).isPresent())
                .toList();
    }

    private static Peer toPeer(Member voter, ClusterState seen) {
        var host = seen.hosts().stream()
                .filter(view -> view.seen().isPresent())
                .map(HostView::address)
                .filter(voter::isAt)
                .findFirst();
        return new Peer(voter.peerUrls().getFirst(), host, false);
    }

    /// docker and podman open a published port, past the host's firewall, only while the container runs.
    private static Peer toPeer(Url url, Address host, ClusterState seen) {
        var hidden = seen.unit(host)
                .filter(unit ->
                        !unit.running() && unit.supervisor().unitContainer().isPresent())
                .filter(unit -> unit.arguments().stream().anyMatch(word -> word.matches("-p.*|--publish(=.*)?")));
        return new Peer(url, Optional.of(host), hidden.isPresent());
    }

    private Stream<Direction> directions() {
        return links.stream().flatMap(link -> link.bothDirections().stream());
    }

    public Stream<Probe> probes() {
        return directions()
                .flatMap(direction ->
                        Stream.concat(direction.connectionProbe().stream(), direction.listenerProbe().stream()));
    }

    /// Returns each port whose blocking stands in the way, with all who cannot reach it.
    public List<BlockedPort> blocked(Map<Probe, Probe.Result> results) {
        Predicate<Direction> isBlocked =
                direction -> direction.explainBlock(results).isPresent();
        var byPort = links.stream()
                .filter(link ->
                        link.bothWays() || link.bothDirections().stream().allMatch(isBlocked))
                .flatMap(link -> link.bothDirections().stream())
                .filter(isBlocked)
                .collect(Collectors.groupingBy(
                        direction -> direction.to().url(), LinkedHashMap::new, Collectors.toList()));
        var blocked = new ArrayList<BlockedPort>();
        byPort.forEach((port, paths) -> {
            var from = paths.stream().map(direction -> direction.from().url().address());
            var why = paths.getFirst().explainBlock(results).orElseThrow();
            blocked.add(new BlockedPort(port, from.toList(), why));
        });
        return List.copyOf(blocked);
    }

    /// Names what was tried, if anything.
    Optional<String> describeProbedPaths(Map<Probe, Probe.Result> results) {
        if (directions().noneMatch(direction -> direction.wasProbed(results))) {
            return Optional.empty();
        }
        var areAllOpen = directions()
                .allMatch(path ->
                        path.wasProbed(results) && path.explainBlock(results).isEmpty());
        return Optional.of(areAllOpen ? "the peer port in both directions" : "the peer port");
    }

    Optional<String> describeUnprobedPaths(Map<Probe, Probe.Result> results) {
        var paths = directions()
                .filter(direction -> !direction.wasProbed(results))
                .map(direction -> "from " + direction.from().url().host() + " to "
                        + direction.to().url().host())
                .toList();
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of("I could not check the peer port " + String.join(", ", paths) + ".");
    }
}
