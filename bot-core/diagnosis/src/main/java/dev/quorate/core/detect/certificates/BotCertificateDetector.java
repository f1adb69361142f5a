package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The bot's own certificate and key, and whether its files can be read.
public final class BotCertificateDetector implements Detector {

    static final Code UNUSABLE = new Code("bot-certificate-unusable", Layer.BOT, Severity.CRITICAL);
    static final Code EXPIRED = new Code("bot-certificate-expired", Layer.BOT, Severity.CRITICAL);
    static final Code NOT_YET_VALID = new Code("bot-certificate-not-yet-valid", Layer.BOT, Severity.CRITICAL);
    static final Code REFUSED = new Code("bot-certificate-refused", Layer.BOT, Severity.CRITICAL);

    private static final Subject BOT = new Subject.Bot();
    private static final String BOT_FAULT_NOTE = "The problem is on my side. The cluster itself may be healthy.";

    @Override
    public List<Finding> in(ClusterState seen) {
        var members = ObservedMember.all(seen).stream()
                .filter(member -> member.view().endpoint().scheme().equals("https"))
                .toList();
        var own = findCredentials(seen);
        // If a member takes the bot as it is, the fault is with the other members.
        if (members.isEmpty() || members.stream().anyMatch(ObservedMember::isAnswering)) {
            return List.of();
        }
        var handshakes =
                members.stream().flatMap(member -> member.handshake().stream()).toList();
        var identity = detectUnusableFile(own)
                .or(() -> checkValidityPeriod(own, seen))
                .or(() -> detectRefusal(own, handshakes, seen));
        return identity.stream().map(finding -> finding.meaning(BOT_FAULT_NOTE)).toList();
    }

    static Credentials findCredentials(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .map(member -> member.vitals().credentials())
                .filter(found -> !found.equals(Credentials.NONE))
                .findFirst()
                .orElse(Credentials.NONE);
    }

    private static Optional<Finding> detectUnusableFile(Credentials own) {
        var unread = Stream.concat(
                        own.authority().stream(), own.identity().map(Credentials.Identity::certificate).stream())
                .filter(file -> file.content().isEmpty())
                .findFirst()
                .map(file -> UNUSABLE.at(BOT, "I cannot read a certificate from my file " + file.path() + ".")
                        .curedBy(adviseFileAccess(file.path())));
        return unread.or(() -> own.identity().flatMap(identity -> switch (identity.key()) {
            case FITS -> Optional.empty();
            case UNUSABLE ->
                Optional.of(UNUSABLE.at(BOT, "I cannot read a key for my certificate from " + identity.keyPath() + ".")
                        .curedBy(adviseFileAccess(identity.keyPath())));
            case OF_ANOTHER_CERTIFICATE ->
                Optional.of(UNUSABLE.at(
                                BOT,
                                "My key " + identity.keyPath() + " does not belong to my certificate "
                                        + identity.certificate().path() + ".")
                        .curedBy(new Cure.ByHand(
                                "Copy a matching certificate and key to my machine. You do not need to restart me.")));
        }));
    }

    private static Cure adviseFileAccess(String path) {
        return new Cure.ByHand(
                "On my machine, check that the file exists, is in PEM format without a passphrase, and"
                        + " can be read by my user.",
                "namei -l " + ShellWords.quote(path));
    }

    private static Optional<Finding> checkValidityPeriod(Credentials own, ClusterState seen) {
        var chain = own.identity()
                .flatMap(identity -> identity.certificate().content())
                .orElse(null);
        if (chain == null) {
            return Optional.empty();
        }
        var identity = own.identity().orElseThrow();
        var name = "My own certificate " + identity.certificate().path();
        if (chain.until().isBefore(seen.at())) {
            return Optional.of(EXPIRED.at(BOT, name + " expired on " + Utc.day(chain.until()) + ".")
                    .curedBy(adviseRenewal(identity, seen)));
        }
        return chain.from().isAfter(seen.at())
                ? Optional.of(NOT_YET_VALID
                        .at(BOT, name + " is not valid before " + Utc.day(chain.from()) + ".")
                        .shownBy(Clue.read(seen.at(), "My clock says " + Utc.day(seen.at()) + "."))
                        .curedBy(new Cure.ByHand(
                                "Check the clocks of my machine and of the machine that signed the certificate. If mine"
                                        + " is right, have the certificate signed again.",
                                "timedatectl")))
                : Optional.empty();
    }

    private static Optional<Finding> detectRefusal(Credentials own, List<Contact.Tls> handshakes, ClusterState seen) {
        if (handshakes.isEmpty() || !handshakes.stream().allMatch(Contact.Tls::refusesUs)) {
            return Optional.empty();
        }

        var wanted = handshakes.getFirst().authorities();
        var asks = Clue.read(
                seen.at(),
                handshakes.getFirst().dialed() + " asks for a client certificate"
                        + (wanted.isEmpty()
                                ? "."
                                : " from " + TextEscaper.sanitizeName(String.join(" or ", wanted)) + "."));
        if (own.identity().isEmpty()) {
            return Optional.of(REFUSED.at(BOT, "etcd asks for a client certificate, but my configuration has none.")
                    .shownBy(asks)
                    .curedBy(new Cure.ByHand(
                            "Add tls.cert and tls.key to this cluster in my configuration, and restart me.")));
        }
        var identity = own.identity().get();
        var file = identity.certificate();
        var refuses = "etcd refuses my own certificate " + file.path() + ". ";
        return file.content()
                .map(chain -> REFUSED.at(BOT, refuses + explainRefusal(chain, wanted, own))
                        .shownBy(asks)
                        .curedBy(BotCertificateRenewal.advise(identity, seen)));
    }

    private static String explainRefusal(CertificateChain chain, List<String> wanted, Credentials own) {
        if (!chain.servesClient()) {
            return "It lacks the extended key usage clientAuth.";
        }
        var named = wanted.isEmpty() || chain.each().stream().anyMatch(link -> wanted.contains(link.issuer()));
        var namesake = own.authority()
                .flatMap(Credentials.Pem::content)
                .filter(ca ->
                        wanted.contains(ca.subject()) && ca.subject().equals(chain.issuer()) && !chain.isSignedBy(ca))
                .isPresent();
        if (!named || namesake) {
            return "It is from another CA, " + (namesake ? "also named " : "")
                    + TextEscaper.sanitizeName(chain.issuer()) + ".";
        }
        return "It may be revoked or have a name that is not allowed, or etcd has not restarted since its CA was"
                + " changed. etcd's log gives the reason after \"rejected connection\".";
    }

    /// A new certificate for the bot alone would not get it in, and the plan ends with the commands for one.
    private static Cure adviseRenewal(Credentials.Identity identity, ClusterState seen) {
        return CertificateExpiryDetector.findExpiredOnMembers(seen)
                        .anyMatch(finding -> finding.cures().getFirst().isCommand(BotCommand.RENEW_CERTIFICATES))
                ? new Cure.Command(
                        "Renew the members' certificates first. The plan also gives the commands to renew my own"
                                + " certificate.",
                        BotCommand.RENEW_CERTIFICATES)
                : BotCertificateRenewal.advise(identity, seen);
    }
}
