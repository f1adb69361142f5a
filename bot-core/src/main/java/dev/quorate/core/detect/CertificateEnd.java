package dev.quorate.core.detect;

import dev.quorate.core.cluster.CertificateChain;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Credentials;
import dev.quorate.core.cluster.HostExam.Role;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Subject;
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
public record CertificateEnd(What what, Subject where, String name, Instant notAfter) {
    public enum What {
        CLIENT_PORT("client port"),
        PEER_PORT("peer port"),
        /// A root or an intermediate.
        AUTHORITY("authority"),
        /// One that kubeadm made for a client of etcd.
        CLIENT("client"),
        BOT("bot");

        private final String words;

        What(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /// Returns every observed certificate, the one that expires first at the front. `Detail.CERTIFICATES` gives all of
    /// them. `Detail.VITALS` lacks the peer ports of hosts without a login.
    public static List<CertificateEnd> in(ClusterState seen) {
        var byName = new LinkedHashMap<List<Object>, CertificateEnd>();
        Stream.concat(Patient.all(seen).stream().flatMap(CertificateEnd::of), ofTheBot(seen))
                .sorted(Comparator.comparing(CertificateEnd::notAfter))
                .forEach(one -> byName.putIfAbsent(List.of(one.what, one.where, one.name), one));
        return List.copyOf(byName.values());
    }

    /// Whole days; negative once it has expired.
    public long daysLeft(Instant now) {
        return Math.floorDiv(
                Duration.between(now, notAfter).toSeconds(), Duration.ofDays(1).toSeconds());
    }

    /// Whether the finding is about the end of a certificate.
    public static boolean isAbout(Finding finding) {
        return List.of(CertificateDates.EXPIRED, CertificateDates.EXPIRING, BotCertificates.EXPIRED)
                .contains(finding.code());
    }

    /// Whether the finding says that a certificate ends within 30 days.
    public static boolean isDue(Finding finding) {
        return finding.code().equals(CertificateDates.EXPIRING);
    }

    /// The days left for the first certificate there.
    public static long daysLeft(Subject where, ClusterState seen) {
        return in(seen).stream()
                .filter(one -> one.where.equals(where))
                .mapToLong(one -> one.daysLeft(seen.at()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static Stream<CertificateEnd> of(Patient member) {
        var where = new Subject.Host(member.host());
        var used = UsedCertificate.of(member);
        // A container may go on showing a certificate whose file was replaced.
        var stale = UsedCertificate.shown(member.vitals().clientPort(), Role.SERVER)
                .filter(shown -> Optional.ofNullable(used.get(Role.SERVER))
                        .filter(file ->
                                !file.facts().until().equals(shown.facts().until()))
                        .isPresent());
        return Stream.concat(
                Stream.concat(used.values().stream(), stale.stream())
                        .map(one -> new CertificateEnd(
                                what(one.role()),
                                where,
                                one.isFile()
                                        ? one.name()
                                        : one.chain()
                                                .map(CertificateEnd::subject)
                                                .orElse(""),
                                one.facts().until())),
                UsedCertificate.links(used.values()).stream()
                        .map(link -> new CertificateEnd(What.AUTHORITY, where, subject(link), link.until())));
    }

    private static What what(Role role) {
        return switch (role) {
            case SERVER -> What.CLIENT_PORT;
            case PEER -> What.PEER_PORT;
            case CLIENT_CA, PEER_CA -> What.AUTHORITY;
            case API_SERVER_CLIENT, HEALTHCHECK_CLIENT -> What.CLIENT;
        };
    }

    private static String subject(CertificateChain certificate) {
        return Figures.foreign(certificate.subject());
    }

    private static Stream<CertificateEnd> ofTheBot(ClusterState seen) {
        var own = BotCertificates.credentials(seen);
        var identity = own.identity()
                .map(Credentials.Identity::certificate)
                .flatMap(file -> file.content()
                        .map(chain -> new CertificateEnd(What.BOT, new Subject.Bot(), file.path(), chain.until())));
        return Stream.concat(identity.stream(), authorityOfTheBot(seen).stream());
    }

    static Optional<CertificateEnd> authorityOfTheBot(ClusterState seen) {
        var shown = Patient.all(seen).stream()
                .flatMap(member -> UsedCertificate.shown(member.vitals().clientPort(), Role.SERVER).stream())
                .flatMap(used -> used.chain().stream())
                .toList();
        return BotCertificates.credentials(seen)
                .authority()
                .flatMap(file -> file.content()
                        .map(bundle -> new CertificateEnd(
                                What.AUTHORITY,
                                new Subject.Bot(),
                                file.path(),
                                bundle.reliedOnBy(shown).until())));
    }
}
