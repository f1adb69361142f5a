package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.CertificateChain;
import java.util.Locale;

/// Formats numbers, foreign names and paths for a finding.
public final class Formats {

    private Formats() {}

    public static String groupThousands(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /// Makes a name that others have chosen, such as a key or a certificate's subject, fit to stand in our sentence.
    public static String sanitizeName(String name) {
        return CertificateChain.sanitizeName(name);
    }

    /// Returns a path as one word of a shell command.
    public static String quoteForShell(String path) {
        return path.matches("[\\w./:@+-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
    }
}
