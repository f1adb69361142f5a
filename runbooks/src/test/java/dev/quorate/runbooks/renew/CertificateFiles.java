package dev.quorate.runbooks.renew;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates.CertificateFile;
import dev.quorate.core.cluster.hosts.HostCertificates.Connections;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The files of one host, on which one certificate serves both ports.
public final class CertificateFiles {
    static final CertificateChain CA = TestCertificate.CA.selfSigned(3650);

    static final Ask ASK = new Ask("renew-certificates", Scene.NAME, Map.of(), Optional.empty(), "alice");

    String name = "/etc/etcd/tls/etcd";
    CertificateChain current;
    /// The certificate of a health check, in a file of its own.
    Optional<CertificateChain> client = Optional.empty();

    Optional<CertificateChain> staged = Optional.empty();
    Optional<String> stagedKeyFault = Optional.empty();
    CertificateChain authority = CA;
    Optional<String> authorityKey = Optional.empty();
    Map<String, CertificateChain> others = Map.of();

    /// What the ports show in the place of the file.
    Optional<CertificateChain> stale = Optional.empty();

    Map<String, String> foreignLinks = Map.of();
    Map<String, Optional<CertificateChain>> kept = Map.of();
    List<Url> refusedBy = List.of();
    Optional<Boolean> healthy = Optional.empty();

    CertificateFiles(int number, int daysLeft) {
        current = TestCertificate.ofMember(number, daysLeft).signed();
    }

    /// Plans a renewal by a command, for three healthy members.
    public static Plan renewalWith(int daysLeft) {
        var hosts = Stream.of(1, 2, 3)
                .collect(Collectors.toMap(
                        Scene::address, number -> new CertificateFiles(number, daysLeft).read(Scene.AT)));
        var seen = Scene.of(3)
                .secure()
                .state()
                .withExam(Examination.NONE.withCertificates(
                        new ClusterCertificates(Optional.of("renew-etcd"), ofBot(200), hosts)));
        return (Plan) new RenewCertificates().plan(ASK, seen);
    }

    static Credentials ofBot(int daysLeft) {
        var own = new TestCertificate("quorate", List.of(), daysLeft).signed();
        return new Credentials(
                Optional.of(new Credentials.Pem("/etc/quorate/ca.pem", Optional.of(CA))),
                Optional.of(new Credentials.Identity(
                        new Credentials.Pem("/etc/quorate/bot.pem", Optional.of(own)),
                        "/etc/quorate/bot.key",
                        Credentials.Key.FITS)),
                Optional.empty());
    }

    HostCertificates read(Instant clock) {
        var ca = new Credentials.Pem(name.replaceFirst("\\w+$", "ca.crt"), Optional.of(authority));
        var shown = stale.orElse(current);
        return new HostCertificates(
                clock,
                Stream.concat(
                                Stream.of(Use.SERVER, Use.PEER)
                                        .map(use -> new HostCertificates.KeyPair(
                                                new TlsFiles.KeyPairPaths(use, name + ".crt", name + ".key"),
                                                new CertificateFile(
                                                        name + ".crt",
                                                        name + ".key",
                                                        Optional.of(current),
                                                        Optional.empty()),
                                                staged.map(next -> new CertificateFile(
                                                        name + ".crt.new",
                                                        name + ".key",
                                                        Optional.of(next),
                                                        stagedKeyFault)))),
                                client.map(this::toClientPair).stream())
                        .toList(),
                Map.of(Use.CLIENT, ca, Use.PEER, ca),
                authorityKey,
                true,
                others,
                false,
                new Connections(Map.of(Use.SERVER, shown, Use.PEER, shown), Optional.empty(), refusedBy, healthy),
                foreignLinks,
                kept);
    }

    private HostCertificates.KeyPair toClientPair(CertificateChain chain) {
        var paths = new TlsFiles.KeyPairPaths(
                Use.CLIENT,
                name.replaceFirst("\\w+$", "healthcheck-client.crt"),
                name.replaceFirst("\\w+$", "healthcheck-client.key"));
        var file = new CertificateFile(paths.certificate(), paths.key(), Optional.of(chain), Optional.empty());
        return new HostCertificates.KeyPair(paths, file, Optional.empty());
    }
}
