package dev.quorate.core.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
/// Where a listed member really is: the host that answers as it or holds its log, whatever the member list says.

public record Whereabouts(Member member, Address host, HostView.UnitFacts unit) {

    private static final Set<String> LOCAL = Set.of("localhost", "127.0.0.1", "::1");
    private static final Set<String> EVERYWHERE = Set.of("0.0.0.0", "::");
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    /// Empty if no host is seen to have the member, or if several are.
    public static Optional<Whereabouts> of(ClusterState seen, ClusterId cluster, Member member) {
        var log = Optional.of(new HostView.WalIdentity(member.id(), cluster));
        var answering =
                seen.answeringAs(member.id()).map(view -> view.endpoint().address());
        var hosts = seen.hosts().stream()
                .filter(host -> answering.map(host.address()::equals).orElse(true))
                .filter(host -> host.seen()
                        .flatMap(HostView.Facts::data)
                        .flatMap(HostView.DataDirectory::wal)
                        .equals(log))
                .toList();
        return hosts.size() == 1
                ? hosts.getFirst()
                        .unit()
                        .map(unit -> new Whereabouts(member, hosts.getFirst().address(), unit))
                : Optional.empty();
    }

    /// Returns the peer URL that the unit advertises, if it also listens for it and other hosts can use it.
    public Optional<Url> peerUrl() {
        return UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS").stream()
                .filter(url -> !LOCAL.contains(url.host()) && !EVERYWHERE.contains(url.host()))
                .filter(url ->
                        listening().stream().anyMatch(own -> isSamePort(own, url) && !LOCAL.contains(own.host())))
                .findFirst();
    }

    /// Whether no listed URL leads to this member. A name may stand for any address, so it counts as right.
    public boolean isMisaddressed() {
        var advertised = UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS");
        return peerUrl().isPresent()
                && member.peerUrls().stream()
                        .allMatch(listed -> !advertised.contains(listed)
                                && (LOCAL.contains(listed.host())
                                        || isAnotherAddress(listed, advertised)
                                        || listening().stream().noneMatch(own -> isSamePort(own, listed))));
    }

    /// Whether the member list has only addresses that are not this host's, as I reach it.
    public boolean hasMoved() {
        return member.peerUrls().stream().allMatch(listed -> isAnotherAddress(listed, List.of()));
    }

    private boolean isAnotherAddress(Url listed, List<Url> advertised) {
        return IPV4.matcher(listed.host()).matches()
                && IPV4.matcher(host.value()).matches()
                && !LOCAL.contains(listed.host())
                && !listed.address().equals(host)
                && advertised.stream()
                        .allMatch(url -> IPV4.matcher(url.host()).matches()
                                && !url.host().equals(listed.host()))
                && (advertised.isEmpty()
                        || listening().stream().noneMatch(own -> own.host().equals(listed.host())));
    }

    private List<Url> listening() {
        return UnitUrls.of(unit, "ETCD_LISTEN_PEER_URLS");
    }

    private static boolean isSamePort(Url one, Url other) {
        return one.port() == other.port() && one.scheme().equals(other.scheme());
    }
}
