package dev.quorate.core.cluster.certificates;

import java.time.Instant;
import java.util.Optional;

/// What the bot is configured to show to a cluster, as far as it is no secret.
public record Credentials(Optional<Pem> authority, Optional<Identity> identity, Optional<String> user) {

    public static final Credentials NONE = new Credentials(Optional.empty(), Optional.empty(), Optional.empty());

    public boolean expiresBefore(Instant time) {
        return identity.flatMap(own -> own.certificate().content())
                .filter(chain -> chain.until().isBefore(time))
                .isPresent();
    }

    /// A file with certificates. `content` is empty if it cannot be read or holds no certificate.
    public record Pem(String path, Optional<CertificateChain> content) {
        /// Without a login, etcd takes the common name of a client's certificate for the user.
        public Optional<String> commonName() {
            return content.flatMap(CertificateChain::commonName);
        }
    }

    public record Identity(Pem certificate, String keyPath, Key key) {}

    public enum Key {
        FITS,
        UNUSABLE,
        OF_ANOTHER_CERTIFICATE
    }
}
