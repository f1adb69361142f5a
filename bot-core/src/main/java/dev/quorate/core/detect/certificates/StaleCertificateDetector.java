package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.CertificateChain;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Contact;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostExam.Role;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.CertificateCheck;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A file was renewed, and the running etcd still has what was in it before.
public final class StaleCertificateDetector implements Detector {
    static final Code NOT_RELOADED = new Code(
            "certificate-not-reloaded",
            Layer.PROCESS,
            Severity.WARNING,
            "Certificates are refused although the files are right.",
            "etcd reads a CA file only at startup. Also, a container does not see a bind-mounted"
                    + " file that was replaced.",
            "`restart member X`, one member at a time.");

    @Override
    public List<Code> codes() {
        return List.of(NOT_RELOADED);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        var allServe = ObservedMember.all(seen).stream().allMatch(ObservedMember::isServing);
        // Where that keeps a member out, its finding has the order of the restarts.
        var isKnown = !new UnreadCaDetector().in(seen).isEmpty();
        var severity = allServe || isKnown ? Severity.NOTE : Severity.WARNING;
        return ObservedMember.all(seen).stream()
                .flatMap(member -> describeUnreadCa(member).or(() -> describeStaleLeaf(member)).stream()
                        .map(why ->
                                toFinding(member, why).keeping(_ -> !isKnown).as(severity)))
                .toList();
    }

    /// Finds a member that would reject this one after a restart, because it still runs without the authority that has
    /// signed the new certificate. Only a client port names its authorities, so both ports must use the same file.
    public static Optional<Finding> findRejectingPeer(Address host, ClusterState seen) {
        var issuers = ObservedMember.all(seen).stream()
                .filter(member -> member.host().equals(host))
                .flatMap(member -> MemberCertificate.findChain(member, Role.PEER).stream())
                .flatMap(chain -> chain.each().stream())
                .map(CertificateChain::issuer)
                .toList();
        var unread = " has not read the CA that has signed the new certificate of " + host + ".";
        return ObservedMember.all(seen).stream()
                .filter(other -> !other.host().equals(host) && !issuers.isEmpty() && hasOneAuthorityFile(other))
                .filter(other -> other.vitals().clientPort() instanceof Contact.Tls tls
                        && !tls.authorities().isEmpty()
                        && Collections.disjoint(tls.authorities(), issuers))
                .findFirst()
                .map(ObservedMember::host)
                .map(other -> NOT_RELOADED
                        .on(other, "etcd on " + other + unread)
                        .meaning("It would reject " + host + " after a restart.")
                        .curedBy(new Cure.ByHand(
                                "Put the old certificates back, and put both CAs into each member's CA file. Restart"
                                        + " the members, and only then replace their certificates.")));
    }

    /// Finds a member whose CA file was replaced as a whole. Its files may agree with each other, and etcd does not.
    public static Optional<Finding> findReplacedCa(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> MemberCertificate.listByRole(member).values().stream()
                        .filter(ca -> ca.isAuthority() && areAllCasUnread(member, ca))
                        .map(ca -> NOT_RELOADED.on(member.host(), describeUnread(member, ca))))
                .findFirst()
                .map(found -> found.meaning(CertificateCheck.NEW_CA_REFUSAL + ".")
                        .curedBy(new Cure.ByHand(
                                "If the old CA is still valid, put it back. If you have signed it again with its own"
                                        + " key, restart one member at a time.")));
    }

    private static boolean areAllCasUnread(ObservedMember member, MemberCertificate ca) {
        return ca.chain().isPresent()
                && findUnreadCas(member, ca).containsAll(ca.chain().get().each());
    }

    private static String describeUnread(ObservedMember member, MemberCertificate ca) {
        return "etcd on " + member.host() + " has not read the new CA in " + ca.name() + ".";
    }

    private static boolean hasOneAuthorityFile(ObservedMember member) {
        var used = MemberCertificate.listByRole(member);
        var clients = used.get(Role.CLIENT_CA);
        var peers = used.get(Role.PEER_CA);
        return clients != null && peers != null && clients.name().equals(peers.name());
    }

    private static Finding toFinding(ObservedMember member, String summary) {
        var check = "First check that its CA files trust the certificates of all members and clients. ";
        return NOT_RELOADED
                .on(member.host(), summary)
                .meaning("Until a restart, etcd keeps using the old file.")
                .curedBy(
                        member.isServing()
                                ? new Cure.Command(check + "Then restart it.", BotCommand.restart(member.host()))
                                : new Cure.ByHand(check + "Then restart etcd on " + member.host()
                                        + ", and no other member meanwhile."));
    }

    private static Optional<String> describeUnreadCa(ObservedMember member) {
        return MemberCertificate.listByRole(member).values().stream()
                .filter(ca -> ca.isAuthority() && !findUnreadCas(member, ca).isEmpty())
                .findFirst()
                .map(ca -> describeUnread(member, ca));
    }

    /// Returns the authorities in this file that the running etcd does not have.
    static List<CertificateChain> findUnreadCas(ObservedMember member, MemberCertificate file) {
        var started = member.process().map(HostExam.EtcdProcess::started);
        var named = member.vitals().clientPort() instanceof Contact.Tls tls
                        && (file.role() == Role.CLIENT_CA || hasOneAuthorityFile(member))
                ? tls.authorities()
                : List.<String>of();
        return file.chain().stream()
                .flatMap(bundle -> bundle.each().stream())
                .filter(one ->
                        started.filter(at -> isIssuedAfter(one, at, member)).isPresent()
                                || (!named.isEmpty() && !named.contains(one.subject())))
                .toList();
    }

    /// The margin is for the clock of whoever signed it.
    private static boolean isIssuedAfter(CertificateChain authority, Instant started, ObservedMember member) {
        return authority.from().isAfter(started.plusSeconds(5))
                && authority.from().isBefore(member.hostTime());
    }

    private static Optional<String> describeStaleLeaf(ObservedMember member) {
        if (!(member.vitals().clientPort() instanceof Contact.Tls tls)) {
            return Optional.empty();
        }
        var shown = tls.shown();
        return MemberCertificate.find(member, Role.SERVER)
                .filter(file -> file.facts().until().isAfter(shown.until()))
                .filter(file -> file.chain().map(CertificateChain::subject).equals(Optional.of(shown.subject())))
                .map(file -> file.name() + " on " + member.host()
                        + " was renewed, but etcd still presents the old certificate, which is valid until "
                        + Utc.day(shown.until()) + ".");
    }
}
