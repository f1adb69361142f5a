package dev.quorate.deploy.yaml;

import dev.quorate.core.network.CertificateAuthorities;
import dev.quorate.core.text.Amounts;
import java.nio.file.Path;
import java.util.Optional;

/// Reads `ca-file`: the authorities that a service on the web is trusted by, besides the machine's.
public final class CaFileSetting {
    public static final String KEY = "ca-file";

    private CaFileSetting() {}

    public static Optional<Path> read(YamlSection section) {
        return section.readOptional(KEY, CaFileSetting::requireCertificates);
    }

    private static Path requireCertificates(YamlField field) {
        var file = field.asPath("company-ca.pem");
        if (CertificateAuthorities.readCertificates(file).isEmpty()) {
            throw field.error("no certificate can be read from " + file
                    + "; name a readable PEM file with the authority's certificate, of at most "
                    + Amounts.bytes(CertificateAuthorities.MAX_FILE_BYTES));
        }
        return file;
    }
}
