package dev.quorate.kubernetes.api;

import dev.quorate.core.cluster.CertificateChain;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/// What proves who we are: a token, a certificate with its key as PEM, both or neither. What is missing is empty.
record ClientIdentity(String token, String certificate, String key) {
    static final ClientIdentity NONE = new ClientIdentity("", "", "");

    private static final Pattern KEY_PEM =
            Pattern.compile("-----BEGIN (?:\\w+ )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]++)-----END");
    private static final byte[] DER_VERSION_ZERO = {2, 1, 0};
    private static final int DER_OCTETS = 0x04;
    private static final int DER_SEQUENCE = 0x30;

    KeyManager[] newKeyManagers() throws KubernetesException {
        if (certificate.isEmpty() && key.isEmpty()) {
            return new KeyManager[0];
        }
        try {
            var chain = CertificateChain.parse(certificate).orElseThrow(CertificateException::new);
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "client", parseKey(chain.leaf()), new char[0], chain.all().toArray(X509Certificate[]::new));
            var factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, new char[0]);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException _) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED,
                    "I cannot read my client certificate for Kubernetes, or its key",
                    "Give the kubeconfig's user both as PEM, and the key without a passphrase.");
        }
    }

    /// Like kubectl, it goes by the key's content and not by its label. Java reads only PKCS#8. That is a key of PKCS#1
    /// or SEC 1 after the algorithm's id, which the certificate has.
    private PrivateKey parseKey(X509Certificate owner) throws GeneralSecurityException {
        var block = KEY_PEM.matcher(key).results().findFirst().orElseThrow(GeneralSecurityException::new);
        var bytes = Base64.getMimeDecoder().decode(block.group(1));
        var factory = KeyFactory.getInstance(owner.getPublicKey().getAlgorithm());
        try {
            return factory.generatePrivate(new PKCS8EncodedKeySpec(bytes));
        } catch (InvalidKeySpecException _) {
            var known = owner.getPublicKey().getEncoded();
            var start = known[1] >= 0 ? 2 : 2 + (known[1] & 0x7f);
            var algorithm = Arrays.copyOfRange(known, start, start + 2 + known[start + 1]);
            var wrapped = encode(DER_SEQUENCE, DER_VERSION_ZERO, algorithm, encode(DER_OCTETS, bytes));
            return factory.generatePrivate(new PKCS8EncodedKeySpec(wrapped));
        }
    }

    private static byte[] encode(int tag, byte[]... parts) {
        var length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        var out =
                ByteBuffer.allocate(4 + length).put((byte) tag).put((byte) 0x82).putShort((short) length);
        Arrays.stream(parts).forEach(out::put);
        return out.array();
    }

    @Override
    public String toString() {
        return "credentials for Kubernetes";
    }
}
