package dev.quorate.etcd.connection;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;

/// Reads a private key as PKCS#8, the only form that Java accepts. kubeadm and cfssl write PKCS#1 (`RSA PRIVATE KEY`)
/// or SEC 1 (`EC PRIVATE KEY`). PKCS#8 is the same bytes after an algorithm identifier, which is taken from the
/// certificate.
final class PrivateKeyFile {
    private static final Pattern LEGACY_KEY_PEM =
            Pattern.compile("-----BEGIN (?:RSA|EC) PRIVATE KEY-----([A-Za-z0-9+/=\\s]++)-----END");
    private static final int DER_INTEGER = 0x02;
    private static final int DER_OCTETS = 0x04;
    private static final int DER_SEQUENCE = 0x30;

    private PrivateKeyFile() {}

    static InputStream readAsPkcs8(EtcdAccess.ClientCertificate client) throws IOException, CertificateException {
        var text = client.key().read();
        var bare = LEGACY_KEY_PEM.matcher(text);
        if (bare.find()) {
            var algorithm = readAlgorithmId(client.certificate());
            var octets = encodeDer(DER_OCTETS, Base64.getMimeDecoder().decode(bare.group(1)));
            var key = encodeDer(DER_SEQUENCE, encodeDer(DER_INTEGER, new byte[1]), algorithm, octets);
            text = "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                    + "\n-----END PRIVATE KEY-----\n";
        }
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Returns the first element of the public key's sequence. It is under 128 bytes, so its length takes one byte.
    private static byte[] readAlgorithmId(PemSource certificate) throws IOException, CertificateException {
        try (var in = certificate.open()) {
            var parsed = CertificateFactory.getInstance("X.509").generateCertificate(in);
            var key = parsed.getPublicKey().getEncoded();
            var start = key[1] >= 0 ? 2 : 2 + (key[1] & 0x7f);
            return Arrays.copyOfRange(key, start, start + 2 + key[start + 1]);
        }
    }

    private static byte[] encodeDer(int tag, byte[]... parts) {
        var length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
