package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.host.BlockedPeerPortCause;
import dev.quorate.core.detect.host.DnsFailureCause;
import dev.quorate.core.detect.host.StrayEtcdCause;
import dev.quorate.core.detect.host.WebProxyCause;
import dev.quorate.core.detect.members.PeerSchemeDetector;
import dev.quorate.core.detect.members.PeerUrlDetector;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Examines the members that serve: the listener must belong to the unit, and each must reach every other one. Unlike
/// [DownMemberDetector] it reports every cause, because a member that serves hides whatever is left after a repair.
public final class ServingMemberDetector implements Detector {

    private static final Code PEER_UNREACHABLE = new Code("peer-unreachable", Layer.CLUSTER, Severity.WARNING);

    private static final String MEANING =
            "These members still serve. But no member can be added, and the next failure or restart may cost the"
                    + " quorum.";

    @Override
    public List<Finding> in(ClusterState seen) {
        var found = new ArrayList<Finding>();
        ObservedHost.all(seen)
                .filter(ObservedHost::isUp)
                .forEach(host -> new StrayEtcdCause().detect(host).ifPresent(found::add));
        var byHost = findUnexplainedLinks(seen).stream()
                .collect(Collectors.groupingBy(link -> link.from().host(), LinkedHashMap::new, Collectors.toList()));
        // A closed port is one finding for all who cannot reach it.
        var told = new HashSet<String>();
        byHost.values().stream()
                .flatMap(ServingMemberDetector::explain)
                .filter(finding -> told.add(finding.summary()))
                .forEach(found::add);
        return found;
    }

    /// Whether it only says that two members do not connect.
    public static boolean isBrokenLink(Finding finding) {
        return finding.code().equals(PEER_UNREACHABLE);
    }

    /// Whether it says that, or names the cause.
    public static boolean isAboutLink(Finding finding) {
        return Set.of(
                        PEER_UNREACHABLE,
                        DnsFailureCause.UNRESOLVED,
                        WebProxyCause.PEERS_BEHIND_PROXY,
                        BlockedPeerPortCause.CODE,
                        BlockedPeerPortCause.ON_LOOPBACK)
                .contains(finding.code());
    }

    /// Returns the hosts from which it is worth trying the peers' ports.
    public static Set<Address> findHostsThatMayLackPeers(ClusterState seen) {
        return BrokenLink.findSuspected(seen).map(link -> link.from().host()).collect(Collectors.toSet());
    }

    /// Returns the finding on two other members that reach each other in neither direction, and so need this one.
    /// A fourth member would connect them as well.
    static Optional<Finding> findCutBetweenOthers(Address host, ClusterState seen) {
        if (ObservedMember.all(seen).stream().filter(ObservedMember::isServing).count() > 3) {
            return Optional.empty();
        }
        var links = BrokenLink.findAll(seen).stream()
                .filter(link ->
                        !link.from().host().equals(host) && !link.to().host().equals(host))
                .toList();
        return links.stream()
                .filter(link -> links.stream().anyMatch(link::isReverseOf))
                .findFirst()
                .map(link -> toFinding(List.of(link)));
    }

    /// A member that is not where the member list has it has a finding of its own.
    private static List<BrokenLink> findUnexplainedLinks(ClusterState seen) {
        var links = BrokenLink.findAll(seen);
        if (links.isEmpty()) {
            return links;
        }
        var misplaced = Stream.of(new PeerUrlDetector(), new PeerSchemeDetector())
                .flatMap(detector -> detector.in(seen).stream())
                .toList();
        return links.stream()
                .filter(link -> misplaced.stream().noneMatch(finding -> isAbout(finding, link.to())))
                .toList();
    }

    private static boolean isAbout(Finding finding, ObservedMember member) {
        return finding.isOn(member.host())
                || member.memberList().stream()
                        .filter(listed -> member.id().equals(Optional.of(listed.id())))
                        .anyMatch(listed -> finding.isOn(listed.address()));
    }

    /// `links` are those of one member. A name that does not resolve also fails the test of its port.
    private static Stream<Finding> explain(List<BrokenLink> links) {
        var from = links.getFirst().from();
        var host = ObservedHost.at(from.host(), from.seen());
        var byName = host.flatMap(new DnsFailureCause()::detect);
        var others = links.stream()
                .filter(link -> byName.isEmpty()
                        || link.failure()
                                .filter(line -> !DnsFailureCause.isFailedLookup(line))
                                .isPresent())
                .toList();
        if (others.isEmpty()) {
            return byName.stream().map(finding -> finding.meaning(MEANING));
        }
        var cause = host.flatMap(new WebProxyCause()::detect)
                .or(() -> host.flatMap(new BlockedPeerPortCause()::detect))
                .orElseGet(() -> toFinding(others));
        return Stream.concat(byName.stream(), Stream.of(cause)).map(finding -> finding.meaning(MEANING));
    }

    private static Finding toFinding(List<BrokenLink> links) {
        var from = links.getFirst().from();
        var peers = links.stream().map(BrokenLink::to).toList();
        var urls = links.stream().flatMap(link -> link.listPeerUrls().stream()).toList();
        return PEER_UNREACHABLE
                .on(
                        from.host(),
                        "etcd on " + from.host() + " cannot connect to " + ObservedMember.listHosts(peers) + ".")
                .shownBy(links.stream().map(BrokenLink::toEvidence).toList())
                .meaning(MEANING)
                .curedBy(new Cure.ByHand(
                        "Check the name, the firewalls and the route from " + from.host() + " to " + Amounts.list(urls)
                                + ". etcd's log there has the error. The members then connect by themselves."));
    }
}
