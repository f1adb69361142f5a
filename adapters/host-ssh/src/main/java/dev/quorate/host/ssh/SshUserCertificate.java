package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;

/// An OpenSSH certificate of ours. `name` says where it is, for people.
public final class SshUserCertificate {
    private final String name;
    private final byte[] blob;
    private final Certificate<?> content;

    private SshUserCertificate(String name, byte[] blob, Certificate<?> content) {
        this.name = name;
        this.blob = blob;
        this.content = content;
    }

    /// Empty if this is a plain key, or damaged.
    static Optional<SshUserCertificate> of(String name, byte[] blob) {
        try {
            return new Buffer.PlainBuffer(blob).readPublicKey() instanceof Certificate<?> content
                    ? Optional.of(new SshUserCertificate(name, blob, content))
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /// Reads the certificate that lies beside a private key.
    static Optional<SshUserCertificate> readBeside(Path key) {
        try {
            var words = Files.readString(certificateFile(key)).strip().split("\\s+", 3);
            return of(certificateFile(key).toString(), Base64.getDecoder().decode(words[words.length > 1 ? 1 : 0]));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Says in one clause why the certificate beside this key is of no use. Empty if it is valid, or if there is none.
    public static Optional<String> findProblemBeside(Path key, Instant now) {
        return Files.exists(certificateFile(key))
                ? readBeside(key)
                        .map(certificate -> certificate.findProblem(now))
                        .orElseGet(() -> Optional.of(certificateFile(key) + " is not an SSH certificate"))
                : Optional.empty();
    }

    private static Path certificateFile(Path key) {
        return key.resolveSibling(key.getFileName() + "-cert.pub");
    }

    Optional<String> findProblem(Instant now) {
        return findTimeProblem("the certificate " + name, content, now);
    }

    /// Says in one clause that a certificate has expired, or is not valid yet. `subject` names the certificate.
    @SuppressWarnings("JavaUtilDate") // sshj's type
    static Optional<String> findTimeProblem(String subject, Certificate<?> certificate, Instant now) {
        var from = certificate.getValidAfter().toInstant();
        var until = certificate.getValidBefore().toInstant();
        if (!now.isBefore(until)) {
            return Optional.of(subject + " expired at " + until);
        }
        return now.isBefore(from) ? Optional.of(subject + " is not valid before " + from) : Optional.empty();
    }

    boolean matchesKey(PublicKey key) {
        return HostKey.of(content).equals(HostKey.of(key));
    }

    String name() {
        return name;
    }

    byte[] blob() {
        return blob.clone();
    }
}
