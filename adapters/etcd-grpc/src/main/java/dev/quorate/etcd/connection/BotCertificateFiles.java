package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.network.PrivateKeys;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Map;
import java.util.Optional;

/// The bot's certificate files as they are now. `key` is there if it belongs to the client certificate.
public record BotCertificateFiles(Credentials credentials, Optional<PrivateKey> key) {
    /// Reads the files again. Testing the key costs as much as a handshake, so a pair that was `known` to fit is not
    /// tested.
    public static BotCertificateFiles read(EtcdAccess access, Optional<BotCertificateFiles> known) {
        try {
            return readAvailable(access, known);
        } catch (CredentialsUnavailableException _) {
            return new BotCertificateFiles(Credentials.NONE, Optional.empty());
        }
    }

    private static BotCertificateFiles readAvailable(EtcdAccess access, Optional<BotCertificateFiles> known) {
        var authority = access.tls().map(tls -> readPem(tls.ca()));
        var user = access.login().map(EtcdAccess.Login::user);
        var client = access.tls().flatMap(EtcdAccess.Tls::client);
        if (client.isEmpty()) {
            return new BotCertificateFiles(new Credentials(authority, Optional.empty(), user), Optional.empty());
        }
        var certificate = readPem(client.get().certificate());
        var publicKey = certificate.content().map(chain -> chain.leaf().getPublicKey());
        var key = publicKey.flatMap(own -> readPrivateKey(client.get(), own));
        var isKnown = known.filter(
                        last -> last.key().equals(key) && last.certificate().equals(certificate.content()))
                .isPresent();
        var fitting = key.filter(one -> isKnown || isKeyPair(one, publicKey.orElseThrow()));
        var state = fitting.isPresent()
                ? Credentials.Key.FITS
                : key.isPresent() ? Credentials.Key.OF_ANOTHER_CERTIFICATE : Credentials.Key.UNUSABLE;
        var identity = new Credentials.Identity(certificate, client.get().key().name(), state);
        return new BotCertificateFiles(new Credentials(authority, Optional.of(identity), user), fitting);
    }

    public static Optional<String> readCommonName(EtcdAccess access) {
        return access.tls()
                .flatMap(EtcdAccess.Tls::client)
                .flatMap(client -> readPem(client.certificate()).commonName());
    }

    private static Credentials.Pem readPem(PemSource source) {
        try {
            return new Credentials.Pem(source.name(), CertificateChain.parse(source.read()));
        } catch (IOException _) {
            return new Credentials.Pem(source.name(), Optional.empty());
        }
    }

    private static Optional<PrivateKey> readPrivateKey(EtcdAccess.ClientCertificate client, PublicKey certificateKey) {
        try {
            return Optional.of(PrivateKeys.parse(client.key().read(), certificateKey));
        } catch (IOException | GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    /// The two belong together if what one signs the other verifies.
    private static boolean isKeyPair(PrivateKey key, PublicKey publicKey) {
        var algorithm = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA").get(key.getAlgorithm());
        if (algorithm == null) {
            return true;
        }
        try {
            var signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            var signed = signature.sign();
            signature.initVerify(publicKey);
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    Optional<CertificateChain> authority() {
        return credentials.authority().flatMap(Credentials.Pem::content);
    }

    Optional<CertificateChain> certificate() {
        return credentials.identity().flatMap(identity -> identity.certificate().content());
    }

    @Override
    public String toString() {
        return credentials.toString();
    }
}
