package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.IOException;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.OpenSSHKnownHosts.HostEntry;
import net.schmizz.sshj.transport.verification.OpenSSHKnownHosts.KnownHostEntry;
import net.schmizz.sshj.transport.verification.OpenSSHKnownHosts.Marker;

/// A line `[MARKER] HOSTS TYPE KEY` of a known-hosts file. `key` is in Base64.
record KnownHostsLine(Kind kind, String hosts, String key, KnownHostEntry entry) {
    enum Kind {
        HOST_KEY,
        AUTHORITY,
        REVOKED
    }

    /// Empty for a comment or a malformed line.
    static Stream<KnownHostsLine> of(KnownHostEntry entry) {
        if (!(entry instanceof HostEntry)) {
            return Stream.empty();
        }
        var words = entry.getLine().split(" ", -1);
        var marker = Marker.fromString(words[0]);
        if (marker == null) {
            return Stream.of(new KnownHostsLine(Kind.HOST_KEY, words[0], words[2], entry));
        }
        var kind = switch (marker) {
            case CA_CERT -> Kind.AUTHORITY;
            case REVOKED -> Kind.REVOKED;
        };
        return Stream.of(new KnownHostsLine(kind, words[1], words[3], entry));
    }

    /// Matches a lowercase name as OpenSSH does: patterns ignore letter case, and one with `!` only excludes.
    boolean appliesTo(String name) {
        if (hosts.startsWith("|")) {
            return hashMatches(name);
        }
        var patterns = List.of(hosts.toLowerCase(Locale.ROOT).split(",", -1));
        return patterns.stream().anyMatch(pattern -> KeyType.CertUtils.matchPattern(name, pattern))
                && patterns.stream()
                        .filter(pattern -> pattern.startsWith("!"))
                        .noneMatch(pattern -> KeyType.CertUtils.matchPattern(name, pattern.substring(1)));
    }

    /// By the lax rules, letter case matters, and a pattern with `!` includes all other hosts.
    boolean appliesLaxlyTo(String name) {
        return hosts.startsWith("|")
                ? hashMatches(name)
                : Stream.of(hosts.split(",", -1))
                        .anyMatch(pattern -> pattern.startsWith("!")
                                ? !KeyType.CertUtils.matchPattern(name, pattern.substring(1))
                                : KeyType.CertUtils.matchPattern(name, pattern));
    }

    /// By the lax rules, the line of an authority also pins that key as a host's own.
    boolean acceptsLaxly(PublicKey presented) {
        return switch (kind) {
            case AUTHORITY ->
                hasKey(
                        presented instanceof Certificate<?> certificate
                                ? certificate.getSignatureKey()
                                : PinnedHostKeys.encodeKey(presented));
            case HOST_KEY -> hasKey(PinnedHostKeys.encodeKey(presented));
            case REVOKED -> false;
        };
    }

    private boolean hashMatches(String name) {
        try {
            return entry.appliesTo(name);
        } catch (IOException e) {
            return kind == Kind.REVOKED;
        }
    }

    boolean hasKey(byte[] encoded) {
        return key.equals(Base64.getEncoder().encodeToString(encoded));
    }

    /// Whether the line has what the host presents, or the key or the authority of that certificate.
    boolean hasPartOf(PublicKey presented) {
        return hasKey(PinnedHostKeys.encodeKey(presented))
                || (presented instanceof Certificate<?> certificate
                        && (hasKey(PinnedHostKeys.encodeKey(certificate.getKey()))
                                || hasKey(certificate.getSignatureKey())));
    }

    /// Whether the line has a certificate of this plain key.
    boolean hasCertificateOf(PublicKey plain) {
        try {
            return new Buffer.PlainBuffer(Base64.getDecoder().decode(key)).readPublicKey()
                            instanceof Certificate<?> certificate
                    && Arrays.equals(PinnedHostKeys.encodeKey(certificate.getKey()), PinnedHostKeys.encodeKey(plain));
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns the key types that a host may present under this line. An authority can certify any type.
    Stream<KeyType> keyTypes() {
        return switch (kind) {
            case HOST_KEY -> Stream.of(entry.getType());
            case AUTHORITY -> Stream.of(KeyType.values()).filter(type -> type.getParent() != null);
            case REVOKED -> Stream.empty();
        };
    }
}
