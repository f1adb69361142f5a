package dev.quorate.core.assessment.hosts;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates.CertificateFile;
import dev.quorate.core.cluster.hosts.HostCertificates.KeyPair;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The one answer to "may etcd on this host rely on these certificates?". Planning asks it, and so does the run before
/// and after it puts a file in place. `seen` must hold the certificates of the cluster.
public record CertificateValidator(ClusterState seen, Address host, HostCertificates found) {
    /// An old certificate that ends within this time would fail before anybody has planned another renewal.
    private static final Duration LEAST_VALIDITY = Duration.ofHours(1);

    /// `why` is a clause that names the file.
    public record Fault(Kind kind, String why) {
        public enum Kind {
            /// Somebody who has to trust the certificate does not.
            AUTHORITY,
            /// Another observation may find it in order.
            PASSING,
            OTHER
        }
    }

    /// Judges the new files, also against those that they are to replace.
    public Optional<Fault> checkStagedFiles() {
        return findFirstFault(pair -> pair.staged()
                        .map(staged -> checkContent(pair, staged).or(() -> compareWithCurrent(pair, staged)))
                        .orElseGet(() -> checkUnrenewedPair(pair)))
                .or(this::checkPeerRefusals);
    }

    /// Judges the files that are in place.
    public Optional<Fault> checkCurrentFiles() {
        return findFirstFault(pair -> checkContent(pair, pair.current()));
    }

    /// Judges the old certificates that a renewal has kept under this suffix, before they are put back.
    public Optional<Fault> checkKeptFiles(String suffix) {
        return findFirstFault(pair -> {
            var path = pair.current().path() + "." + suffix;
            if (!found.kept().containsKey(path)) {
                return Optional.empty();
            }
            return found.kept()
                    .getOrDefault(path, Optional.empty())
                    .map(chain -> checkDates(path, chain)
                            .or(() -> checkTrust(pair.use(), path, chain))
                            .or(() -> checkRemainingTime(path, chain)))
                    .orElseGet(() -> faultOf(path, "holds no certificate"));
        });
    }

    /// One that is about to end is still better than files in place that do not work.
    private Optional<Fault> checkRemainingTime(String path, CertificateChain old) {
        return old.until().isBefore(seen.at().plus(LEAST_VALIDITY))
                        && checkCurrentFiles().isEmpty()
                ? faultOf(path, "expires on " + Utc.day(old.until()))
                : Optional.empty();
    }

    /// Like `checkCurrentFiles`, for files whose predecessors are gone. They must name the member as it is dialed.
    public Optional<Fault> checkAfterRenewal() {
        return checkCurrentFiles()
                .or(() -> findFirstFault(pair -> pair.current()
                        .chain()
                        .flatMap(chain -> checkNames(pair.current(), chain, dialedNames(pair, chain)))));
    }

    /// Judges the authority that kubeadm would sign with. It must be the one of the present certificates.
    public Optional<Fault> checkSigner(Credentials.Pem signer) {
        var path = signer.path();
        if (signer.content().isEmpty()) {
            return faultOf(path, "holds no certificate");
        }
        var ca = signer.content().get().each().getFirst();
        return checkDates(path, ca)
                .or(() -> findFirstFault(pair -> {
                    var current = pair.current();
                    return current.chain()
                                    .filter(chain -> !chain.isSignedBy(ca))
                                    .isPresent()
                            ? faultOf(Fault.Kind.AUTHORITY, path, "has not signed " + current.path())
                            : checkTrust(pair.use(), path, ca);
                }));
    }

    private Optional<Fault> findFirstFault(Function<KeyPair, Optional<Fault>> judge) {
        return found.pairs().stream()
                .flatMap(pair -> judge.apply(pair).stream())
                .findFirst();
    }

    private Optional<Fault> checkContent(KeyPair pair, CertificateFile file) {
        var path = file.path();
        if (file.chain().isEmpty()) {
            return faultOf(path, "holds no certificate");
        }
        var chain = file.chain().get();
        return file.keyFault()
                .map(why -> new Fault(Fault.Kind.OTHER, "on " + host + ", " + why))
                .or(() -> checkTrust(pair.use(), path, chain))
                .or(() -> checkDates(path, chain))
                .or(() -> chain.findFlaw().flatMap(flaw -> faultOf(path, flaw)))
                .or(() -> checkUsages(path, chain, needsServerAuth(pair.use()), needsClientAuth(pair.use())));
    }

    private Optional<Fault> compareWithCurrent(KeyPair pair, CertificateFile staged) {
        var path = staged.path();
        var next = staged.chain().orElseThrow();
        if (pair.current().chain().isEmpty()) {
            return Optional.empty();
        }
        var old = pair.current().chain().get();
        return checkSameAuthority(path, old, next)
                .or(() -> checkNames(staged, next, old.names()))
                .or(() -> checkUsages(path, next, pair.use() != Use.CLIENT && old.servesServer(), old.servesClient()))
                .or(() -> checkCommonName(path, old, next))
                .or(() -> next.until().isAfter(old.until())
                        ? Optional.empty()
                        : faultOf(
                                path,
                                "expires on " + Utc.day(next.until())
                                        + ", which is no later than the old certificate"));
    }

    private Optional<Fault> checkUnrenewedPair(KeyPair pair) {
        var file = pair.current();
        return file.chain()
                .map(CertificateChain::until)
                .filter(end -> end.isBefore(seen.at().plus(ClusterCertificates.RENEWAL_WINDOW)))
                .flatMap(end -> faultOf(
                        file.path(), "has no new certificate beside it, and its expiry date is " + Utc.day(end)))
                .or(() -> checkContent(pair, file));
    }

    private static boolean needsServerAuth(Use use) {
        return use == Use.SERVER || use == Use.PEER;
    }

    private boolean needsClientAuth(Use use) {
        return switch (use) {
            case SERVER -> false;
            case PEER ->
                found.authorities().containsKey(Use.PEER)
                        && found.findPair(Use.PEER_CLIENT).isEmpty();
            case PEER_CLIENT, CLIENT -> true;
        };
    }

    private Optional<Fault> checkUsages(String path, CertificateChain chain, boolean asServer, boolean asClient) {
        if (asServer && !chain.servesServer()) {
            return faultOf(path, "lacks the usage serverAuth");
        }
        return asClient && !chain.servesClient() ? faultOf(path, "lacks the usage clientAuth") : Optional.empty();
    }

    /// A peer certificate without names is taken from any address, and DNS discovery checks the domain instead.
    private List<String> dialedNames(KeyPair pair, CertificateChain chain) {
        return switch (pair.use()) {
            case SERVER -> found.connections().dialed().stream().toList();
            case PEER ->
                seen.unit(host).stream()
                        .filter(unit -> !chain.names().isEmpty()
                                && unit.setting("ETCD_DISCOVERY_SRV").isEmpty())
                        .flatMap(unit -> UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS").stream())
                        .map(Url::host)
                        .toList();
            case PEER_CLIENT, CLIENT -> List.of();
        };
    }

    private Optional<Fault> checkNames(CertificateFile file, CertificateChain chain, List<String> needed) {
        return needed.stream()
                .filter(name -> !chain.isFor(name))
                .findFirst()
                .flatMap(name -> faultOf(file.path(), "lacks the name " + TextEscaper.sanitizeName(name)));
    }

    /// etcd takes the common name for the user, and `--peer-cert-allowed-cn` goes by it.
    private Optional<Fault> checkCommonName(String path, CertificateChain old, CertificateChain next) {
        if (old.commonName().equals(next.commonName())) {
            return Optional.empty();
        }
        var oldName = TextEscaper.sanitizeName(old.commonName().orElse("-"));
        var newName = TextEscaper.sanitizeName(next.commonName().orElse("-"));
        return faultOf(path, "has the common name " + newName + " instead of " + oldName);
    }

    /// It has to be valid by the clock of everybody who checks it.
    private Optional<Fault> checkDates(String path, CertificateChain chain) {
        var hostClocks = clusterCertificates().hosts().values().stream().map(HostCertificates::clock);
        var clocks = Stream.concat(Stream.of(seen.at()), hostClocks).sorted().toList();
        for (var link : chain.each()) {
            var what = link.leaf().equals(chain.leaf()) ? "" : "has an intermediate CA certificate that ";
            if (link.until().isBefore(clocks.getLast())) {
                return faultOf(path, what + "expired on " + Utc.day(link.until()));
            }
            if (link.from().isAfter(clocks.getFirst())) {
                return faultOf(Fault.Kind.PASSING, path, what + "is not valid before " + Utc.day(link.from()));
            }
        }
        return Optional.empty();
    }

    private Optional<Fault> checkTrust(Use use, String path, CertificateChain chain) {
        for (var trusted : findCaFiles(use).entrySet()) {
            var bundle = trusted.getValue().content();
            var file = trusted.getValue().path() + " on " + trusted.getKey();
            if (bundle.isEmpty()) {
                return faultOf(path, "cannot be checked, because I cannot read " + file);
            }
            if (!chain.isSignedBy(bundle.get())) {
                return faultOf(Fault.Kind.AUTHORITY, path, "is not signed by any CA in " + file);
            }
            var end = bundle.get().reliedOnBy(List.of(chain)).until();
            if (end.isBefore(seen.at())) {
                return faultOf(Fault.Kind.AUTHORITY, path, "needs " + file + ", which expired on " + Utc.day(end));
            }
        }
        return Optional.empty();
    }

    /// Returns the CA files that have to trust a certificate of this use, by where they are.
    private Map<String, Credentials.Pem> findCaFiles(Use use) {
        var files = new LinkedHashMap<String, Credentials.Pem>();
        if (use == Use.SERVER) {
            clusterCertificates().own().authority().ifPresent(file -> files.put("my machine", file));
        } else {
            clusterCertificates().hosts().forEach((at, theirs) -> {
                var file = theirs.authorities().get(use.isBetweenMembers() ? Use.PEER : Use.CLIENT);
                Optional.ofNullable(file).ifPresent(ca -> files.put(at.value(), ca));
            });
        }
        return files;
    }

    /// A CA file may hold two authorities. Clients, and hosts that are away, may still know only the old one.
    private Optional<Fault> checkSameAuthority(String path, CertificateChain old, CertificateChain next) {
        var signers = Stream.of(Use.values())
                .flatMap(use -> findCaFiles(use).values().stream())
                .flatMap(file -> file.content().stream())
                .distinct()
                .flatMap(bundle -> bundle.each().stream())
                .filter(old::isSignedBy)
                .toList();
        return signers.isEmpty() || signers.stream().anyMatch(next::isSignedBy)
                ? Optional.empty()
                : faultOf(Fault.Kind.AUTHORITY, path, "is signed by a different CA than the old certificate");
    }

    private Optional<Fault> checkPeerRefusals() {
        return found.connections().refusedBy().stream().findFirst().map(peer -> {
            var why = "etcd on " + peer.host() + " rejects the new peer certificate of " + host
                    + " (see \"rejected connection\" in the journal on " + peer.host() + ")";
            return new Fault(Fault.Kind.PASSING, why);
        });
    }

    private Optional<Fault> faultOf(String path, String predicate) {
        return faultOf(Fault.Kind.OTHER, path, predicate);
    }

    private Optional<Fault> faultOf(Fault.Kind kind, String path, String predicate) {
        return Optional.of(new Fault(kind, path + " on " + host + " " + predicate));
    }

    private ClusterCertificates clusterCertificates() {
        return seen.exam().certificates();
    }
}
