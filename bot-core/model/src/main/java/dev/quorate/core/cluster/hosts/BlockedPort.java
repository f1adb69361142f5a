package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import java.util.List;

/// A peer port that these hosts cannot connect to. `why` is one clause.
public record BlockedPort(Url port, List<Address> from, String why) {
    public BlockedPort {
        from = from.stream().sorted().toList();
    }

    public String words() {
        return describeSources() + " cannot connect to peer port " + port.port() + " on " + port.host() + ": " + why
                + ".";
    }

    /// Returns what to check, with the final period.
    public String cure() {
        return "the firewalls and the route from " + describeSources() + " to " + port.host() + ", TCP port "
                + port.port() + ".";
    }

    private String describeSources() {
        return String.join(" and ", from.stream().map(Address::value).toList());
    }
}
