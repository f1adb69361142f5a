package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How the person's `ssh` gets to a host, as far as the bot can take the same way.
///
/// - `address`: where sshd listens, as the last jump host or this machine names it
/// - `unusable`: the options of `ssh` on this way that the bot lacks
record SshRoute(OpenSsh.Login login, Address address, Optional<SshRoute> jump, List<String> unusable) {
    static final String PROXY_COMMAND = "ProxyCommand";

    SshRoute withAddress(Address other) {
        return new SshRoute(login, other, jump, unusable);
    }

    /// The jump hosts, from this machine outward.
    List<SshRoute> jumps() {
        return jump.map(last ->
                        Stream.concat(last.jumps().stream(), Stream.of(last)).toList())
                .orElse(List.of());
    }

    String hostAndPort() {
        return hostAndPort(address, login.port());
    }

    static String hostAndPort(Address address, int port) {
        return (address.value().contains(":") ? "[" + address + "]" : address.value()) + ":" + port;
    }

    /// Returns this host's entry under `hosts`, for a cluster with this port and these jump hosts.
    String formatEntry(int usualPort, List<String> usualJumps) {
        return "\"" + login.host() + "\": {" + String.join(", ", listOverrides(usualPort, usualJumps)) + "}";
    }

    List<String> listOverrides(int usualPort, List<String> usualJumps) {
        var keys = new ArrayList<String>();
        if (!address.equals(login.host())) {
            keys.add("address: \"" + address + "\"");
        }
        if (login.port() != usualPort) {
            keys.add("port: " + login.port());
        }
        if (!jumps().stream().map(SshRoute::hostAndPort).toList().equals(usualJumps)) {
            keys.add("jump: " + formatJumps());
        }
        return keys;
    }

    String formatJumps() {
        var logins = jumps().stream().map(one -> "\"" + AccessScripts.JUMP_USER + "@" + one.hostAndPort() + "\"");
        return jump.isEmpty() ? "none" : logins.toList().toString();
    }

    /// The first word of this host's line in known_hosts.
    String knownHostsName() {
        return (login.port() == 22 ? address.value() : "[" + address + "]:" + login.port()).toLowerCase(Locale.ROOT);
    }
}
