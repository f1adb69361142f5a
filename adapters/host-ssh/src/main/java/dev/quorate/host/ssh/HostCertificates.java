package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.SecurityProfile;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;

/// Checks the certificates of hosts. sshj's own check is replaced, because it accepts more than OpenSSH, and cannot
/// fall back on a pinned key.
final class HostCertificates {
    private static final long HOST_TYPE = 2;

    private HostCertificates() {}

    /// Every client with this configuration must verify its host with [PinnedHostKeys].
    static void configure(ConfigImpl config) {
        config.setVerifyHostKeyCertificates(false);
    }

    /// Says in one clause why the certificate bars its host, even if the key inside it is pinned. A post-quantum
    /// signature does not, although sshj cannot check it. `received` is the certificate as the host sent it.
    static Optional<String> findDefect(Certificate<?> certificate, HostKey authority, byte[] received) {
        if (authority.isWeak()) {
            return Optional.of("its host certificate is signed by a DSA key, or by an RSA key of less than 1024 bits");
        }
        return authority.isPostQuantum() || isSignatureValid(certificate, received)
                ? Optional.empty()
                : Optional.of("the signature on its host certificate is not valid");
    }

    /// Says in one clause why the certificate does not identify the host with this lowercase name. The caller checks
    /// who its authority is.
    static Optional<String> findProblem(Certificate<?> certificate, byte[] received, String name, Instant now) {
        if (!isSignatureValid(certificate, received)) {
            return Optional.of("I cannot verify the signature on its host certificate");
        }
        if (certificate.getType() != HOST_TYPE) {
            return Optional.of("it presents a user certificate instead of a host certificate");
        }
        if (certificate.getValidPrincipals().stream().noneMatch(one -> KeyType.CertUtils.matchPattern(name, one))) {
            return Optional.of("its host certificate does not list " + name + " as a principal");
        }
        if (!certificate.getCritOptions().isEmpty()) {
            return Optional.of("its host certificate has critical options");
        }
        var algorithm = readSignatureAlgorithm(certificate);
        return SshAlgorithms.listForSigning().contains(algorithm)
                ? SshUserCertificate.findTimeProblem("its host certificate", certificate, now)
                : Optional.of("its host certificate is signed with " + algorithm + ", which I do not accept");
    }

    /// Empty if the signature is malformed.
    private static String readSignatureAlgorithm(Certificate<?> certificate) {
        try {
            return new Buffer.PlainBuffer(certificate.getSignature()).readString();
        } catch (IOException e) {
            return "";
        }
    }

    /// The signature covers all of the certificate but its last field, which is the signature with its length. Old
    /// algorithms are checked too, because a host with such a certificate can still pass with its pinned key.
    private static boolean isSignatureValid(Certificate<?> certificate, byte[] received) {
        try {
            var algorithm = Factory.Named.Util.create(
                    SecurityProfile.LEGACY.getKeyAlgorithms(), readSignatureAlgorithm(certificate));
            if (algorithm == null) {
                return false;
            }
            var signature = certificate.getSignature();
            var verifier = algorithm.newSignature();
            verifier.initVerify(new Buffer.PlainBuffer(certificate.getSignatureKey()).readPublicKey());
            verifier.update(received, 0, received.length - signature.length - Integer.BYTES);
            return verifier.verify(signature);
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }
}
