package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// TLS was switched on or off in a member's settings, and the others still call it as the member list says. That list
/// cannot be changed without a quorum, so the settings have to go back first.
public final class PeerSchemeDetector implements Detector {
    public static final Code SCHEME_DIFFERS = new Code("peer-scheme-differs", Layer.CLUSTER, Severity.WARNING);

    private static final LogPattern NOT_TLS_LINE = LogPattern.of("first record does not look like a TLS handshake")
            .orFrom("Go v1.26.8 net/http/client.go", "HTTP response to HTTPS client");
    private static final LogPattern HUNG_UP_LINE = LogPattern.of("EOF")
            .orFrom("Go v1.26.8 syscall/zerrors_linux_amd64.go", "connection reset")
            .orFrom("Go v1.26.8 net/http/response.go", "malformed HTTP response");
    private static final LogPattern REJECTED_NO_CLIENT_LINE = LogPattern.of("^rejected connection(?! on client)");
    private static final LogPattern REJECTED_PEER_LINE = LogPattern.of("^rejected connection on peer");

    /// A member that listens at `own`, and is called with the other scheme.
    private record Mismatch(ObservedMember member, List<Url> own, Clue evidence) {
        String calledScheme() {
            return own.getFirst().scheme().equals("https") ? "http" : "https";
        }
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        var misaddressed = new PeerUrlDetector().in(seen);
        var all = ObservedMember.all(seen).stream()
                .filter(member -> misaddressed.stream().noneMatch(found -> found.isOn(member.host())))
                .flatMap(member -> findMismatch(member).stream())
                .toList();
        return all.stream().map(one -> toFinding(one, all)).toList();
    }

    private static Optional<Mismatch> findMismatch(ObservedMember member) {
        var own = member.unit()
                .filter(_ -> member.isRunning())
                .map(unit -> UnitUrls.of(unit, "ETCD_LISTEN_PEER_URLS"))
                .orElse(List.of());
        if (own.stream().map(Url::scheme).distinct().count() != 1) {
            return Optional.empty();
        }
        var scheme = own.getFirst().scheme();
        var listed = listedPeerUrls(member);
        var evidence = listed.isEmpty()
                ? findLogEvidence(member, scheme)
                : Optional.of(listed)
                        .filter(urls ->
                                urls.stream().noneMatch(url -> url.scheme().equals(scheme)))
                        .map(urls -> Clue.read(member.seen().at(), "The member list has " + Amounts.list(urls) + "."));
        return evidence.map(found -> new Mismatch(member, own, found));
    }

    /// Its peer URLs in the member list; none if no list is known.
    private static List<Url> listedPeerUrls(ObservedMember member) {

        var id = findMemberId(member);
        return member.memberList().stream()
                .filter(entry -> id.equals(Optional.of(entry.id())))
                .flatMap(entry -> entry.peerUrls().stream())
                .distinct()
                .toList();
    }

    /// Members that have found no quorum since their start answer nobody, so only their logs tell.
    private static Optional<Clue> findLogEvidence(ObservedMember member, String scheme) {
        if (!(member.health() instanceof ClusterHealth.NoQuorum)) {
            return Optional.empty();
        }
        return member.others().stream()
                .flatMap(caller -> scheme.equals("https")
                        ? findPlaintextCalls(caller, member).stream()
                        : findFailedCalls(caller, member, NOT_TLS_LINE).stream())
                .findFirst();
    }

    /// Older versions do not log at which port they were called. There the caller must have failed too, or it may be
    /// a client on that host.
    private static List<Clue> findPlaintextCalls(ObservedMember caller, ObservedMember member) {
        var failed = !findFailedCalls(caller, member, HUNG_UP_LINE).isEmpty();
        var atPeerPort = failed ? REJECTED_NO_CLIENT_LINE : REJECTED_PEER_LINE;
        return ObservedMember.lastAsEvidence(
                member.searchLog(PeerLines.REJECTED_CALLER, caller.host().value()).stream()
                        .filter(line -> atPeerPort.matches(line) && NOT_TLS_LINE.matches(line))
                        .toList());
    }

    private static List<Clue> findFailedCalls(ObservedMember caller, ObservedMember member, LogPattern errors) {
        return findMemberId(member)
                .map(id -> ObservedMember.lastAsEvidence(caller.searchLog(PeerLines.PEER_ID, id.hex()).stream()
                        .filter(errors::matches)
                        .toList()))
                .orElse(List.of());
    }

    private static Optional<MemberId> findMemberId(ObservedMember member) {
        return member.id().or(() -> member.seen().wal(member.host()).map(WalIdentity::member));
    }

    private static Finding toFinding(Mismatch one, List<Mismatch> all) {
        var member = one.member();
        var host = member.host();
        var urls = one.own().stream()
                .map(url -> new Url(one.calledScheme(), url.host(), url.port()).toString())
                .collect(Collectors.joining(","));
        var alike = all.stream()
                .filter(other -> !other.member().host().equals(host)
                        && other.calledScheme().equals(one.calledScheme()))
                .map(other -> other.member().host())
                .toList();
        var supervisor = member.unit().orElseThrow().supervisor();
        var summary = host + " listens for its peers with "
                + one.own().getFirst().scheme() + ", but they connect to it with " + one.calledScheme() + ".";
        var listen = member.settings()
                .set(AdvisedSetting.LISTEN_PEER_URLS, urls)
                .withSuffix(
                        one.calledScheme().equals("http")
                                ? ". That traffic is not encrypted"
                                : ". That needs its peer certificate and key in the settings")
                .withSuffix(alike.isEmpty() ? "" : ". Change the scheme on " + Amounts.list(alike) + " too")
                .toCureWithRestart(supervisor, new StopAdvice(host, member.seen()));
        return SCHEME_DIFFERS
                .on(host, summary)
                .shownBy(one.evidence())
                .meaning("Members connect to each other with the URLs in the member list, regardless of their own"
                        + " settings. No recovery is needed.")
                .curedBy(listen)
                .curedBy(new Cure.Command(
                        "To switch the scheme later, change one member at a time while all are healthy. Change"
                                + " its listen and advertise peer URLs, restart it, and correct the member list.",
                        BotCommand.fixPeerUrl(host),
                        Cure.Turn.AFTERWARDS));
    }
}
