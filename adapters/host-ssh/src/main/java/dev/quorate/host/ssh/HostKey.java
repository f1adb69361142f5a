package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECFieldFp;
import java.util.Base64;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;

/// The plain public key of a host or an authority, as a known-hosts file spells it. Two are equal if they are the
/// same key. A certificate stands for the key that it certifies.
record HostKey(String type, String base64, boolean isWeak) {
    private static final int MIN_RSA_BITS = 1024;

    static HostKey of(PublicKey key) {
        var plain = key instanceof Certificate<?> certificate ? certificate.getKey() : key;
        var type = KeyType.fromKey(plain);
        var isShort = plain instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS;
        var encoded = new Buffer.PlainBuffer().putPublicKey(plain).getCompactData();
        return new HostKey(
                type.toString(), Base64.getEncoder().encodeToString(encoded), isShort || type == KeyType.DSA);
    }

    /// Empty if the key is damaged. A key of a type that sshj lacks is kept as it is, so that it can be named.
    static Optional<HostKey> read(byte[] encoded) {
        try {
            var type = new Buffer.PlainBuffer(encoded).readString();
            if (KeyType.fromString(type) == KeyType.UNKNOWN) {
                return Optional.of(new HostKey(type, Base64.getEncoder().encodeToString(encoded), false));
            }
            var buffer = new Buffer.PlainBuffer(encoded);
            var key = buffer.readPublicKey();
            var isDamaged = buffer.available() > 0 || (key instanceof ECPublicKey point && !isOnCurve(point));
            return isDamaged ? Optional.empty() : Optional.of(of(key));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /// A typing error moves a key off its curve, which neither sshj nor the JDK notices.
    private static boolean isOnCurve(ECPublicKey key) {
        var curve = key.getParams().getCurve();
        var prime = ((ECFieldFp) curve.getField()).getP();
        var x = key.getW().getAffineX();
        var expected = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB());
        return key.getW().getAffineY().pow(2).mod(prime).equals(expected.mod(prime));
    }

    boolean isUsable() {
        return !isWeak && KeyType.fromString(type) != KeyType.UNKNOWN;
    }

    /// OpenSSH has these keys, and sshj does not.
    boolean isPostQuantum() {
        return type.startsWith("ssh-mldsa");
    }

    /// Returns the fingerprint as `ssh-keygen -l` prints it.
    String fingerprint() {
        var digest = Sha256.newDigest().digest(Base64.getDecoder().decode(base64));
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest);
    }

    String describe() {
        return type + " " + fingerprint();
    }

    /// Returns where sshd keeps a public key of this type by default.
    String usualFile() {
        return "/etc/ssh/ssh_host_" + type.replaceFirst(".*?(ed25519|ecdsa|rsa).*", "$1") + "_key.pub";
    }
}
