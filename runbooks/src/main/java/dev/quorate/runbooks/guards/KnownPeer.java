package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.stream.Collectors;

/// A member, as far as it is known without a quorum and without a login.
///
/// - `peerUrl`: for a shell. Without a member list, it has variables that the person must set
record KnownPeer(String name, Address host, String peerUrl, List<Url> clients) {
    static KnownPeer of(Member member) {
        var name = Address.isValid(member.name()) ? member.name() : member.id().hex();
        var url = member.peerUrls().getFirst();
        return new KnownPeer(
                name,
                member.label().orElse(url.address()),
                url.toString(),
                member.label().isPresent() ? List.of() : member.clientUrls());
    }

    private static KnownPeer at(Address name, Address host) {
        var inUrl = host.value().contains(":") ? "[" + host + "]" : host.value();
        return new KnownPeer(name.value(), name, "$PEER_SCHEME://" + inUrl + ":$PEER_PORT", List.of());
    }

    boolean isNamed(String word) {
        return name.equals(word)
                || host.value().equals(word)
                || clients.stream().anyMatch(url -> url.host().equals(word));
    }

    /// Without a list the endpoints have to do. Other hosts of the configuration are no members.
    static List<KnownPeer> listPeers(ClusterState seen, List<Member> voters) {
        return voters.isEmpty()
                ? seen.endpoints().stream()
                        .map(view -> at(seen.nameOf(view), view.endpoint().address()))
                        .distinct()
                        .toList()
                : voters.stream().map(KnownPeer::of).toList();
    }

    static String listHosts(List<KnownPeer> seats) {
        return seats.stream().map(peer -> peer.host().value()).collect(Collectors.joining(", "));
    }
}
