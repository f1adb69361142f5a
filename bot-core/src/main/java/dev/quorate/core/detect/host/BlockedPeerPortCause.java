package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.BlockedPort;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.List;
import java.util.Optional;
/// etcd runs, and a firewall or a route keeps it from the other members, perhaps in one direction only.

public final class BlockedPeerPortCause implements HostCause {
    private static final LogPattern DIAL_ERROR_LINE = LogPattern.of("dial tcp " + PeerLines.HOST_AND_PORT_REGEX);

    private static final Code CODE = new Code(
            "peer-port-blocked",
            Layer.HOST,
            Severity.WARNING,
            "A member runs, but never catches up or has no leader.",
            "A firewall or a route blocks the peer port, perhaps in one direction only.",
            "Open the peer port in both directions.");

    @Override
    public List<Code> codes() {
        return List.of(CODE);
    }

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var blocked = host.symptoms().blockedPorts();
        var others = blocked.stream().skip(1).map(other -> host.evidence(other.words()));
        return blocked.stream()
                .findFirst()
                .map(port -> CODE.on(host.address(), port.words())
                        .shownBy(others.toList())
                        .shownBy(findDialErrors(port, host.seen()))
                        .meaning(
                                "Members must reach each other in both directions. Its data is not the cause, and a new"
                                        + " member would be cut off in the same way.")
                        .curedBy(new Cure.ByHand(
                                "Check " + port.cure() + " The member then catches up by itself. On "
                                        + port.port().host() + ", this shows the host's firewall rules.",
                                "nft list ruleset || iptables-save")));
    }

    /// What a member that cannot connect says about it.
    private static List<Clue> findDialErrors(BlockedPort port, ClusterState seen) {
        var dialed = port.port().host() + ":" + port.port().port();
        return port.from().stream()
                .flatMap(peer -> new StartLog(seen.exam().log(peer))
                                .filter(line -> DIAL_ERROR_LINE
                                        .findAll(line)
                                        .anyMatch(found -> dialed.equals(found.group(1) + ":" + found.group(2))))
                                .findEvidence(DIAL_ERROR_LINE)
                                .stream())
                .limit(1)
                .toList();
    }
}
