package dev.quorate.host.ssh;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.signature.SignatureRSA;

/// Negotiates and checks the certificates of hosts. sshj's own check is replaced: it is skipped if the host chooses a
/// Diffie-Hellman group exchange, and it takes a user's certificate for a host's.
final class HostCertificates {
    /// sshj knows RSA certificates only with SHA-1, which OpenSSH has not offered since 8.8.
    static final List<Factory.Named<KeyAlgorithm>> RSA_WITH_SHA_2 = List.of(
            new KeyAlgorithms.Factory(
                    "rsa-sha2-512-cert-v01@openssh.com", new SignatureRSA.FactoryRSASHA512(), KeyType.RSA_CERT),
            new KeyAlgorithms.Factory(
                    "rsa-sha2-256-cert-v01@openssh.com", new SignatureRSA.FactoryRSASHA256(), KeyType.RSA_CERT));

    private static final long HOST_TYPE = 2;

    private HostCertificates() {}

    /// Every client with this configuration must verify its host with [PinnedHostKeys].
    static void configure(ConfigImpl config) {
        var algorithms = new ArrayList<>(config.getKeyAlgorithms());
        var names = Factory.Named.Util.getNames(algorithms);
        algorithms.addAll(names.indexOf(KeyType.RSA_CERT.toString()), RSA_WITH_SHA_2);
        config.setKeyAlgorithms(algorithms);
        config.setVerifyHostKeyCertificates(false);
    }

    /// Says in one clause why the certificate does not identify this host. The caller checks who its authority is.
    static Optional<String> findProblem(Certificate<?> certificate, String host, Instant now) {
        var names = certificate.getValidPrincipals();
        if (certificate.getType() != HOST_TYPE) {
            return Optional.of("it presents a user certificate instead of a host certificate");
        }
        if (!names.isEmpty() && names.stream().noneMatch(name -> KeyType.CertUtils.matchPattern(host, name))) {
            return Optional.of("its host certificate does not list " + host + " as a principal");
        }
        return isSignatureValid(certificate)
                ? SshUserCertificate.findTimeProblem("its host certificate", certificate, now)
                : Optional.of("the signature on its host certificate is not valid");
    }

    /// The signature covers all of the certificate but its last field, which is the signature with its length.
    private static boolean isSignatureValid(Certificate<?> certificate) {
        try {
            var signature = certificate.getSignature();
            var algorithm = new Buffer.PlainBuffer(signature).readString();
            var verifier = Factory.Named.Util.create(KeyType.CertUtils.ALL_SIGNATURES, algorithm);
            if (verifier == null) {
                return false;
            }
            var encoded = PinnedHostKeys.encodeKey(certificate);
            verifier.initVerify(new Buffer.PlainBuffer(certificate.getSignatureKey()).readPublicKey());
            verifier.update(encoded, 0, encoded.length - signature.length - Integer.BYTES);
            return verifier.verify(signature);
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }
}
