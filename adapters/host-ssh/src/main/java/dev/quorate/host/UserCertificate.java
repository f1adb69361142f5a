package dev.quorate.host;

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
public final class UserCertificate {
    private final String name;
    private final byte[] blob;
    private final Certificate<?> content;

    private UserCertificate(String name, byte[] blob, Certificate<?> content) {
        this.name = name;
        this.blob = blob;
        this.content = content;
    }

    /// Empty if this is a plain key, or damaged.
    static Optional<UserCertificate> of(String name, byte[] blob) {
        try {
            return new Buffer.PlainBuffer(blob).readPublicKey() instanceof Certificate<?> content
                    ? Optional.of(new UserCertificate(name, blob, content))
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /// Reads the certificate that lies beside a private key.
    static Optional<UserCertificate> beside(Path key) {
        try {
            var words = Files.readString(fileOf(key)).strip().split("\\s+", 3);
            return of(fileOf(key).toString(), Base64.getDecoder().decode(words[words.length > 1 ? 1 : 0]));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Says in one clause why the certificate beside this key is of no use. Empty if it is valid, or if there is none.
    public static Optional<String> flawBeside(Path key, Instant now) {
        return Files.exists(fileOf(key))
                ? beside(key)
                        .map(certificate -> certificate.flaw(now))
                        .orElseGet(() -> Optional.of(fileOf(key) + " is not an SSH certificate"))
                : Optional.empty();
    }

    private static Path fileOf(Path key) {
        return key.resolveSibling(key.getFileName() + "-cert.pub");
    }

    @SuppressWarnings("JavaUtilDate") // sshj's type
    Optional<String> flaw(Instant now) {
        var from = content.getValidAfter().toInstant();
        var until = content.getValidBefore().toInstant();
        if (!now.isBefore(until)) {
            return Optional.of("the certificate " + name + " expired at " + until);
        }
        return now.isBefore(from)
                ? Optional.of("the certificate " + name + " is not valid before " + from)
                : Optional.empty();
    }

    boolean isFor(PublicKey key) {
        return PinnedKeys.fingerprint(content.getKey()).equals(PinnedKeys.fingerprint(key));
    }

    String name() {
        return name;
    }

    byte[] blob() {
        return blob.clone();
    }
}
