package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.certificates.CertificateChain;
import java.util.Locale;

/// Formats numbers and foreign names for a finding.
public final class Formats {

    private Formats() {}

    public static String groupThousands(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /// Makes a name that others have chosen, such as a key or a certificate's subject, fit to stand in our sentence.
    public static String sanitizeName(String name) {
        return CertificateChain.sanitizeName(name);
    }
}
