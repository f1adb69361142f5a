package dev.quorate.core.network;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;

/// Reads the private key of a client certificate. Java accepts only PKCS#8, but kubeadm and cfssl write PKCS#1 (`RSA
/// PRIVATE KEY`) or SEC 1 (`EC PRIVATE KEY`). PKCS#8 is the same bytes after an algorithm identifier, which the
/// certificate has.
public final class PrivateKeys {

    private static final Pattern KEY_PEM =
            Pattern.compile("-----BEGIN (?:\\w+ )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]++)-----END");
    private static final byte[] DER_VERSION_ZERO = {2, 1, 0};
    private static final int DER_OCTETS = 0x04;
    private static final int DER_SEQUENCE = 0x30;

    private PrivateKeys() {}

    /// Returns the first key in a PEM text. Like etcdctl and kubectl, it goes by the key's content and not by its
    /// label. It does not check that the key belongs to the certificate.
    public static PrivateKey parse(String pem, PublicKey certificateKey) throws GeneralSecurityException {
        var bytes = decodeFirstKey(pem);
        var factory = KeyFactory.getInstance(certificateKey.getAlgorithm());
        try {
            return factory.generatePrivate(new PKCS8EncodedKeySpec(bytes));
        } catch (InvalidKeySpecException _) {
            var wrapped = encodeDer(
                    DER_SEQUENCE, DER_VERSION_ZERO, readAlgorithmId(certificateKey), encodeDer(DER_OCTETS, bytes));
            return factory.generatePrivate(new PKCS8EncodedKeySpec(wrapped));
        }
    }

    private static byte[] decodeFirstKey(String pem) throws InvalidKeySpecException {
        var block = KEY_PEM.matcher(pem);
        if (!block.find()) {
            throw new InvalidKeySpecException("no private key as PEM");
        }
        try {
            return Base64.getMimeDecoder().decode(block.group(1));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeySpecException("the private key is not Base64", e);
        }
    }

    /// Returns the first element of the public key's sequence. It is under 128 bytes, so its length takes one byte.
    private static byte[] readAlgorithmId(PublicKey key) {
        var der = key.getEncoded();
        var start = der[1] >= 0 ? 2 : 2 + (der[1] & 0x7f);
        return Arrays.copyOfRange(der, start, start + 2 + der[start + 1]);
    }

    /// Always writes the length in two bytes, which Java accepts also for short values.
    private static byte[] encodeDer(int tag, byte[]... parts) {
        var length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        var out =
                ByteBuffer.allocate(4 + length).put((byte) tag).put((byte) 0x82).putShort((short) length);
        Arrays.stream(parts).forEach(out::put);
        return out.array();
    }
}
