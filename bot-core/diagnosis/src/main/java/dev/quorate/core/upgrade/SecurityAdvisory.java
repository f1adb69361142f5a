package dev.quorate.core.upgrade;

import dev.quorate.core.cluster.versions.Version;
import java.util.List;
import java.util.stream.Stream;

/// A published vulnerability in etcd's own code.
///
/// - `source`: the URL of the advisory
/// - `fixes`: the first release with the fix in each minor version, oldest first. Older minor versions never
///   got the fix, and newer ones always had it.
record SecurityAdvisory(String cve, String source, Exposure exposure, String effect, List<Version> fixes) {
    /// What a cluster must use to be affected.
    enum Exposure {
        TLS("with TLS"),
        AUTHENTICATION("only with etcd's authentication"),
        REVOCATION_LIST("only with a CRL and `--listen-client-http-urls`");

        private final String words;

        Exposure(String words) {
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    SecurityAdvisory {
        fixes = List.copyOf(fixes);
    }

    SecurityAdvisory(String cve, String source, Exposure exposure, String effect, String... fixes) {
        this(
                cve,
                source,
                exposure,
                effect,
                Stream.of(fixes).map(fix -> Version.parse(fix).orElseThrow()).toList());
    }

    boolean affects(Version version) {
        var fix = fixes.stream().filter(version::sameMinor).findFirst().orElseGet(fixes::getFirst);
        return version.compareTo(fix) < 0;
    }
}
