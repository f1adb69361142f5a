package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;

/// Checks the certificates of hosts. sshj's own check is replaced, because it cannot fall back on a
/// pinned key.
final class HostCertificates {
    /// An RSA certificate has one type, but is negotiated under the name of its signature.
    static final List<String> RSA_WITH_SHA_2 =
            List.of("rsa-sha2-512-cert-v01@openssh.com", "rsa-sha2-256-cert-v01@openssh.com");

    private static final long HOST_TYPE = 2;
    private static final List<String> SHA_1 = List.of("ssh-rsa", "ssh-rsa-cert-v01@openssh.com");
    private static final List<String> DSA = List.of("ssh-dss");

    private HostCertificates() {}

    /// Every client with this configuration must verify its host with [PinnedHostKeys].
    static void configure(ConfigImpl config) {
        config.setVerifyHostKeyCertificates(false);
    }

    /// Says in one clause why the certificate does not identify this host. The caller checks who its authority is.
    /// `received` is the certificate as the host sent it.
    static Optional<String> findProblem(Certificate<?> certificate, byte[] received, String host, Instant now) {
        if (certificate.getType() != HOST_TYPE) {
            return Optional.of("it presents a user certificate instead of a host certificate");
        }
        if (!acceptsName(certificate, host) && !acceptsName(certificate, host.toLowerCase(Locale.ROOT))) {
            return Optional.of("its host certificate does not list " + host + " as a principal");
        }
        return isSignatureValid(certificate, received)
                ? SshUserCertificate.findTimeProblem("its host certificate", certificate, now)
                : Optional.of("the signature on its host certificate is not valid");
    }

    /// Says in one clause why OpenSSH refuses a certificate in which [#findProblem] finds nothing.
    static Optional<String> findWeakness(Certificate<?> certificate, String host) {
        var name = host.toLowerCase(Locale.ROOT);
        var found = new ArrayList<String>();
        if (certificate.getValidPrincipals().isEmpty()) {
            found.add("lists no principals (refused since OpenSSH 10.3)");
        } else if (!acceptsName(certificate, name)) {
            found.add("does not list " + name + " in lowercase as a principal");
        }
        if (!certificate.getCritOptions().isEmpty()) {
            found.add("has critical options ("
                    + String.join(", ", certificate.getCritOptions().keySet()) + ")");
        }
        if (isSignedWith(certificate, SHA_1)) {
            found.add("is signed with SHA-1 (ssh-rsa)");
        } else if (isSignedWith(certificate, DSA)) {
            found.add("is signed with DSA (ssh-dss)");
        }
        return found.isEmpty() ? Optional.empty() : Optional.of("its host certificate " + String.join(" and ", found));
    }

    /// Says in one clause how to replace the certificate. The command keeps those principals that are safe to paste.
    static String describeSigning(Certificate<?> certificate, String host) {
        var principals = Stream.concat(
                        Stream.of(host.toLowerCase(Locale.ROOT)), certificate.getValidPrincipals().stream())
                .filter(name -> name.matches("[\\w.:*?-]+"))
                .distinct()
                .collect(Collectors.joining(","));
        return "sign its " + KeyType.fromKey(certificate.getKey()) + " host key again"
                + (isSignedWith(certificate, DSA) ? " with a new Ed25519 authority" : "")
                + ", install the certificate, and reload sshd: `ssh-keygen -s CA_KEY"
                + (isSignedWith(certificate, SHA_1) ? " -t rsa-sha2-512" : "")
                + " -h -I " + host + " -n '" + principals + "' HOST_KEY.pub`";
    }

    /// Letter case matters. A certificate without principals accepts every name.
    static boolean acceptsName(Certificate<?> certificate, String host) {
        var names = certificate.getValidPrincipals();
        return names.isEmpty() || names.stream().anyMatch(name -> KeyType.CertUtils.matchPattern(host, name));
    }

    /// Whether the signature is known to be wrong. sshj cannot check every algorithm, such as a security key's.
    static boolean isForged(Certificate<?> certificate, byte[] received) {
        return Factory.Named.Util.getNames(KeyType.CertUtils.ALL_SIGNATURES)
                        .contains(readSignatureAlgorithm(certificate))
                && !isSignatureValid(certificate, received);
    }

    private static boolean isSignedWith(Certificate<?> certificate, List<String> algorithms) {
        return algorithms.contains(readSignatureAlgorithm(certificate));
    }

    /// Empty if the signature is malformed.
    private static String readSignatureAlgorithm(Certificate<?> certificate) {
        try {
            return new Buffer.PlainBuffer(certificate.getSignature()).readString();
        } catch (IOException e) {
            return "";
        }
    }

    /// The signature covers all of the certificate but its last field, which is the signature with its length.
    private static boolean isSignatureValid(Certificate<?> certificate, byte[] received) {
        try {
            var signature = certificate.getSignature();
            var verifier =
                    Factory.Named.Util.create(KeyType.CertUtils.ALL_SIGNATURES, readSignatureAlgorithm(certificate));
            if (verifier == null) {
                return false;
            }
            verifier.initVerify(new Buffer.PlainBuffer(certificate.getSignatureKey()).readPublicKey());
            verifier.update(received, 0, received.length - signature.length - Integer.BYTES);
            return verifier.verify(signature);
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }
}
