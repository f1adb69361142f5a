import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

/// Writes the PEM certificates on stdin as a trust store of Java. Without a password it has no salt, so the same
/// certificates give the same bytes.
final class TrustStore {
    void main(String[] target) throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(System.in)) {
            store.setCertificateEntry("authority-" + store.size(), certificate);
        }
        Files.deleteIfExists(Path.of(target[0]));
        try (var file = Files.newOutputStream(Path.of(target[0]))) {
            store.store(file, null);
        }
    }
}
