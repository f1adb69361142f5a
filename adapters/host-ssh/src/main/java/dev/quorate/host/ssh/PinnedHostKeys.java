package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.quorate.core.cluster.Sha256;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.io.StringReader;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.transport.verification.OpenSSHKnownHosts;

/// The host keys that an operator pinned. No key is ever learned, and a host with another key is rejected. sshj
/// reports unknown and changed keys alike, with an MD5 fingerprint; this class distinguishes them.
final class PinnedHostKeys extends OpenSSHKnownHosts {
    static final int DEFAULT_PORT = 22;

    /// RSA keys sign with SHA-2 since OpenSSH 8.8. known_hosts names the key type; the protocol names the signature.
    private static final List<String> RSA_SIGNATURES = List.of("rsa-sha2-512", "rsa-sha2-256");

    private static final Pattern ENTRY =
            Pattern.compile("|#.*|(?:@\\S++\\s++)?\\S++\\s++(?:ssh|ecdsa|sk)-\\S++\\s++[A-Za-z0-9+/=]++(?:\\s.*)?");

    private final Clock clock;
    private final List<String> lines;
    private final List<RevokedKey> revoked;
    private volatile Optional<Rejection> rejection = Optional.empty();

    PinnedHostKeys(String knownHosts, LoggerFactory logs, Clock clock) throws IOException {
        super(new StringReader(knownHosts), logs);
        this.clock = clock;
        lines = knownHosts.lines().map(String::strip).toList();
        revoked = entries().stream().flatMap(RevokedKey::of).toList();
        // A revoked key says nothing about which key the host should show.
        entries().removeIf(entry -> RevokedKey.of(entry).findAny().isPresent());
    }

    /// Why the key was not accepted. `why` is one clause, `instead` a sentence.
    record Rejection(String why, String instead) {}

    Optional<Rejection> rejection() {
        return rejection;
    }

    /// Requests the pinned key types first, because a host presents only the key of the type requested first.
    @Override
    public List<String> findExistingAlgorithms(String host, int port) {
        var types = new ArrayList<>(super.findExistingAlgorithms(host, port));
        if (types.contains(KeyType.RSA.toString())) {
            types.addAll(RSA_SIGNATURES);
        }
        if (types.contains(KeyType.RSA_CERT.toString())) {
            types.addAll(Factory.Named.Util.getNames(HostCertificates.RSA_WITH_SHA_2));
        }
        return types;
    }

    /// Rejects a revoked key regardless of other lines and of their order.
    @Override
    public boolean verify(String host, int port, PublicKey key) {
        if (revoked.stream().anyMatch(line -> line.forbids(host, port, key))) {
            rejection = Optional.of(new Rejection(
                    "its host key is revoked in the known-hosts file: it presents " + describeKey(key),
                    "Do not trust that key again. Give the host a new key (`ssh-keygen -A` creates missing"
                            + " keys), and add the new key to the known-hosts file."));
            return false;
        }
        if (!super.verify(host, port, key)) {
            return false;
        }
        if (key instanceof Certificate<?> certificate) {
            rejection = HostCertificates.findProblem(certificate, host, clock.now())
                    .map(why -> new Rejection(
                            why,
                            "Check the certificate on the host with `ssh-keygen -L -f FILE`. If the host has a"
                                    + " valid one, check my clock, and whether another machine answers at this"
                                    + " address. Otherwise sign a new one."));
            return rejection.isEmpty();
        }
        return true;
    }

    /// sshj also calls this if the host is pinned with another key type. That is a changed key, not an unknown one.
    @Override
    protected boolean hostKeyUnverifiableAction(String host, PublicKey key) {
        if (entries().stream().anyMatch(entry -> appliesTo(entry, host))) {
            return hostKeyChangedAction(host, key);
        }
        rejection = Optional.of(new Rejection(
                "its host key is not in the known-hosts file: it presents " + describeKey(key) + describeBadLine(),
                "Compare the fingerprint on the host's own console (ssh-keygen -lf of its host key) and add the key to"
                        + " the known-hosts file."));
        return false;
    }

    @Override
    protected boolean hostKeyChangedAction(String host, PublicKey key) {
        if (key instanceof Certificate<?> certificate) {
            rejection = Optional.of(new Rejection(
                    "its host certificate is signed by an unknown authority, "
                            + fingerprint(certificate.getSignatureKey()),
                    "Find out why before you continue, because another machine may answer at this address. If the"
                            + " authority is yours, add it to the known-hosts file with `@cert-authority`."));
            return false;
        }
        rejection = Optional.of(new Rejection(
                "its host key differs from the one in the known-hosts file: it presents " + describeKey(key),
                "Find out why before you continue: the host was reinstalled, or another machine answers in its place."
                        + " If it was reinstalled, replace its line in the known-hosts file."));
        return false;
    }

    /// Names the first malformed line. Mail programs wrap long lines, and a line from a `.pub` file lacks the host.
    private String describeBadLine() {
        return IntStream.range(0, lines.size())
                .filter(at -> !ENTRY.matcher(lines.get(at)).matches())
                .mapToObj(at -> "; line " + (at + 1) + " of the known-hosts file is not HOST TYPE KEY on one line")
                .findFirst()
                .orElse("");
    }

    private static boolean appliesTo(KnownHostEntry entry, String host) {
        try {
            return entry.getType() != null && entry.appliesTo(entry.getType(), host);
        } catch (IOException e) {
            return false;
        }
    }

    private static String describeKey(PublicKey key) {
        return KeyType.fromKey(key) + " " + fingerprint(key);
    }

    /// Returns the fingerprint as `ssh-keygen -l` prints it.
    static String fingerprint(PublicKey key) {
        return fingerprint(encodeKey(key));
    }

    private static String fingerprint(byte[] encodedKey) {
        var digest = Sha256.newDigest().digest(encodedKey);
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest);
    }

    static byte[] encodeKey(PublicKey key) {
        return new Buffer.PlainBuffer().putPublicKey(key).getCompactData();
    }

    /// A line `@revoked HOSTS TYPE KEY`.
    private record RevokedKey(KnownHostEntry line, String key) {
        private static final String MARKER = "@revoked";
        private static final int KEY_WORD_INDEX = 3;

        static Stream<RevokedKey> of(KnownHostEntry entry) {
            var words = entry instanceof HostEntry ? entry.getLine().split(" ", -1) : new String[0];
            return words.length > KEY_WORD_INDEX && words[0].equals(MARKER)
                    ? Stream.of(new RevokedKey(entry, words[KEY_WORD_INDEX]))
                    : Stream.empty();
        }

        /// Also matches certificates of a revoked authority or a revoked key. A line without a port applies to all
        /// ports of the host.
        boolean forbids(String host, int port, PublicKey serverKey) {
            return (appliesTo(host) || (port != DEFAULT_PORT && appliesTo("[" + host + "]:" + port)))
                    && encodeKeys(serverKey).anyMatch(key::equals);
        }

        private boolean appliesTo(String host) {
            try {
                return line.appliesTo(host.toLowerCase(Locale.ROOT));
            } catch (IOException e) {
                return true;
            }
        }

        private static Stream<String> encodeKeys(PublicKey serverKey) {
            var keys = serverKey instanceof Certificate<?> certificate
                    ? Stream.of(encodeKey(serverKey), encodeKey(certificate.getKey()), certificate.getSignatureKey())
                    : Stream.of(encodeKey(serverKey));
            return keys.map(Base64.getEncoder()::encodeToString);
        }
    }
}
