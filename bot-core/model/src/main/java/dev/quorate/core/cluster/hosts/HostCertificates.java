package dev.quorate.core.cluster.hosts;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.text.Sha256;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a renewal reads on one host.
///
/// - `clock`: the host's time
/// - `authorities`: the CA files, by the use of the certificates that they judge
/// - `authorityKey`: where the key of the client port's CA lies, if it is on this host. It is never read
/// - `others`: the node's other certificates from kubeadm, by kubeadm's names for them
/// - `isBusy`: whether a renewal is writing files
/// - `foreignLinks`: by the path of a file, a link on the way to it that belongs to neither root nor the file's owner
/// - `kept`: the old certificates that renewals have kept, by their paths; empty for a file that holds none
@Copyable
public record HostCertificates(
        Instant clock,
        List<KeyPair> pairs,
        Map<Use, Credentials.Pem> authorities,
        Optional<String> authorityKey,
        boolean hasKubeadm,
        Map<String, CertificateChain> others,
        boolean isBusy,
        Connections connections,
        Map<String, String> foreignLinks,
        Map<String, Optional<CertificateChain>> kept)
        implements HostCertificatesBuilder.With {
    public HostCertificates {
        pairs = List.copyOf(pairs);
        authorities = Map.copyOf(authorities);
        others = Map.copyOf(others);
        foreignLinks = Map.copyOf(foreignLinks);
        kept = Map.copyOf(kept);
    }

    /// A certificate with its key: the one that is in place, and the new one beside it.
    public record KeyPair(TlsFiles.KeyPairPaths files, CertificateFile current, Optional<CertificateFile> staged) {
        public Use use() {
            return files.use();
        }

        /// Returns what is in place once the new files are.
        public CertificateFile stagedOrCurrent() {
            return staged.orElse(current);
        }
    }

    /// `keyFault` is a clause that says why the key is not known to belong to the certificate.
    public record CertificateFile(
            String path, String keyPath, Optional<CertificateChain> chain, Optional<String> keyFault) {}

    /// What new connections have shown.
    ///
    /// - `shown`: the certificates of the client port and the peer port
    /// - `dialed`: the name that the bot expects in the certificate of the client port
    /// - `refusedBy`: the members that were called with the new peer certificate, and turned it away
    /// - `healthy`: whether the member reads through a quorum, as its host sees it, if that has a way to ask
    public record Connections(
            Map<Use, CertificateChain> shown, Optional<String> dialed, List<Url> refusedBy, Optional<Boolean> healthy) {
        public static final Connections NONE = new Connections(Map.of(), Optional.empty(), List.of(), Optional.empty());

        public Connections {
            shown = Map.copyOf(shown);
            refusedBy = List.copyOf(refusedBy);
        }

        /// Adds a handshake of the bot's. What the host has seen itself stays.
        public Connections withHandshake(Use use, Contact contact) {
            if (!(contact instanceof Contact.Tls tls)) {
                return this;
            }
            var more = new HashMap<>(shown);
            more.putIfAbsent(use, tls.shown());
            return new Connections(more, use == Use.SERVER ? Optional.of(tls.dialed()) : dialed, refusedBy, healthy);
        }
    }

    public Optional<KeyPair> findPair(Use use) {
        return pairs.stream().filter(pair -> pair.use() == use).findFirst();
    }

    public boolean hasStagedFiles() {
        return pairs.stream().anyMatch(pair -> pair.staged().isPresent());
    }

    /// Returns the paths of all keys, and then those of all certificates.
    public List<String> listFiles() {
        var keys = pairs.stream().map(pair -> pair.files().key());
        var certificates = pairs.stream().map(pair -> pair.files().certificate());
        return Stream.concat(keys, certificates).distinct().toList();
    }

    /// Returns the ports that show another certificate than the one in their file.
    public List<Use> portsWithOldCertificate() {
        return Stream.of(Use.SERVER, Use.PEER)
                .filter(use -> connections.shown().containsKey(use) && !servesCurrentFile(use))
                .toList();
    }

    public boolean servesCurrentFile(Use use) {
        var shown = connections.shown().get(use);
        var inFile = findPair(use).flatMap(pair -> pair.current().chain());
        return shown != null && inFile.isPresent() && inFile.get().leaf().equals(shown.leaf());
    }

    /// Returns the earliest end among the current or the next certificates.
    public Optional<Instant> earliestExpiry(Function<KeyPair, CertificateFile> which) {
        return pairs.stream()
                .flatMap(pair -> which.apply(pair).chain().stream())
                .map(CertificateChain::until)
                .min(Instant::compareTo);
    }

    /// Whether a certificate that a port shows, or that is in its file, has expired.
    public boolean hasExpiredCertificate(Instant now) {
        var inFiles = pairs.stream()
                .filter(pair -> pair.use() != Use.CLIENT)
                .flatMap(pair -> pair.current().chain().stream());
        return Stream.concat(connections.shown().values().stream(), inFiles)
                .flatMap(chain -> chain.all().stream())
                .anyMatch(link -> link.getNotAfter().toInstant().isBefore(now));
    }

    /// Returns a hash of the current or the next certificates, and of whether their keys fit.
    public String fingerprint(Function<KeyPair, CertificateFile> which) {
        var lines = pairs.stream().map(which).map(file -> {
            var signatures = file.chain().map(CertificateChain::joinSignatures).orElse("");
            return signatures + " " + file.keyFault().isEmpty();
        });
        return Sha256.of(lines.collect(Collectors.joining("\n")));
    }
}
