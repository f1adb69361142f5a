package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.util.List;
import java.util.Optional;

/// The bot's own line of the [TrustTable]: whether it and each member's client port accept each other. A new handshake
/// decides, because an open connection outlives a change of the files.
public final class ClientPortTrust {
    public static final Code BOT_CA = new Code("bot-ca-does-not-fit", Layer.BOT, Severity.CRITICAL);

    private ClientPortTrust() {}

    /// If the bot's CA file fits some member, the fault is with those that it does not fit.
    static List<Finding> detect(ClusterState seen) {
        var file = BotCertificateDetector.findCredentials(seen).authority();
        var members = ObservedMember.all(seen);
        var foreign = members.stream()
                .filter(ClientPortTrust::showsForeignCertificate)
                .toList();
        var fitting = members.stream()
                .filter(member -> !foreign.contains(member)
                        && (member.isAnswering() || member.handshake().isPresent()))
                .toList();
        if (!foreign.isEmpty() && fitting.isEmpty()) {
            return List.of(botFinding(file.orElseThrow(), foreign));
        }
        var accepting = fitting.stream()
                .filter(member -> member.isAnswering() && !refusesBot(member))
                .toList();
        return members.stream()
                .filter(CertificateMismatchDetector::failsAtClientPort)
                .flatMap(member -> (foreign.contains(member)
                                ? Optional.of(foreignFinding(member, file.orElseThrow()))
                                : detectRefusal(member, accepting))
                        .stream())
                .map(finding -> finding.meaning(CertificateMismatchDetector.CLIENT_IMPACT))
                .toList();
    }

    static boolean showsForeignCertificate(ObservedMember member) {
        var trusted = member.vitals().credentials().authority().flatMap(Credentials.Pem::content);
        var shown = member.handshake().map(Contact.Tls::shown);
        return trusted.isPresent() && shown.isPresent() && !shown.get().isSignedBy(trusted.get());
    }

    private static boolean refusesBot(ObservedMember member) {
        return member.handshake().filter(Contact.Tls::refusesUs).isPresent();
    }

    private static Finding foreignFinding(ObservedMember member, Credentials.Pem file) {
        var server = MemberCertificate.findShownToClients(member);
        return CaTrustDetector.WRONG_CA
                .on(member.host(), server.describeOn(member) + " is not signed by a CA in my file " + file.path() + ".")
                .shownBy(compareIssuer(member, file))
                .curedBy(server.adviseReissueFor(member));
    }

    private static Optional<Finding> detectRefusal(ObservedMember member, List<ObservedMember> accepting) {
        if (!refusesBot(member) || accepting.isEmpty()) {
            return Optional.empty();
        }
        var caFile = MemberCertificate.find(member, Role.CLIENT_CA)
                .map(MemberCertificate::name)
                .orElse("the --trusted-ca-file");
        var others = ObservedMember.listHosts(accepting);
        return Optional.of(CaTrustDetector.WRONG_CA
                .on(member.host(), member.host() + " refuses my certificate, although I can use it on " + others + ".")
                .shownBy(member.logEvidence(CertificateMismatchDetector.TLS_ERROR_LINE))
                .curedBy(new Cure.ByHand("Compare " + caFile + " on " + member.host() + " with that on " + others
                        + ", and check its clock. etcd reads its CA file only at startup.")));
    }

    private static Finding botFinding(Credentials.Pem file, List<ObservedMember> members) {
        var source = members.stream()
                .flatMap(member -> member.unit().stream()
                        .flatMap(unit -> unit.onHost("ETCD_TRUSTED_CA_FILE").stream())
                        .map(path -> path + " of " + member.host()))
                .findFirst()
                .orElse("the cluster's CA certificate");
        return BOT_CA.at(
                        new Subject.Bot(),
                        "The members' certificates are not signed by a CA in my file " + file.path() + ".")
                .shownBy(compareIssuer(members.getFirst(), file))
                .meaning("The cluster itself may be healthy. Other clients with the same CA file fail too.")
                .curedBy(new Cure.ByHand("Check that my endpoints belong to this cluster, and that its CA was meant to"
                        + " change. Then copy " + source + " to " + file.path()
                        + " on my machine. You do not need to restart me."));
    }

    private static Clue compareIssuer(ObservedMember member, Credentials.Pem file) {
        var tls = member.handshake().orElseThrow();
        var ca = file.content().orElseThrow();
        return Clue.read(
                member.seen().at(),
                tls.dialed() + " presents a certificate from "
                        + TextEscaper.sanitizeName(tls.shown().issuer()) + ". My file holds "
                        + (ca.subject().equals(tls.shown().issuer())
                                ? "another CA of that name"
                                : TextEscaper.sanitizeName(ca.subject()))
                        + ", valid from " + Utc.day(ca.from()) + ".");
    }
}
