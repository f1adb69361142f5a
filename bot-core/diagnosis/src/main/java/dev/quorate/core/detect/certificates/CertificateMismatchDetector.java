package dev.quorate.core.detect.certificates;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.text.TextEscaper;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Certificates that are in date, and still do not fit: their names or their usage.
public final class CertificateMismatchDetector implements Detector {
    static final Code WRONG_NAMES = new Code("certificate-wrong-names", Layer.HOST, Severity.CRITICAL);
    static final Code LACKS_USAGE = new Code("certificate-lacks-usage", Layer.HOST, Severity.CRITICAL);
    static final Code REFUSED = new Code("certificate-refused", Layer.HOST, Severity.CRITICAL);

    static final String CLIENT_IMPACT =
            "I cannot connect there, and other clients may fail too. The member itself may be healthy.";

    private static final LogPattern KEY_USAGE_LINE = LogPattern.of("incompatible key usage");
    private static final LogPattern REFUSAL_LINE =
            LogPattern.of("^(?!.*(?:rejected connection|grpc: )).*remote error: tls: [a-z ]{0,40}certificate");
    static final LogPattern TLS_ERROR_LINE = LogPattern.of("x509: ", "tls: .*certificate");
    private static final LogPattern STRANGER_LINE =
            LogPattern.of("rejected connection.*tls: \\W{0,2}([\\w.:]{1,45})\\W{0,2} does not match any of");

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(CertificateMismatchDetector::detectOnMember)
                .toList();
    }

    /// One file often serves both ports, and is then named once.
    private static Stream<Finding> detectOnMember(ObservedMember member) {
        var peer = checkPeerNames(member)
                .or(() -> checkPeerUsage(member))
                .or(() -> detectPeerRefusal(member))
                .map(found -> addPeerImpact(found, member));
        var client = checkClientPort(member)
                .or(() -> checkGatewayUsage(member))
                .filter(found -> !peer.map(Finding::summary).equals(Optional.of(found.summary())));
        return Stream.concat(peer.stream(), client.stream());
    }

    static Finding addPeerImpact(Finding found, ObservedMember member) {
        var impact = member.isServing()
                ? "Existing connections between the members still work, but new ones fail. Do not restart"
                        + " a member now."
                : "It cannot talk to the other members. A new member with the same files would fail too.";
        return found.shownBy(member.logEvidence(TLS_ERROR_LINE))
                .as(member.isServing() ? Severity.WARNING : Severity.CRITICAL)
                .meaning(impact);
    }

    private static Optional<Finding> checkPeerNames(ObservedMember member) {
        var dialed = MemberCertificate.peerUrl(member)
                .map(Url::host)
                .orElse(member.host().value());
        // With DNS discovery the members check the domain instead.
        if (member.unit().flatMap(unit -> unit.setting("ETCD_DISCOVERY_SRV")).isPresent()) {
            return Optional.empty();
        }
        return MemberCertificate.find(member, Role.PEER)
                .filter(peer -> !peer.facts().names().isEmpty()
                        && !peer.chain()
                                .map(chain -> chain.isFor(dialed))
                                .orElseGet(() -> peer.facts().isFor(dialed) || dialed.contains(":")))
                .map(peer -> wrongNamesFinding(member, peer, dialed));
    }

    private static Finding wrongNamesFinding(ObservedMember member, MemberCertificate used, String dialed) {
        var names = used.facts().names().isEmpty()
                ? "no address"
                : KubernetesAccessDetector.spellOut(
                        TextEscaper.sanitizeName(String.join(", ", used.facts().names())), member.seen());
        var missing = KubernetesAccessDetector.spellOut(dialed, member.seen());
        return WRONG_NAMES
                .on(member.host(), used.describeOn(member) + " is for " + names + " and not for " + missing + ".")
                .curedBy(used.adviseReissue(member, "that also names " + missing));
    }

    private static Optional<Finding> checkPeerUsage(ObservedMember member) {
        var hasAnother = member.unit()
                .flatMap(unit -> unit.setting("ETCD_PEER_CLIENT_CERT_FILE")
                        .or(() -> unit.configFile()
                                .map(file -> file.settings().get(SettingNames.toConfigKey("peer-client-cert-file")))))
                .isPresent();
        var asClient = MemberCertificate.find(member, Role.PEER_CA).isPresent() && !hasAnother;
        return MemberCertificate.find(member, Role.PEER)
                .flatMap(peer -> peer.chain()
                        .filter(chain -> !chain.servesServer() || (asClient && !chain.servesClient()))
                        .map(chain ->
                                missingUsageFinding(member, peer, chain.servesServer() ? "clientAuth" : "serverAuth")));
    }

    /// The log is the last resort, for reasons that no file shows.
    private static Optional<Finding> detectPeerRefusal(ObservedMember member) {
        var seen = member.seen();
        // A restart of either side may have ended the refusals.
        var started = ObservedMember.all(seen).stream()
                .flatMap(one -> one.process().stream())
                .map(HostExam.EtcdProcess::started)
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
        // A member that is turned away for its address only sees its connections closed.
        var isStranger = member.others().stream()
                .flatMap(other -> other.searchLog(STRANGER_LINE, member.host().value()).stream())
                .anyMatch(line -> line.at().isAfter(started));
        if (member.isServing()
                || member.isSilent(EndpointView.Silence.DENIED)
                || member.isSilent(EndpointView.Silence.TLS)
                || (!isStranger
                        && member.searchLog(REFUSAL_LINE).stream()
                                .noneMatch(line -> line.at().isAfter(started)))
                || Stream.of(new CertificateExpiryDetector(), new CaTrustDetector())
                        .flatMap(other -> other.in(seen).stream())
                        .anyMatch(Finding::matters)) {
            return Optional.empty();
        }
        var peer = MemberCertificate.find(member, Role.PEER);
        var summary = "Another member refuses the certificate of " + member.host()
                + peer.map(file -> ", " + file.name()).orElse("") + ".";
        var words = isStranger
                ? "Have a certificate signed that names the address "
                        + KubernetesAccessDetector.spellOut(member.host().value(), seen)
                        + ", or let DNS resolve that address to a name that it has."
                : "Its log gives the reason after \"rejected connection\". Compare the certificate with"
                        + " its --peer-cert-allowed-cn and --peer-crl-file, and with the address that the member"
                        + " connects from.";
        return Optional.of(REFUSED.on(member.host(), summary)
                .shownBy(member.others().stream()
                        .flatMap(
                                other -> ObservedMember.lastAsEvidence(other.searchLog(
                                                PeerLines.REJECTED_CALLER,
                                                member.host().value()))
                                        .stream())
                        .limit(1)
                        .toList())
                .curedBy(new Cure.ByHand(
                        words, peer.map(MemberCertificate::inspectCommand).orElse(List.of()))));
    }

    /// etcd's JSON gateway dials etcd itself, and shows the server's certificate as a client.
    private static Optional<Finding> checkGatewayUsage(ObservedMember member) {
        var lines = member.searchLog(KEY_USAGE_LINE);
        return MemberCertificate.find(member, Role.SERVER)
                .filter(server -> !lines.isEmpty()
                        && server.chain().filter(chain -> !chain.servesClient()).isPresent())
                .map(server -> missingUsageFinding(member, server, "clientAuth")
                        .as(Severity.WARNING)
                        .shownBy(ObservedMember.lastAsEvidence(lines))
                        .meaning("Clients that use etcd's JSON gateway, such as Patroni, fail. gRPC clients work."));
    }

    private static Finding missingUsageFinding(ObservedMember member, MemberCertificate used, String usage) {
        return LACKS_USAGE
                .on(member.host(), used.describeOn(member) + " lacks the usage " + usage + ".")
                .curedBy(used.adviseReissue(member, "with the usages serverAuth and clientAuth"));
    }

    static boolean failsAtClientPort(ObservedMember member) {
        return member.handshake().isPresent()
                && (member.isSilent(EndpointView.Silence.TLS) || member.takesNoNewClient());
    }

    /// Explains why the bot fails at this member's client port. A certificate of another CA is replaced anyway.
    private static Optional<Finding> checkClientPort(ObservedMember member) {
        if (!failsAtClientPort(member) || ClientPortTrust.showsForeignCertificate(member)) {
            return Optional.empty();
        }
        var tls = member.handshake().orElseThrow();
        var server = MemberCertificate.findShownToClients(member);
        if (!tls.shown().isFor(tls.dialed())) {
            return Optional.of(wrongNamesFinding(member, server, tls.dialed())
                    .meaning(CLIENT_IMPACT)
                    .curedBy(
                            new Cure.ByHand("Or use one of the certificate's names in my endpoints, and restart me.")));
        }
        return tls.shown().servesServer()
                ? Optional.empty()
                : Optional.of(missingUsageFinding(member, server, "serverAuth").meaning(CLIENT_IMPACT));
    }
}
