package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.ClusterCertificates;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// When one certificate that a cluster depends on ends.
///
/// - `where`: a member's host, or the bot
/// - `name`: its file, or its subject where only a port has shown it. Within one observation, `what`, `where`
///   and `name` are unique together.
public record CertificateExpiry(Kind what, Subject where, String name, Instant notBefore, Instant notAfter) {
    public enum Kind {
        CLIENT_PORT("client port"),
        PEER_PORT("peer port"),
        /// A root or an intermediate.
        AUTHORITY("CA"),
        /// One that kubeadm made for a client of etcd.
        CLIENT("client"),
        BOT("bot");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /// How close a certificate is to its end. Agents renew when a third of the lifetime is left, so each stage begins
    /// later than that.
    public enum Stage {
        FRESH(Duration.ZERO, 1),
        DUE(ClusterCertificates.RENEWAL_WINDOW, 4),
        LATE(Duration.ofDays(7), 5),
        /// People are called.
        URGENT(Duration.ofDays(2), 6);

        private final Duration maxTimeLeft;
        private final int lifetimeDivisor;

        Stage(Duration maxTimeLeft, int lifetimeDivisor) {
            this.maxTimeLeft = maxTimeLeft;
            this.lifetimeDivisor = lifetimeDivisor;
        }

        /// The time before its end at which a certificate of a long lifetime reaches this stage.
        public Duration maxTimeLeft() {
            return maxTimeLeft;
        }

        /// One that has expired is URGENT.
        static Stage of(Instant notBefore, Instant notAfter, Instant now) {
            var left = Duration.between(now, notAfter);
            var lifetime = Duration.between(notBefore, notAfter).abs();
            return Stream.of(URGENT, LATE, DUE)
                    .filter(stage -> left.compareTo(stage.maxTimeLeft) < 0
                            && left.compareTo(lifetime.dividedBy(stage.lifetimeDivisor)) < 0)
                    .findFirst()
                    .orElse(FRESH);
        }
    }

    /// Returns every observed certificate, the one that expires first at the front. `Detail.CERTIFICATES` gives all
    /// of them. `Detail.VITALS` lacks the peer ports of hosts without a login.
    public static List<CertificateExpiry> listAll(ClusterState seen) {
        var byName = new LinkedHashMap<List<Object>, CertificateExpiry>();
        Stream.concat(ObservedMember.all(seen).stream().flatMap(CertificateExpiry::listForMember), listForBot(seen))
                .sorted(Comparator.comparing(CertificateExpiry::notAfter))
                .forEach(one -> byName.putIfAbsent(List.of(one.what, one.where, one.name), one));
        return List.copyOf(byName.values());
    }

    /// Whole days; negative once it has expired.
    public long daysLeft(Instant now) {
        return Math.floorDiv(
                Duration.between(now, notAfter).toSeconds(), Duration.ofDays(1).toSeconds());
    }

    public Stage stage(Instant now) {
        return Stage.of(notBefore, notAfter, now);
    }

    /// Whether the finding is about the end of a certificate.
    public static boolean isExpiryFinding(Finding finding) {
        return List.of(
                        CertificateExpiryDetector.EXPIRED,
                        CertificateExpiryDetector.EXPIRING,
                        BotCertificateDetector.EXPIRED)
                .contains(finding.code());
    }

    /// Whether the finding says that a certificate is due for renewal.
    public static boolean isExpiringFinding(Finding finding) {
        return finding.code().equals(CertificateExpiryDetector.EXPIRING);
    }

    /// The stage of the certificate there that is closest to its end.
    public static Stage worstStage(Subject where, ClusterState seen) {
        return listAll(seen).stream()
                .filter(one -> one.where.equals(where))
                .map(one -> one.stage(seen.at()))
                .max(Comparator.naturalOrder())
                .orElse(Stage.FRESH);
    }

    private static Stream<CertificateExpiry> listForMember(ObservedMember member) {
        var where = new Subject.Host(member.host());
        var used = MemberCertificate.listByRole(member);
        // A container may go on showing a certificate whose file was replaced.
        var file = used.get(Role.SERVER);
        var stale = MemberCertificate.fromHandshake(member.vitals().clientPort(), Role.SERVER)
                .filter(shown -> file != null
                        && !file.facts().until().equals(shown.facts().until()));
        var own = Stream.concat(used.values().stream(), stale.stream())
                .map(one -> new CertificateExpiry(
                        kindOf(one.role()),
                        where,
                        nameOf(one),
                        one.facts().from(),
                        one.facts().until()));
        var intermediates = MemberCertificate.listIntermediates(used.values()).stream()
                .map(link -> new CertificateExpiry(
                        Kind.AUTHORITY, where, printableSubject(link), link.from(), link.until()));
        return Stream.concat(own, intermediates);
    }

    private static String nameOf(MemberCertificate used) {
        return used.isFile()
                ? used.name()
                : used.chain().map(CertificateExpiry::printableSubject).orElse("");
    }

    private static Kind kindOf(Role role) {
        return switch (role) {
            case SERVER -> Kind.CLIENT_PORT;
            case PEER -> Kind.PEER_PORT;
            case CLIENT_CA, PEER_CA -> Kind.AUTHORITY;
            case API_SERVER_CLIENT, HEALTHCHECK_CLIENT -> Kind.CLIENT;
        };
    }

    private static String printableSubject(CertificateChain certificate) {
        return TextEscaper.sanitizeName(certificate.subject());
    }

    private static Stream<CertificateExpiry> listForBot(ClusterState seen) {
        var own = BotCertificateDetector.findCredentials(seen);
        var identity = own.identity()
                .map(Credentials.Identity::certificate)
                .flatMap(file -> file.content()
                        .map(chain -> new CertificateExpiry(
                                Kind.BOT, new Subject.Bot(), file.path(), chain.from(), chain.until())));
        return Stream.concat(identity.stream(), findBotCa(seen).stream());
    }

    static Optional<CertificateExpiry> findBotCa(ClusterState seen) {
        var shown = ObservedMember.all(seen).stream()
                .flatMap(member ->
                        MemberCertificate.fromHandshake(member.vitals().clientPort(), Role.SERVER).stream())
                .flatMap(used -> used.chain().stream())
                .toList();
        var authority = BotCertificateDetector.findCredentials(seen).authority();
        return authority.flatMap(file -> file.content()
                .map(bundle -> bundle.reliedOnBy(shown))
                .map(ca ->
                        new CertificateExpiry(Kind.AUTHORITY, new Subject.Bot(), file.path(), ca.from(), ca.until())));
    }
}
