package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The answers of the resolver, and what they say about two names. Pure.
public record Resolved(Map<Address, Set<Address>> addresses) {
    static final Resolved NOTHING = new Resolved(Map.of());

    public Resolved {
        addresses = Map.copyOf(addresses);
    }

    /// Whether they are spelled alike or share an IP address.
    boolean areOne(Address one, Address other) {
        return spelling(one).equals(spelling(other)) || !Collections.disjoint(of(one), of(other));
    }

    /// Whether both resolve, and to different addresses. One machine can still have both.
    boolean differ(Address one, Address other) {
        return !of(one).isEmpty() && !of(other).isEmpty() && !areOne(one, other);
    }

    /// Whether one is the other without its domain, as `node2` and `node2.example.com` are.
    boolean isShortFor(Address one, Address other) {
        return !one.isIpAddress()
                && !other.isIpAddress()
                && !differ(one, other)
                && (spelling(one).startsWith(spelling(other) + ".")
                        || spelling(other).startsWith(spelling(one) + "."));
    }

    public Set<Address> of(Address name) {
        return addresses.getOrDefault(name, Set.of());
    }

    private static String spelling(Address address) {
        return address.value().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }
}
