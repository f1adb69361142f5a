package dev.quorate.core.detect.certificates;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Certificates that have expired, will soon, or are not valid yet.
public final class CertificateExpiryDetector implements Detector {
    private static final LogPattern EXPIRED_LINE = LogPattern.of("certificate has expired");

    public static final Code EXPIRED = new Code("certificate-expired", Layer.HOST, Severity.CRITICAL);
    static final Code NOT_YET_VALID = new Code("certificate-not-yet-valid", Layer.HOST, Severity.CRITICAL);
    static final Code EXPIRING = new Code("certificate-expiring", Layer.CLUSTER, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        var found = new ArrayList<Finding>();
        for (var member : ObservedMember.all(seen)) {
            var all = MemberCertificate.listByRole(member).values();
            // It has to be valid by the member's clock as well as by those of its clients, for which ours stands.
            var earliest = Comparators.min(seen.at(), member.hostTime());
            var expired = filter(all, facts -> facts.until().isBefore(seen.at()));
            var early = filter(all, facts -> facts.from().isAfter(earliest));
            var soon = filter(all, facts -> expiresSoon(facts.from(), facts.until(), seen));
            if (!expired.isEmpty()) {
                found.add(expiredFinding(member, expired));
            }
            if (!early.isEmpty()) {
                found.add(notYetValidFinding(member, early));
            }
            if (!soon.isEmpty()) {
                var summary = "On " + member.host() + ", " + listNames(soon) + " will expire on "
                        + Utc.day(earliestExpiry(soon)) + ".";
                found.add(EXPIRING.on(member.host(), summary).curedBy(adviseRenewal(member, soon)));
            }
            MemberCertificate.listIntermediates(all).stream()
                    .filter(link -> isRenewalDue(link.from(), link.until(), seen))
                    .forEach(link -> found.add(intermediateFinding(member, link)));
        }
        found.addAll(detectBotExpiry(seen));
        return found;
    }

    static Stream<Finding> findExpiredOnMembers(ClusterState seen) {
        return new CertificateExpiryDetector()
                .in(seen).stream().filter(finding -> finding.code().equals(EXPIRED) && finding.matters());
    }

    /// Finds an authority that has expired, with only the cure for that.
    public static Optional<Finding> findExpiredCa(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> MemberCertificate.listByRole(member).values().stream()
                        .filter(used ->
                                used.isAuthority() && used.facts().until().isBefore(seen.at()))
                        .map(authority -> expiredFinding(member, List.of(authority))))
                .findFirst();
    }

    private static Finding expiredFinding(ObservedMember member, List<MemberCertificate> expired) {
        var matters = expired.stream().anyMatch(used -> used.role() != Role.HEALTHCHECK_CLIENT);
        var what = expired.stream().map(MemberCertificate::name).distinct().count() > 1
                ? "the certificates "
                : expired.getFirst().isFile() ? "the certificate " : "";
        var names = (expired.stream().allMatch(MemberCertificate::isFile) ? what : "") + listNames(expired);
        var summary = "On " + member.host() + ", " + names + " expired on " + Utc.day(earliestExpiry(expired)) + ".";
        var impact = member.isServing()
                ? "Existing connections still work, but new ones fail. Do not restart etcd before the" + " renewal."
                : "New connections fail. No data is harmed, and no replacement or recovery is needed.";
        return EXPIRED.on(member.host(), summary)
                .as(!matters ? Severity.NOTE : member.isServing() ? Severity.WARNING : Severity.CRITICAL)
                .shownBy(member.logEvidence(EXPIRED_LINE))
                .meaning(
                        matters
                                ? impact
                                : "etcd itself does not use this certificate, but scripts that use it will fail.")
                .curedBy(adviseRenewal(member, expired));
    }

    private static Finding notYetValidFinding(ObservedMember member, List<MemberCertificate> early) {
        var summary = "On " + member.host() + ", " + listNames(early) + " will not be valid before "
                + Utc.day(early.getFirst().facts().from()) + ".";
        return NOT_YET_VALID
                .on(member.host(), summary)
                .as(member.isServing() ? Severity.WARNING : Severity.CRITICAL)
                .shownBy(member.logEvidence(EXPIRED_LINE))
                .meaning("New connections fail until then. No data is harmed.")
                .curedBy(new Cure.ByHand(
                        "Check the clock on " + member.host() + ". If it is right, the signer's clock was wrong: have"
                                + " the certificate signed again.",
                        "timedatectl"));
    }

    private static List<Cure> adviseRenewal(ObservedMember member, List<MemberCertificate> old) {
        var cures = new ArrayList<Cure>();
        var leaves = old.stream().filter(used -> !used.isAuthority()).toList();
        old.stream()
                .filter(MemberCertificate::isAuthority)
                .findFirst()
                .ifPresent(ca -> cures.add(new Cure.ByHand(
                        "Sign the CA certificate " + ca.name()
                                + " again with its own key, so that all certificates stay valid. Put it on every member"
                                + " and client. etcd reads its CA file only at startup, so then restart one member at a"
                                + " time.",
                        ca.inspectCommand())));
        if (!leaves.isEmpty()) {
            cures.add(adviseLeafRenewal(member, leaves));
        }
        return cures;
    }

    private static Cure adviseLeafRenewal(ObservedMember member, List<MemberCertificate> old) {
        var host = member.host();
        var issuer = old.getFirst().chain().map(CertificateChain::issuer).orElse("");
        if (member.unit().isPresent() && Distribution.signing(issuer).isEmpty()) {
            var words =
                    member.hasUnit(unit -> new TlsFiles(unit).kubeadmFolder().isPresent())
                            ? "Renew etcd's certificates with kubeadm, one node at a time."
                            : "Renew them with your `renew-command`, or with new files that you have put beside the"
                                    + " old ones.";
            return new Cure.Command(words, BotCommand.RENEW_CERTIFICATES);
        }
        if (issuer.equals("CN=etcd-ca")) {
            var lines = new ArrayList<String>();
            old.forEach(used -> used.kubeadmName().ifPresent(name -> lines.add("kubeadm certs renew " + name)));
            lines.add("kubeadm certs check-expiration");
            return new Cure.ByHand(
                    "If kubeadm set up this node, renew the certificates on " + host
                            + " as root. etcd does not need a restart. The last line shows which other Kubernetes"
                            + " certificates expire soon.",
                    lines);
        }
        var commands = old.stream().flatMap(used -> used.inspectCommand().stream());
        return Distribution.signing(issuer)
                .map(owner -> new Cure.ByHand(
                        owner.word() + " manages etcd's certificates. Rotate them on " + host + " as its manual says."))
                .orElseGet(() -> new Cure.ByHand(
                        "Have the same CA sign a new certificate for the same names and usages, and put it and its key"
                                + " in place on " + host
                                + ". etcd does not need a restart. To see the old names and usages, in a root shell"
                                + " there:",
                        commands.distinct().toList()));
    }

    /// If the bot's certificate has expired and a member still answers, then only until the next full handshake.
    private static List<Finding> detectBotExpiry(ClusterState seen) {
        var identity = BotCertificateDetector.findCredentials(seen).identity().flatMap(mine -> {
            var name = "My own certificate " + mine.certificate().path();
            return mine.certificate()
                    .content()
                    .filter(own -> expiresSoon(own.from(), own.until(), seen)
                            || (own.until().isBefore(seen.at())
                                    && !seen.answered().isEmpty()))
                    .map(CertificateChain::until)
                    .map(until -> EXPIRING.at(new Subject.Bot(), name + describeExpiry(until, seen))
                            .curedBy(BotCertificateRenewal.advise(mine, seen)));
        });
        var authority = CertificateExpiry.findBotCa(seen)
                .filter(ca -> isRenewalDue(ca.notBefore(), ca.notAfter(), seen))
                .map(ca -> "The CA certificate in my file " + ca.name() + describeExpiry(ca.notAfter(), seen))
                .map(summary -> EXPIRING.at(new Subject.Bot(), summary)
                        .curedBy(new Cure.ByHand("Renew the cluster's CA on the members, and copy it to that file.")));
        return Stream.concat(identity.stream(), authority.stream()).toList();
    }

    private static Finding intermediateFinding(ObservedMember member, CertificateChain link) {
        var seen = member.seen();
        var isExpired = link.until().isBefore(seen.at());
        var name = "On " + member.host() + ", the intermediate CA " + TextEscaper.sanitizeName(link.subject());
        return (isExpired ? EXPIRED : EXPIRING)
                .on(member.host(), name + describeExpiry(link.until(), seen))
                .as(isExpired ? Severity.WARNING : Severity.NOTE)
                .meaning("Every certificate that it has signed stops working at the same time.")
                .curedBy(new Cure.ByHand(
                        "Have it signed again, and put it after the member's own certificate in the same file."
                                + " etcd does not need a restart."));
    }

    private static String describeExpiry(Instant until, ClusterState seen) {
        return (until.isBefore(seen.at()) ? " expired on " : " will expire on ") + Utc.day(until) + ".";
    }

    private static boolean isRenewalDue(Instant from, Instant until, ClusterState seen) {
        return CertificateExpiry.Stage.of(from, until, seen.at()) != CertificateExpiry.Stage.FRESH;
    }

    private static boolean expiresSoon(Instant from, Instant until, ClusterState seen) {
        return !until.isBefore(seen.at()) && isRenewalDue(from, until, seen);
    }

    private static List<MemberCertificate> filter(
            Collection<MemberCertificate> all, Predicate<Symptoms.Certificate> test) {
        return all.stream().filter(used -> test.test(used.facts())).toList();
    }

    private static String listNames(List<MemberCertificate> some) {
        return Amounts.list(
                some.stream().map(MemberCertificate::name).distinct().toList());
    }

    private static Instant earliestExpiry(List<MemberCertificate> some) {
        return some.stream()
                .map(used -> used.facts().until())
                .min(Instant::compareTo)
                .orElseThrow();
    }
}
