package dev.quorate.core.cluster;

import java.util.List;

/// An entry of the cluster's member list. `name` and `clientUrls` are empty until the member has started once. The
/// list shows a dead member as "started", too.
public record Member(MemberId id, String name, List<Url> peerUrls, List<Url> clientUrls, boolean learner)
        implements Comparable<Member> {
    public Member {
        peerUrls = peerUrls.stream().sorted().toList();
        clientUrls = clientUrls.stream().sorted().toList();
    }

    public boolean voter() {
        return !learner;
    }

    public boolean started() {
        return !name.isEmpty();
    }

    /// Case does not matter in the name of a host.
    public boolean isAt(Address address) {
        return isAt(address, peerUrls) || isAt(address, clientUrls);
    }

    private static boolean isAt(Address address, List<Url> urls) {
        for (var url : urls) {
            if (url.host().equalsIgnoreCase(address.value())) {
                return true;
            }
        }
        return false;
    }

    public boolean hasPeerUrlAt(Address address) {
        return isAt(address, peerUrls);
    }

    public boolean hasPeerUrl(Url url) {
        return peerUrls.contains(url);
    }

    /// Returns the member's host, for messages. Ids and names alone mean nothing to someone paged at night.
    /// A peer URL on loopback names no host, so a client URL stands in for it.
    public String where() {
        if (peerUrls.isEmpty()) {
            return id.hex();
        }
        var peer = peerUrls.getFirst();
        if (!peer.address().isLocal()) {
            return peer.host();
        }
        return clientUrls.stream()
                .filter(url -> !url.address().isLocal())
                .findFirst()
                .orElse(peer)
                .host();
    }

    /// Its host, as a command names it.
    public Address address() {
        return new Address(where());
    }

    /// Like `where`, and with the client port where members may share the host.
    public String endpoint() {
        return clientUrls.stream()
                .filter(url -> url.host().equals(where()))
                .map(Url::brief)
                .findFirst()
                .orElse(where());
    }

    @Override
    public int compareTo(Member other) {
        return id.compareTo(other.id);
    }
}
