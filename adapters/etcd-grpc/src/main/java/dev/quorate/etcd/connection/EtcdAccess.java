package dev.quorate.etcd.connection;

import dev.quorate.core.port.SshTunnelPort;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// The credentials for one cluster, and its snapshot directory, which no other cluster shares. Without `tls`, an
/// `https` endpoint must present a certificate that the Java runtime trusts. With a `tunnel`, every connection
/// goes through it, and closing the adapter closes it.
public record EtcdAccess(
        Optional<Tls> tls,
        Optional<Login> login,
        Path snapshotDirectory,
        SharedEventLoops loops,
        Optional<SshTunnelPort> tunnel) {

    /// Connects directly, with threads of its own.
    public EtcdAccess(Optional<Tls> tls, Optional<Login> login, Path snapshotDirectory) {
        this(tls, login, snapshotDirectory, new SharedEventLoops(), Optional.empty());
    }

    /// PEM files. They are read again when they change, so a renewed certificate needs no restart.
    public record Tls(Path ca, Optional<ClientCertificate> client) {}

    /// The certificate that we present when a member requires client authentication.
    public record ClientCertificate(Path certificate, Path key) {}

    /// An etcd user with the role `root`. The password is fetched at each login and never stored.
    public record Login(String user, Supplier<String> password) {
        public Login {
            if (user.isEmpty()) {
                throw new IllegalArgumentException("a login needs a user");
            }
        }
    }
}
