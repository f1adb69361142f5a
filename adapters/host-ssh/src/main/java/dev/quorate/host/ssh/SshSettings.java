package dev.quorate.host.ssh;

import dev.quorate.core.cluster.members.Address;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// How the hosts of one cluster are reached.
///
/// - `logins`: the login for each host
/// - `clientPorts`: etcd's client port on each host, 2379 by default; distinguishes it from another etcd there
public record SshSettings(Function<Address, Login> logins, Map<Address, Integer> clientPorts) {
    public SshSettings {
        clientPorts = Map.copyOf(clientPorts);
    }

    /// One sshd, and who logs in there.
    ///
    /// - `knownHosts`: the pinned keys of the hosts or of their certificate authority; nothing is ever added to it
    /// - `jump`: the jump host that connects to this sshd, which may have a jump host itself
    public record Login(Address address, int port, String user, Keys keys, Path knownHosts, Optional<Login> jump) {}

    /// What proves who we are, in the order in which it is offered.
    ///
    /// - `file`: a private key that nobody else can read; a `-cert.pub` beside it is offered first
    /// - `passphrase`: a file with the passphrase of that key
    /// - `agent`: the socket of an ssh-agent
    public record Keys(Optional<Path> file, Optional<Path> passphrase, Optional<Path> agent) {}

    public Login loginFor(Address host) {
        return logins.apply(host);
    }
}
