package dev.quorate.core.detect;

import dev.quorate.core.cluster.CertificateChain;
import java.util.Locale;

/// Numbers, lists and foreign names as they stand in a finding.
public final class Figures {

    private Figures() {}

    static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /// Makes a name that others have chosen, such as a key or a certificate's subject, fit to stand in our sentence.
    public static String foreign(String name) {
        return CertificateChain.printable(name);
    }

    /// Returns a path as one word of a shell command.
    public static String shell(String path) {
        return path.matches("[\\w./:@+-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
    }
}
