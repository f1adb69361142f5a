package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.Clock;
import dev.quorate.host.ssh.KnownHostsLine.Kind;
import java.security.PublicKey;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;

/// Trusts one sshd exactly when OpenSSH 10.7 would, with `StrictHostKeyChecking=yes` and the same known-hosts file.
/// No key is ever learned.
final class PinnedHostKeys implements HostKeyVerifier {
    private static final int DEFAULT_PORT = 22;
    private static final String IMPOSTOR_ADVICE =
            "Find out why before you continue, because another machine may answer at this address. ";

    private final KnownHostsFile file;
    private final String bareName;
    private final String name;
    private final HostKeyRecorder recorder;
    private final Clock clock;
    private volatile Optional<Rejection> rejection = Optional.empty();

    PinnedHostKeys(KnownHostsFile file, SshSettings.Login login, HostKeyRecorder recorder, Clock clock) {
        this.file = file;
        this.bareName = login.address().value().toLowerCase(Locale.ROOT);
        this.name = login.port() == DEFAULT_PORT ? bareName : "[" + bareName + "]:" + login.port();
        this.recorder = recorder;
        this.clock = clock;
    }

    /// Why the key was not accepted. `why` is one clause, `instead` a sentence.
    record Rejection(String why, String instead) {}

    Optional<Rejection> rejection() {
        return rejection;
    }

    /// Requests the known key types first, because a host presents only the key of the type requested first. An
    /// authority can certify any type.
    @Override
    public List<String> findExistingAlgorithms(String host, int port) {
        var hasAuthority = !file.find(Kind.AUTHORITY, name).isEmpty();
        var pins = file.find(Kind.HOST_KEY, name);
        var revoked =
                file.find(Kind.REVOKED, name).stream().map(KnownHostsLine::key).toList();
        return Stream.of(KeyType.values())
                .filter(type -> (hasAuthority && type.getParent() != null) || isTypePinned(type, pins, revoked))
                .map(KeyType::toString)
                .toList();
    }

    /// As in OpenSSH, the first line of a type decides, and it also stands for the certificates of that type.
    private static boolean isTypePinned(KeyType type, List<KnownHostsLine> pins, List<HostKey> revoked) {
        var plainType = Objects.requireNonNullElse(type.getParent(), type).toString();
        var first = pins.stream().filter(line -> line.type().equals(plainType)).findFirst();
        return first.isPresent() && !revoked.contains(first.get().key());
    }

    @Override
    public boolean verify(String host, int port, PublicKey presented) {
        var found = presented instanceof Certificate<?> certificate
                ? HostKey.read(certificate.getSignatureKey())
                        .map(authority -> judgeCertificate(certificate, authority))
                        .orElseGet(() -> Optional.of(rejectCertificate("its host certificate is damaged")))
                : judgePlainKey(HostKey.of(presented));
        rejection = found;
        return found.isEmpty();
    }

    private Optional<Rejection> judgePlainKey(HostKey key) {
        return findBar(key).or(() -> isPinned(key) ? Optional.empty() : Optional.of(rejectKey(key, "")));
    }

    /// If the certificate does not identify the host, the key inside it still can.
    private Optional<Rejection> judgeCertificate(Certificate<?> certificate, HostKey authority) {
        var key = HostKey.of(certificate);
        var received = recorder.bytesOf(certificate);
        var bar = findBar(key)
                .or(() -> findLine(Kind.REVOKED, authority)
                        .map(line -> rejectRevoked("the authority of its host certificate", line, key)))
                .or(() -> HostCertificates.findDefect(certificate, authority, received)
                        .map(this::rejectCertificate));
        if (bar.isPresent() || isPinned(key)) {
            return bar;
        }
        if (!authority.isUsable() || findLine(Kind.AUTHORITY, authority).isEmpty()) {
            var remark = "; its host certificate is signed by an unknown authority, " + authority.fingerprint();
            return Optional.of(rejectKey(key, remark));
        }
        return HostCertificates.findProblem(certificate, received, bareName, clock.now())
                .map(this::rejectCertificate);
    }

    /// Finds what refuses a key regardless of the lines that pin or certify it.
    private Optional<Rejection> findBar(HostKey key) {
        if (key.isWeak()) {
            return Optional.of(new Rejection(
                    "its host key is too short: it presents " + key.describe(),
                    "Give the host a new key. " + describeNewLine(key)));
        }
        return findLine(Kind.REVOKED, key).map(line -> rejectRevoked("its host key", line, key));
    }

    /// An authority or a revocation without a port counts for all ports.
    private Optional<KnownHostsLine> findLine(Kind kind, HostKey key) {
        return Stream.of(name, bareName)
                .flatMap(one -> file.find(kind, one).stream())
                .filter(line -> line.key().equals(key))
                .findFirst();
    }

    private boolean isPinned(HostKey key) {
        return findPins().stream().anyMatch(line -> line.pins(key));
    }

    /// The lines without the port count only if no key is pinned with the port.
    private List<KnownHostsLine> findPins() {
        var withPort = file.find(Kind.HOST_KEY, name);
        return withPort.isEmpty() ? file.find(Kind.HOST_KEY, bareName) : withPort;
    }

    /// A key that differs from a pinned one is never offered for pasting, because it may be an impostor's.
    private Rejection rejectKey(HostKey key, String remark) {
        var presented = ": it presents " + key.describe() + remark + describeIgnoredLine();
        return findPins().stream()
                .filter(line -> line.key().isUsable())
                .findFirst()
                .map(line -> new Rejection(
                        "its host key differs from the one in " + file.describeLine(line.number()) + presented,
                        IMPOSTOR_ADVICE + "If you know that the host has a new key, remove the old one from the file. "
                                + describeNewLine(key)))
                .orElseGet(() -> new Rejection(
                        "its host key is not in the known-hosts file" + presented,
                        "Compare the fingerprint with what `ssh-keygen -lf " + key.usualFile() + "` prints on the"
                                + " host's own console. Only if they are the same, add this line to " + file.path()
                                + ": `" + name + " " + key.type() + " " + key.base64() + "`"));
    }

    private Rejection rejectRevoked(String subject, KnownHostsLine line, HostKey key) {
        return new Rejection(
                subject + " is revoked in " + file.describeLine(line.number()) + ": "
                        + line.key().describe(),
                "Do not trust that key again, and keep that line. " + IMPOSTOR_ADVICE
                        + "If it is your host, give it a new key, and remove its old key and certificate. "
                        + describeNewLine(key));
    }

    private Rejection rejectCertificate(String why) {
        return new Rejection(
                why,
                "Check the certificate on the host with `ssh-keygen -L -f FILE`. If it is valid, check my clock, and"
                        + " whether another machine answers at this address. Otherwise sign the host's key again with"
                        + " `ssh-keygen -s CA_KEY -h -I " + bareName + " -n " + bareName + " HOST_KEY.pub`, install"
                        + " the certificate, and reload sshd.");
    }

    private String describeNewLine(HostKey key) {
        return "Then run `echo \"" + name + " $(cat " + key.usualFile()
                + ")\"` on the host's own console, and add the line" + " that it prints to " + file.path() + ".";
    }

    /// Names a line that may have been meant for this host. Mail programs wrap long lines, and a line from a `.pub`
    /// file lacks the host.
    private String describeIgnoredLine() {
        return file.lines().stream()
                .filter(line -> line.kind() != Kind.REVOKED && !line.key().isUsable())
                .filter(line -> line.appliesTo(name) || line.appliesTo(bareName))
                .map(line -> "; " + file.describeLine(line.number()) + " has a"
                        + (line.key().isWeak() ? " weak" : "") + " key of the type " + line.type()
                        + ", which I cannot use")
                .findFirst()
                .or(() -> file.malformed().stream()
                        .map(number -> "; " + file.describeLine(number)
                                + " is not HOST TYPE KEY on one line, or begins with a byte order mark")
                        .findFirst())
                .orElse("");
    }

    static String describeHost(Address host, int port) {
        return host + (port == DEFAULT_PORT ? "" : " (port " + port + ")");
    }
}
