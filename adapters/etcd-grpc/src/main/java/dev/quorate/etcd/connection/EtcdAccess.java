package dev.quorate.etcd.connection;

import dev.quorate.core.port.SshTunnelPort;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// The credentials for one cluster, and its snapshot directory, which no other cluster shares. Without `tls`, an
/// `https` endpoint must present a certificate that the Java runtime trusts. With a `tunnel`, every connection
/// that it carries goes through it, and closing the adapter closes it.
public record EtcdAccess(
        Optional<Tls> tls,
        Optional<Login> login,
        Path snapshotDirectory,
        SharedEventLoops loops,
        Optional<SshTunnelPort> tunnel,
        RemoteCredentials remote) {

    /// The service that keeps the certificates or the password. It is asked before a member's time to answer begins.
    public interface RemoteCredentials {
        /// Waits only while there are none yet. Returns a clause that says why there are still none.
        Optional<String> fetch();
    }

    /// The sources are read again at each use, so a renewed certificate needs no restart.
    public record Tls(PemSource ca, Supplier<Optional<ClientCertificate>> currentClient) {
        public Tls(Path ca, Optional<ClientCertificate> client) {
            this(new PemSource.InFile(ca), () -> client);
        }

        public Optional<ClientCertificate> client() {
            return currentClient.get();
        }
    }

    /// The certificate that we present when a member requires client authentication.
    public record ClientCertificate(PemSource certificate, PemSource key) {
        public ClientCertificate(Path certificate, Path key) {
            this(new PemSource.InFile(certificate), new PemSource.InFile(key));
        }
    }

    /// An etcd user with the role `root`. The password is fetched at each login and never stored. Fetching it may
    /// throw [CredentialsUnavailableException].
    public record Login(String user, Supplier<String> password) {
        public Login {
            if (user.isEmpty()) {
                throw new IllegalArgumentException("a login needs a user");
            }
        }
    }
}
