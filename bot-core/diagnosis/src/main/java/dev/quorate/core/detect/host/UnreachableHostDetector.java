package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.detect.facts.RemovalCheck;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A member's host answers neither over SSH nor at etcd's port, while others do.

public final class UnreachableHostDetector implements Detector {
    private static final LogPattern NO_ANSWER_LINE = LogPattern.of(
            "(?:dial tcp |->)" + PeerLines.HOST_AND_PORT_REGEX + ".{0,40}(?:timeout|no route|unreachable)");

    private static final Duration MAX_EVIDENCE_AGE = Duration.ofMinutes(1);
    public static final Code CODE = new Code("host-unreachable", Layer.HOST, Severity.WARNING);

    /// If nothing at all answers, the bot's own network is the likelier cause.
    @Override
    public List<Finding> in(ClusterState seen) {
        if (seen.answered().isEmpty()
                && seen.hosts().stream().allMatch(host -> host.seen().isEmpty())) {
            return List.of();
        }
        return seen.unreachedHosts()
                .filter(host -> host.obstacle() == HostView.Obstacle.UNREACHABLE
                        || host.obstacle() == HostView.Obstacle.TIMEOUT)
                .filter(host -> isMember(host.address(), seen))
                .flatMap(host -> findSilentEndpoint(host, seen).map(silent -> toFinding(host, silent, seen)).stream())
                .toList();
    }

    private static boolean isMember(Address host, ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            return clear.members().stream()
                    .anyMatch(member -> member.isAt(host) && !new RemovalCheck(seen, clear, member).isUnknownToRaft());
        }
        var members = TrustedMemberList.of(seen).members();
        return members.isEmpty() || members.stream().anyMatch(member -> member.isAt(host));
    }

    /// Who objects to a certificate or a password is there. Who is behind a closed tunnel was not asked.
    private static Optional<EndpointView.Silent> findSilentEndpoint(HostView.Unreached host, ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .filter(member -> member.host().equals(host.address()))
                .flatMap(member -> member.silence().stream())
                .filter(silent -> silent.kind() != EndpointView.Silence.TLS
                        && silent.kind() != EndpointView.Silence.TUNNEL
                        && silent.kind() != EndpointView.Silence.DENIED
                        && (silent.kind() != EndpointView.Silence.BOT_LATE
                                || host.obstacle() == HostView.Obstacle.UNREACHABLE))
                .findFirst();
    }

    private static Finding toFinding(HostView.Unreached host, EndpointView.Silent silent, ClusterState seen) {
        var at = host.address();
        var ofPeers = findPeerDialErrors(at, seen);
        var extent = ofPeers.isEmpty()
                ? "The host may be down, or the network between it and me may be broken."
                : "Another member cannot reach it either.";
        var willCatchUp = seen.lineage().continuity().openBreak().isEmpty()
                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                && seen.exam().underWay().isEmpty();
        return CODE.on(at, at + " cannot be reached: neither SSH nor etcd answers there.")
                .as(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum ? Severity.CRITICAL : Severity.WARNING)
                .shownBy(
                        Clue.read(seen.at(), "SSH: " + host.why() + "."),
                        Clue.read(seen.at(), "etcd: " + silent.why() + "."))
                .shownBy(ofPeers)
                .meaning(extent + " The data on that host is probably intact."
                        + (willCatchUp ? " The member will catch up by itself when the host is back." : ""))
                .curedBy(AbsentHostCures.advise(at, seen));
    }

    private static List<Clue> findPeerDialErrors(Address host, ClusterState seen) {
        return seen.hosts().stream()
                .flatMap(peer -> new StartLog(seen.exam().log(peer.address()))
                                .filter(line -> NO_ANSWER_LINE.captures(line, host.value()))
                                .findEvidence(NO_ANSWER_LINE)
                                .stream())
                .filter(evidence -> evidence.at().isAfter(seen.at().minus(MAX_EVIDENCE_AGE)))
                .limit(1)
                .toList();
    }
}
