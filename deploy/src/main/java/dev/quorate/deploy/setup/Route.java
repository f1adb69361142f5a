package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.Address;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How the person's `ssh` gets to a host, as far as the bot can take the same way.
///
/// - `address`: where sshd listens, as the last jump host or this machine names it
/// - `unusable`: the options of `ssh` on this way that the bot lacks
record Route(OpenSsh.Login login, Address address, Optional<Route> jump, List<String> unusable) {
    static final String PROXY_COMMAND = "ProxyCommand";

    Route at(Address other) {
        return new Route(login, other, jump, unusable);
    }

    /// The jump hosts, from this machine outward.
    List<Route> jumps() {
        return jump.map(last ->
                        Stream.concat(last.jumps().stream(), Stream.of(last)).toList())
                .orElse(List.of());
    }

    String place() {
        return place(address, login.port());
    }

    static String place(Address address, int port) {
        return (address.value().contains(":") ? "[" + address + "]" : address.value()) + ":" + port;
    }

    /// The first word of this host's line in known_hosts.
    String pinnedAs() {
        return (login.port() == 22 ? address.value() : "[" + address + "]:" + login.port()).toLowerCase(Locale.ROOT);
    }
}
