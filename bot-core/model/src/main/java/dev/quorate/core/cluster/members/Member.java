package dev.quorate.core.cluster.members;

import dev.quorate.core.annotation.Copyable;
import java.util.List;
import java.util.Optional;

/// An entry of the cluster's member list. `name` and `clientUrls` are empty until the member has started once. The
/// list shows a dead member as "started", too.
///
/// - `label`: what an observation calls a member that shares its host, such as `127.0.0.1:22379`. It is no host
@Copyable
public record Member(
        MemberId id, String name, List<Url> peerUrls, List<Url> clientUrls, boolean learner, Optional<Address> label)
        implements Comparable<Member>, MemberBuilder.With {
    public static Member of(MemberId id, String name, List<Url> peerUrls, List<Url> clientUrls, boolean learner) {
        return new Member(id, name, peerUrls, clientUrls, learner, Optional.empty());
    }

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

    public Member labeledAs(Address own) {
        return withLabel(Optional.of(own));
    }

    /// Whether this is its host or its label. Case does not matter in the name of a host.
    public boolean isAt(Address address) {
        return isAt(address, peerUrls) || isAt(address, clientUrls) || label.equals(Optional.of(address));
    }

    /// Whether this address means this member, and no neighbor on its host.
    public boolean isCalled(Address address) {
        return label.map(address::equals).orElseGet(() -> isAt(address));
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

    /// Returns the member's host or its label, for messages. Ids and names alone mean nothing to someone paged at
    /// night.
    public String where() {
        return label.map(Address::value).orElseGet(this::findHost);
    }

    /// Returns its host, which other members may share.
    public Address host() {
        return new Address(findHost());
    }

    /// A peer URL on loopback names no host, so a client URL stands in for it.
    private String findHost() {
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

    /// Its host or its label, as a command names it.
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
