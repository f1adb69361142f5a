package dev.quorate.core.network;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Collects the certificate authorities of the machine, of Java and of the configuration. Java knows only its own
/// list, and that of a package is as old as the package.
public final class CertificateAuthorities {
    /// Where Debian, RHEL, SUSE and Alpine keep their list. The first that exists counts.
    static final List<Path> SYSTEM_CA_BUNDLES = Stream.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem",
                    "/etc/ssl/cert.pem")
            .map(Path::of)
            .toList();

    private static final Pattern PEM_BLOCK =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");
    public static final int MAX_FILE_BYTES = 4 << 20;

    private CertificateAuthorities() {}

    static X509ExtendedTrustManager buildTrustManager(
            Map<String, String> environment, List<Path> bundles, Optional<Path> caFile) throws ConnectionBlocked {
        var all = new HashSet<Certificate>(List.of(trustManagerFor(null).getAcceptedIssuers()));
        Stream.concat(pathsInVariable(environment, "SSL_CERT_FILE"), bundles.stream())
                .map(CertificateAuthorities::readCertificates)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .ifPresent(all::addAll);
        pathsInVariable(environment, "SSL_CERT_DIR")
                .flatMap(CertificateAuthorities::listHashedFiles)
                .map(CertificateAuthorities::readCertificates)
                .forEach(all::addAll);
        if (caFile.isPresent()) {
            var own = readCertificates(caFile.get());
            if (own.isEmpty()) {
                throw new ConnectionBlocked(
                        caFile.get() + " holds no certificate", "put the authority's certificate into it, as PEM");
            }
            all.addAll(own);
        }
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (var authority : all) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            return trustManagerFor(store);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java has PKCS12", e);
        }
    }

    /// Returns the certificates in a PEM or DER file, and none if it cannot be read or is too large. Skips
    /// one that Java cannot parse.
    public static List<Certificate> readCertificates(Path file) {
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        try {
            var bytes = WholeFile.read(file, MAX_FILE_BYTES);
            var blocks = PEM_BLOCK
                    .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                    .results()
                    .map(block -> block.group().getBytes(StandardCharsets.ISO_8859_1))
                    .toList();
            return (blocks.isEmpty() ? Stream.of(bytes) : blocks.stream())
                    .flatMap(CertificateAuthorities::parse)
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static Stream<Certificate> parse(byte[] bytes) {
        try {
            return Stream.of(
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(bytes)));
        } catch (CertificateException _) {
            return Stream.empty();
        }
    }

    private static Stream<Path> pathsInVariable(Map<String, String> environment, String variable) {
        return Arrays.stream(environment.getOrDefault(variable, "").split(":", -1))
                .filter(name -> !name.isEmpty())
                .map(Path::of);
    }

    /// Like OpenSSL, takes only the names that `openssl rehash` makes. Other files there are not meant to be trusted.
    private static Stream<Path> listHashedFiles(Path folder) {
        try (var files = Files.list(folder)) {
            return files
                    .filter(file -> file.getFileName().toString().matches("[0-9a-f]{8}\\.[0-9]+"))
                    .toList()
                    .stream();
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private static X509ExtendedTrustManager trustManagerFor(@Nullable KeyStore store) {
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java's trust store cannot be read", e);
        }
    }
}
