package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The actual host of a listed member: the one that answers as it or holds its log, whatever the member list says.
public record Whereabouts(Member member, Address host, HostView.UnitFacts unit) {

    private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "::1");
    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::");
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final LogPattern LOOKUP_LINE = LogPattern.of("lookup ([\\w.-]{1,253})[ :]");

    /// Empty if no host is seen to have the member, or if several are.
    public static Optional<Whereabouts> of(ClusterState seen, ClusterId cluster, Member member) {
        var log = Optional.of(new WalIdentity(member.id(), cluster));
        var answering = seen.answeringAs(member.id()).map(seen::nameOf);
        var hosts = seen.hosts().stream()
                .filter(host -> answering.map(host.address()::equals).orElse(true))
                .filter(host -> host.wal().equals(log))
                .toList();
        var only = Optional.of(hosts).filter(all -> all.size() == 1).map(List::getFirst);
        return only.flatMap(host -> host.unit().map(unit -> new Whereabouts(member, host.address(), unit)));
    }

    /// Finds the voters of the last known member list by the logs on the hosts.
    public static List<Whereabouts> ofStoredVoters(ClusterState seen) {
        var logs = seen.hosts().stream().flatMap(host -> host.wal().stream()).toList();
        return TrustedMemberList.of(seen).members().stream()
                .filter(member -> member.voter() && !member.peerUrls().isEmpty())
                .flatMap(member -> logs.stream()
                        .filter(log -> log.member().equals(member.id()))
                        .findFirst()
                        .flatMap(log -> of(seen, log.cluster(), member))
                        .stream())
                .toList();
    }

    /// Returns the voters if there is no quorum and the member list leads to none of them. One that can be reached
    /// would be enough, because it answers the others over their own connections.
    public static List<Whereabouts> ofVotersIfAllMoved(ClusterState seen) {
        var voters = ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum
                ? ofStoredVoters(seen)
                : List.<Whereabouts>of();
        return voters.size() > 1
                        && voters.stream().allMatch(one -> one.isMisaddressed() || one.hasUnresolvableName(seen))
                ? voters.stream()
                        .sorted(Comparator.comparing(Whereabouts::host))
                        .toList()
                : List.of();
    }

    /// Whether it is listed under a name that its settings no longer have, and that its peers fail to resolve.
    private boolean hasUnresolvableName(ClusterState seen) {
        var listed = member.peerUrls().getFirst().host();
        return peerUrl().filter(url -> !url.host().equalsIgnoreCase(listed)).isPresent()
                && seen.addresses().stream()
                        .flatMap(other -> seen.exam().log(other).stream())
                        .anyMatch(line -> LOOKUP_LINE.captures(line, listed));
    }

    /// Whether it listens at a new peer URL that it advertises, and also at the old one that the member list has.
    public boolean listensAtOldAndNewUrl() {
        var advertised = UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS");
        return peerUrl().filter(listenPeerUrls()::contains).isPresent()
                && member.peerUrls().stream()
                        .allMatch(listed ->
                                !advertised.contains(listed) && listenPeerUrls().contains(listed));
    }

    /// Returns the peer URL that the unit advertises, if it also listens for it and other hosts can use it.
    public Optional<Url> peerUrl() {
        return UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS").stream()
                .filter(url -> !LOOPBACK_HOSTS.contains(url.host()) && !WILDCARD_HOSTS.contains(url.host()))
                .filter(url -> listenPeerUrls().stream()
                        .anyMatch(own -> isSamePort(own, url) && !LOOPBACK_HOSTS.contains(own.host())))
                .findFirst();
    }

    /// Whether no listed URL leads to this member. A name may stand for any address, so it counts as right.
    public boolean isMisaddressed() {
        var advertised = UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS");
        return peerUrl().isPresent()
                && member.peerUrls().stream()
                        .allMatch(listed -> !advertised.contains(listed)
                                && (LOOPBACK_HOSTS.contains(listed.host())
                                        || isAnotherAddress(listed, advertised)
                                        || listenPeerUrls().stream().noneMatch(own -> isSamePort(own, listed))));
    }

    /// Whether the member list has only addresses that are not this host's, as I reach it.
    public boolean hasMoved() {
        return member.peerUrls().stream().allMatch(listed -> isAnotherAddress(listed, List.of()));
    }

    private boolean isAnotherAddress(Url listed, List<Url> advertised) {
        return IPV4.matcher(listed.host()).matches()
                && IPV4.matcher(host.value()).matches()
                && !LOOPBACK_HOSTS.contains(listed.host())
                && !listed.address().equals(host)
                && advertised.stream()
                        .allMatch(url -> IPV4.matcher(url.host()).matches()
                                && !url.host().equals(listed.host()))
                && (advertised.isEmpty()
                        || listenPeerUrls().stream().noneMatch(own -> own.host().equals(listed.host())));
    }

    private List<Url> listenPeerUrls() {
        return UnitUrls.of(unit, "ETCD_LISTEN_PEER_URLS");
    }

    private static boolean isSamePort(Url one, Url other) {
        return one.port() == other.port() && one.scheme().equals(other.scheme());
    }
}
