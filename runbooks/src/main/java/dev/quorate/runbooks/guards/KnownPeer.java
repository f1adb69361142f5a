package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
import java.util.List;
import java.util.stream.Collectors;

/// A member, as far as it is known without a quorum and without a login.
record KnownPeer(String name, Url peerUrl, List<Url> clients) {
    static KnownPeer of(Member member) {
        var name = Address.isValid(member.name()) ? member.name() : member.id().hex();
        return new KnownPeer(name, member.peerUrls().getFirst(), member.clientUrls());
    }

    Address host() {
        return peerUrl.address();
    }

    boolean isNamed(String word) {
        return name.equals(word)
                || peerUrl.host().equals(word)
                || clients.stream().anyMatch(url -> url.host().equals(word));
    }

    /// Without a list the endpoints have to do. Other hosts of the configuration are no members.
    static List<KnownPeer> listPeers(ClusterState seen, List<Member> voters) {
        return voters.isEmpty()
                ? seen.endpoints().stream()
                        .map(EndpointView::endpoint)
                        .map(url -> new KnownPeer(url.host(), new Url(url.scheme(), url.host(), 2380), List.of()))
                        .distinct()
                        .toList()
                : voters.stream().map(KnownPeer::of).toList();
    }

    static String listHosts(List<KnownPeer> seats) {
        return seats.stream().map(peer -> peer.host().value()).collect(Collectors.joining(", "));
    }
}
