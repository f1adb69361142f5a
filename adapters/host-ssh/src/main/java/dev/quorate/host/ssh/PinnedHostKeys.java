package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Sha256;
import dev.quorate.core.port.Clock;
import dev.quorate.host.ssh.KnownHostsLine.Kind;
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
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.LoggerFactory;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import net.schmizz.sshj.transport.verification.OpenSSHKnownHosts;

/// The host keys that an operator pinned. No key is ever learned, and a host with another key is rejected. A host is
/// trusted by OpenSSH's rules. One that passes only the lax rules of earlier releases is tolerated, so that an
/// upgrade does not lock the bot out, and gets a [HostKeyWarning].
final class PinnedHostKeys implements HostKeyVerifier {
    static final int DEFAULT_PORT = 22;

    /// RSA keys sign with SHA-2 since OpenSSH 8.8. known_hosts names the key type; the protocol names the signature.
    private static final List<String> RSA_SIGNATURES = List.of("rsa-sha2-512", "rsa-sha2-256");

    private static final Pattern ENTRY =
            Pattern.compile("|#.*|(?:@\\S++\\s++)?\\S++\\s++(?:ssh|ecdsa|sk)-\\S++\\s++[A-Za-z0-9+/=]++(?:\\s.*)?");

    private final Clock clock;
    private final HostKeyRecorder recorder;
    private final List<String> text;
    private final List<KnownHostsLine> lines;
    private volatile Optional<Verdict> verdict = Optional.empty();

    PinnedHostKeys(String knownHosts, LoggerFactory logs, HostKeyRecorder recorder, Clock clock) throws IOException {
        this.clock = clock;
        this.recorder = recorder;
        text = knownHosts.lines().map(String::strip).toList();
        lines = new OpenSSHKnownHosts(new StringReader(knownHosts), logs)
                .entries().stream().flatMap(KnownHostsLine::of).toList();
    }

    sealed interface Verdict {}

    private record Trusted() implements Verdict {}

    private record Tolerated(HostKeyWarning warning) implements Verdict {}

    /// Why the key was not accepted. `why` is one clause, `instead` a sentence.
    record Rejection(String why, String instead) implements Verdict {}

    /// An sshd, with the host's name as it is configured.
    private record Target(String host, int port) {
        String nameWithoutPort() {
            return host.toLowerCase(Locale.ROOT);
        }

        String name() {
            return port == DEFAULT_PORT ? nameWithoutPort() : "[" + nameWithoutPort() + "]:" + port;
        }

        boolean isNamedIn(KnownHostsLine line) {
            return line.appliesTo(name()) || line.appliesTo(nameWithoutPort());
        }

        Tolerated tolerate(String why, String instead) {
            return new Tolerated(new HostKeyWarning(new Address(host), port, why, instead));
        }
    }

    Optional<Rejection> rejection() {
        return verdict.filter(Rejection.class::isInstance).map(Rejection.class::cast);
    }

    Optional<HostKeyWarning> warning() {
        return verdict.filter(Tolerated.class::isInstance).map(found -> ((Tolerated) found).warning());
    }

    /// Requests the pinned key types first, because a host presents only the key of the type requested first. Lines
    /// without the port come last, since they may describe another sshd of that host.
    @Override
    public List<String> findExistingAlgorithms(String host, int port) {
        var target = new Target(host, port);
        var types = new ArrayList<>(listLaxLines(target)
                .flatMap(KnownHostsLine::keyTypes)
                .map(KeyType::toString)
                .toList());
        for (var name : List.of(target.name(), target.nameWithoutPort())) {
            if (types.isEmpty()) {
                lines.stream()
                        .filter(line -> line.appliesTo(name))
                        .flatMap(KnownHostsLine::keyTypes)
                        .forEach(type -> types.add(type.toString()));
            }
        }
        if (types.contains(KeyType.RSA.toString())) {
            types.addAll(RSA_SIGNATURES);
        }
        if (types.contains(KeyType.RSA_CERT.toString())) {
            types.addAll(HostCertificates.RSA_WITH_SHA_2);
        }
        return types;
    }

    @Override
    public boolean verify(String host, int port, PublicKey key) {
        var found = judge(new Target(host, port), key);
        verdict = Optional.of(found);
        return switch (found) {
            case Trusted _, Tolerated _ -> true;
            case Rejection _ -> false;
        };
    }

    /// A revocation counts regardless of other lines and of their order, and one without a port counts for all ports.
    private Verdict judge(Target target, PublicKey key) {
        if (linesOf(Kind.REVOKED)
                .filter(line -> line.appliesLaxlyTo(target.name()) || line.appliesLaxlyTo(target.nameWithoutPort()))
                .anyMatch(line -> line.hasPartOf(key))) {
            return rejectRevoked(key);
        }
        if (linesOf(Kind.REVOKED)
                .filter(target::isNamedIn)
                .anyMatch(line -> line.hasPartOf(key) || line.hasCertificateOf(plainKeyOf(key)))) {
            return passesLaxRules(target, key)
                    ? target.tolerate(
                            "a `@revoked` line of the known-hosts file covers its host key " + describeKey(key),
                            "give the host a new key (`ssh-keygen -A` creates missing keys), and sign it or add it to"
                                    + " the known-hosts file")
                    : rejectRevoked(key);
        }
        if (key instanceof Certificate<?> certificate) {
            return judgeCertificate(target, certificate);
        }
        if (isPinned(target, key)) {
            return new Trusted();
        }
        return passesLaxRules(target, key) ? tolerateLine(target, key) : rejectKey(target, key);
    }

    /// If the certificate does not identify the host, the key inside it still can.
    private Verdict judgeCertificate(Target target, Certificate<?> certificate) {
        if (isPinned(target, certificate.getKey())
                && !HostCertificates.isForged(certificate, recorder.bytesOf(certificate))) {
            return new Trusted();
        }
        var hasAuthority = linesOf(Kind.AUTHORITY)
                .anyMatch(line -> target.isNamedIn(line) && line.hasKey(certificate.getSignatureKey()));
        var isKnownLaxly = hasLaxLine(target, certificate);
        if (!hasAuthority && !isKnownLaxly) {
            return rejectKey(target, certificate);
        }
        var problem = findProblem(target, certificate);
        if (problem.isPresent()) {
            return new Rejection(
                    problem.get(),
                    "Check the certificate on the host with `ssh-keygen -L -f FILE`. If the host has a valid one,"
                            + " check my clock, and whether another machine answers at this address. Otherwise sign a"
                            + " new one.");
        }
        var weakness = HostCertificates.findWeakness(certificate, target.host());
        if (weakness.isEmpty()) {
            return hasAuthority ? new Trusted() : tolerateLine(target, certificate);
        }
        var cure = HostCertificates.describeSigning(certificate, target.host());
        return isKnownLaxly && HostCertificates.acceptsName(certificate, target.host())
                ? target.tolerate(weakness.get(), cure)
                : new Rejection(weakness.get(), "OpenSSH refuses it too, so " + cure + ".");
    }

    /// The lines without the port count only if no key is pinned with the port.
    private boolean isPinned(Target target, PublicKey key) {
        var name = linesOf(Kind.HOST_KEY).anyMatch(line -> line.appliesTo(target.name()))
                ? target.name()
                : target.nameWithoutPort();
        var encoded = encodeKey(key);
        return linesOf(Kind.HOST_KEY).anyMatch(line -> line.hasKey(encoded) && line.appliesTo(name));
    }

    private boolean passesLaxRules(Target target, PublicKey key) {
        return hasLaxLine(target, key)
                && (!(key instanceof Certificate<?> certificate)
                        || (HostCertificates.acceptsName(certificate, target.host())
                                && findProblem(target, certificate).isEmpty()));
    }

    private boolean hasLaxLine(Target target, PublicKey key) {
        return listLaxLines(target).anyMatch(line -> line.acceptsLaxly(key));
    }

    private Stream<KnownHostsLine> listLaxLines(Target target) {
        return lines.stream().filter(line -> line.appliesLaxlyTo(target.name()));
    }

    private Optional<String> findProblem(Target target, Certificate<?> certificate) {
        return HostCertificates.findProblem(certificate, recorder.bytesOf(certificate), target.host(), clock.now());
    }

    private Stream<KnownHostsLine> linesOf(Kind kind) {
        return lines.stream().filter(line -> line.kind() == kind);
    }

    private static Tolerated tolerateLine(Target target, PublicKey key) {
        var plain = plainKeyOf(key);
        return target.tolerate(
                "the line of the known-hosts file that I accept excludes the host with `!`, does not name the host, or"
                        + " has the wrong kind of key",
                "compare " + fingerprint(plain) + " on the host's own console (ssh-keygen -lf of its host key), and"
                        + " add this line to the known-hosts file: " + target.name() + " " + KeyType.fromKey(plain)
                        + " " + Base64.getEncoder().encodeToString(encodeKey(plain)));
    }

    private static Rejection rejectRevoked(PublicKey key) {
        return new Rejection(
                "its host key is revoked in the known-hosts file: it presents " + describeKey(key),
                "Do not trust that key again. Give the host a new key (`ssh-keygen -A` creates missing keys), and add"
                        + " the new key to the known-hosts file.");
    }

    /// A host that is pinned with another key type has a changed key, not an unknown one.
    private Rejection rejectKey(Target target, PublicKey key) {
        var known = lines.stream()
                .filter(line -> line.kind() != Kind.REVOKED && target.isNamedIn(line))
                .toList();
        if (key instanceof Certificate<?> certificate && !known.isEmpty()) {
            return new Rejection(
                    "its host certificate is signed by an unknown authority, "
                            + fingerprint(certificate.getSignatureKey()),
                    "Find out why before you continue, because another machine may answer at this address. If the"
                            + " authority is yours, add it to the known-hosts file with `@cert-authority`.");
        }
        if (known.stream().anyMatch(line -> line.appliesTo(target.name()))) {
            return new Rejection(
                    "its host key differs from the one in the known-hosts file: it presents " + describeKey(key),
                    "Find out why before you continue: the host was reinstalled, or another machine answers in its"
                            + " place. If it was reinstalled, replace its line in the known-hosts file.");
        }
        return new Rejection(
                "its host key is not in the known-hosts file: it presents " + describeKey(key) + describeBadLine(),
                "Compare the fingerprint on the host's own console (ssh-keygen -lf of its host key) and add the key to"
                        + " the known-hosts file.");
    }

    /// Names the first malformed line. Mail programs wrap long lines, and a line from a `.pub` file lacks the host.
    private String describeBadLine() {
        return IntStream.range(0, text.size())
                .filter(at -> !ENTRY.matcher(text.get(at)).matches())
                .mapToObj(at -> "; line " + (at + 1) + " of the known-hosts file is not HOST TYPE KEY on one line")
                .findFirst()
                .orElse("");
    }

    static String describeHost(Address host, int port) {
        return host + (port == DEFAULT_PORT ? "" : " (port " + port + ")");
    }

    private static PublicKey plainKeyOf(PublicKey key) {
        return key instanceof Certificate<?> certificate ? certificate.getKey() : key;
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
}
