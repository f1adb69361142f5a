package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.members.Address;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The answers of the resolver, and what they say about two names. Pure.
public record DnsAnswers(Map<Address, Set<Address>> addresses) {
    static final DnsAnswers NONE = new DnsAnswers(Map.of());

    public DnsAnswers {
        addresses = Map.copyOf(addresses);
    }

    /// Whether they are spelled alike or share an IP address.
    boolean areSameHost(Address one, Address other) {
        return normalize(one).equals(normalize(other)) || !Collections.disjoint(addressesOf(one), addressesOf(other));
    }

    /// Whether both resolve, and to different addresses. One machine can still have both.
    boolean resolveDifferently(Address one, Address other) {
        return !addressesOf(one).isEmpty() && !addressesOf(other).isEmpty() && !areSameHost(one, other);
    }

    /// Whether one is the other without its domain, as `node2` and `node2.example.com` are.
    boolean isShortNameOf(Address one, Address other) {
        return !one.isIpAddress()
                && !other.isIpAddress()
                && !resolveDifferently(one, other)
                && (normalize(one).startsWith(normalize(other) + ".")
                        || normalize(other).startsWith(normalize(one) + "."));
    }

    public Set<Address> addressesOf(Address name) {
        return addresses.getOrDefault(name, Set.of());
    }

    private static String normalize(Address address) {
        return address.value().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }
}
