package dev.quorate.host.ssh;

import com.hierynomus.sshj.transport.verification.KnownHostMatchers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;

/// A line `[MARKER] HOSTS TYPE KEY` of a known-hosts file, read by OpenSSH's rules. sshj's reader is not used, because
/// it takes patterns for regular expressions and passes over some revocations. `type` differs from the type of `key`
/// if the line holds a certificate.
record KnownHostsLine(int number, Kind kind, String hosts, String type, HostKey key) {
    /// Only spaces and tabs separate words, and a NUL ends the line.
    private static final Pattern ENTRY = Pattern.compile(
            "[ \t]*+(?:(?<marker>@cert-authority|@revoked)[ \t]++|(?!#))(?<hosts>[^@ \t\0][^ \t\0]*+)[ \t]++"
                    + "(?<type>[\\w@.-]++)[ \t]++(?<key>[^ \t\0]++).*",
            Pattern.DOTALL);

    /// A salt and a hash of 20 bytes each.
    private static final Pattern HASHED_NAME = Pattern.compile("\\|1(\\|[A-Za-z0-9+/]{26}[AEIMQUYcgkosw048]=){2}");

    private static final int MAX_PATTERN_LENGTH = 1022;

    enum Kind {
        HOST_KEY,
        AUTHORITY,
        REVOKED
    }

    /// Empty for a comment or a malformed line.
    static Optional<KnownHostsLine> parse(int number, String text) {
        var words = ENTRY.matcher(text);
        if (!words.matches() || !areWellFormed(words.group("hosts"))) {
            return Optional.empty();
        }
        var marker = words.group("marker");
        var kind = marker == null ? Kind.HOST_KEY : marker.equals("@revoked") ? Kind.REVOKED : Kind.AUTHORITY;
        var type = words.group("type").replaceFirst("^rsa-sha2-(256|512)", "ssh-rsa");
        return decodeKey(type, words.group("key").replaceAll("\\s", ""))
                .map(key -> new KnownHostsLine(number, kind, words.group("hosts"), type, key));
    }

    private static boolean areWellFormed(String hosts) {
        return hosts.startsWith("|")
                ? HASHED_NAME.matcher(hosts).matches()
                : listPatterns(hosts).stream().allMatch(pattern -> pattern.length() <= MAX_PATTERN_LENGTH);
    }

    /// The key must have the stated type, and its Base64 must have the padding.
    private static Optional<HostKey> decodeKey(String type, String base64) {
        try {
            var encoded = Base64.getDecoder().decode(base64);
            var isIntact = Base64.getEncoder().encodeToString(encoded).equals(base64)
                    && new Buffer.PlainBuffer(encoded).readString().equals(type);
            return isIntact ? HostKey.read(encoded) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Takes a lowercase name. Patterns ignore letter case, and one with `!` only excludes.
    boolean appliesTo(String name) {
        if (hosts.startsWith("|")) {
            return hashMatches(name);
        }
        var patterns = listPatterns(hosts);
        return patterns.stream().anyMatch(pattern -> KeyType.CertUtils.matchPattern(name, pattern))
                && patterns.stream()
                        .filter(pattern -> pattern.startsWith("!"))
                        .noneMatch(pattern -> KeyType.CertUtils.matchPattern(name, pattern.substring(1)));
    }

    private static List<String> listPatterns(String hosts) {
        return List.of(hosts.toLowerCase(Locale.ROOT).split(",", -1));
    }

    private boolean hashMatches(String name) {
        try {
            return KnownHostMatchers.createMatcher(hosts).match(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A certificate on a line without a marker pins nothing.
    boolean pins(HostKey presented) {
        return type.equals(presented.type()) && key.equals(presented);
    }
}
