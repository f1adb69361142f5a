package dev.quorate.deploy.yaml;

import dev.quorate.core.network.CertificateAuthorities;
import java.nio.file.Path;
import java.util.Optional;

/// Reads `ca-file`: the authorities that a service on the web is trusted by, besides the machine's.
public final class CaFile {
    public static final String KEY = "ca-file";

    private CaFile() {}

    public static Optional<Path> in(Section section) {
        return section.read(KEY, field -> Optional.of(authorities(field)), Optional.empty());
    }

    private static Path authorities(YamlField field) {
        var file = field.path("company-ca.pem");
        if (CertificateAuthorities.readCertificates(file).isEmpty()) {
            throw field.wrong("no certificate can be read from " + file
                    + "; name a readable PEM file with the authority's certificate");
        }
        return file;
    }
}
