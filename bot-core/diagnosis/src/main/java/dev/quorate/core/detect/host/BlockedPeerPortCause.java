package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.BlockedPort;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// etcd runs, and a firewall or a route keeps it from the other members, perhaps in one direction only.
public final class BlockedPeerPortCause implements HostCause {
    private static final LogPattern DIAL_ERROR_LINE = LogPattern.of("dial tcp " + PeerLines.HOST_AND_PORT_REGEX);
    private static final LogPattern REFUSAL_LINE = LogPattern.of("dial tcp .*connection refused");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.0\\.0\\.1|::1");

    public static final Code CODE = new Code("peer-port-blocked", Layer.HOST, Severity.WARNING);
    public static final Code ON_LOOPBACK = new Code("peer-port-on-loopback", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var blocked = host.symptoms().blockedPorts();
        var onLoopback = blocked.stream()
                .flatMap(port -> findLoopbackListener(port, host.seen()).stream())
                .findFirst();
        if (onLoopback.isPresent()) {
            return onLoopback;
        }
        var others = blocked.stream().skip(1).map(other -> host.evidence(other.words()));
        return blocked.stream()
                .findFirst()
                .map(port -> CODE.on(host.address(), port.words())
                        .shownBy(others.toList())
                        .shownBy(findDialErrors(port, host.seen(), DIAL_ERROR_LINE))
                        .meaning(
                                "Members must reach each other in both directions. Its data is not the cause, and a new"
                                        + " member would be cut off in the same way.")
                        .curedBy(new Cure.ByHand(
                                "Check " + port.cure() + " The member then catches up by itself. On "
                                        + port.port().host() + ", this shows the host's firewall rules.",
                                "nft list ruleset || iptables-save")));
    }

    /// A proxy may forward the port to such a listener, so the peers must have been refused.
    private static Optional<Finding> findLoopbackListener(BlockedPort blocked, ClusterState seen) {
        var called = blocked.port();
        var host = ObservedHost.at(called.address(), seen).orElse(null);
        var unit = host == null ? null : host.unit().orElse(null);
        if (host == null || unit == null) {
            return Optional.empty();
        }
        var own = UnitUrls.of(unit, "ETCD_LISTEN_PEER_URLS");
        var refusal = findDialErrors(blocked, seen, REFUSAL_LINE);
        if (own.isEmpty()
                || refusal.isEmpty()
                || !own.stream().allMatch(url -> LOOPBACK.matcher(url.host()).matches())) {
            return Optional.empty();
        }
        var at = host.address();
        var bindable =
                called.address().isIpAddress() && host.addresses().contains(called.host()) ? called.host() : "0.0.0.0";
        var edit =
                host.settings().set(AdvisedSetting.LISTEN_PEER_URLS, new Url(called.scheme(), bindable, called.port()));
        return Optional.of(ON_LOOPBACK
                .on(
                        at,
                        "etcd on " + at + " listens for its peers only at " + own.getFirst()
                                + ", so they cannot connect to it.")
                .shownBy(refusal)
                .meaning("Its data is not the cause.")
                .curedBy(edit.toCureWithRestart(unit.supervisor(), new StopAdvice(at, seen))));
    }

    /// What a member that cannot connect says about it.
    private static List<Clue> findDialErrors(BlockedPort port, ClusterState seen, LogPattern kind) {
        var dialed = port.port().host() + ":" + port.port().port();
        return port.from().stream()
                .flatMap(peer -> new StartLog(seen.exam().log(peer))
                                .filter(line -> DIAL_ERROR_LINE
                                        .findAll(line)
                                        .anyMatch(found -> dialed.equals(found.group(1) + ":" + found.group(2))))
                                .findEvidence(kind)
                                .stream())
                .limit(1)
                .toList();
    }
}
