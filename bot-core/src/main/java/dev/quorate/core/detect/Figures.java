package dev.quorate.core.detect;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.CertificateChain;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Numbers, lists and foreign names as they stand in a finding.
public final class Figures {

    private Figures() {}

    public static String bytes(long bytes) {
        return Amounts.bytes(bytes);
    }

    static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    public static String time(Duration time) {
        return time.toMillis() < 1000 ? time.toMillis() + " ms" : time.toSeconds() + " s";
    }

    /// `a, b and c`
    static String list(List<?> items) {
        var words = items.stream().map(Object::toString).toList();
        return words.size() < 2
                ? String.join("", words)
                : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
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
