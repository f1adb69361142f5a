package dev.quorate.core.detect.load;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.PeerConnection;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Large packets vanish between two members while small ones pass. Heartbeats and connection tests then work, and
/// entries, snapshots and TLS handshakes do not.
public final class PacketDropDetector implements Detector {
    private static final Code PACKETS_DROPPED = new Code("large-packets-dropped", Layer.HOST, Severity.WARNING);

    /// Three timeouts in a row take more than a second, which no single lost packet does.
    private static final int MIN_TIMEOUTS = 3;
    private static final Duration SILENCE_MARGIN = Duration.ofSeconds(1);
    /// Members probe each other every 5 s.
    private static final Duration MAX_PROBE_INTERVAL = Duration.ofSeconds(6);
    /// TCP retries ever more rarely, so a connection stays stuck long after a partition has ended. While packets are
    /// dropped, etcd opens new connections, and these get stuck too.
    private static final Duration RECENT_WINDOW = Duration.ofSeconds(20);
    /// A heartbeat has less than 100 bytes.
    private static final int LARGE_PACKET_BYTES = 300;
    /// What ping adds to its payload, with IPv6 and with IPv4.
    private static final int IPV6_HEADER_BYTES = 48;
    private static final int IPV4_HEADER_BYTES = 28;

    private record StuckLink(ObservedMember from, ObservedMember to, PeerConnection connection) {
        /// The end that suffers. Where both or neither serve, the one that is not the leader, or else the receiver.
        ObservedMember affectedMember() {
            return (to.isServing() && !from.isServing()) || (to.isLeader() && from.isServing()) ? from : to;
        }

        /// The kernel retransmits for minutes after an outage. A member that has all entries, or gets them, is past
        /// it.
        boolean blocksReplication() {
            return !affectedMember().isServing() && affectedMember().increaseOf(Metric.COMMITTED) == 0;
        }
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        var known = new HashSet<Address>();
        return ObservedMember.all(seen).stream()
                .flatMap(from -> from.others().stream().flatMap(to -> findStuckLink(from, to).stream()))
                .filter(StuckLink::blocksReplication)
                .filter(stuck -> known.add(stuck.affectedMember().host()))
                .map(PacketDropDetector::toFinding)
                .toList();
    }

    /// To a host that is gone, all connections fall silent together.
    private static Optional<StuckLink> findStuckLink(ObservedMember from, ObservedMember to) {
        var addresses = to.addresses();
        var all = from.inspection().map(HostExam::connections).orElse(List.of()).stream()
                .filter(one -> one.peer().equals(to.host().value()) || addresses.contains(one.peer()))
                .toList();
        return all.stream()
                .filter(one -> one.timeouts() >= MIN_TIMEOUTS
                        && one.silence().compareTo(RECENT_WINDOW) < 0
                        && one.packetsInFlight() > 0
                        && one.bytesInFlight() >= LARGE_PACKET_BYTES * one.packetsInFlight())
                .filter(one -> all.stream()
                        .anyMatch(other -> other.timeouts() == 0
                                && other.silence().compareTo(MAX_PROBE_INTERVAL) < 0
                                && other.silence().plus(SILENCE_MARGIN).compareTo(one.silence()) < 0))
                .findFirst()
                .map(one -> new StuckLink(from, to, one));
    }

    private static Finding toFinding(StuckLink stuck) {
        var from = stuck.from().host();
        var to = stuck.to().host();
        var connection = stuck.connection();
        var payload = connection.mtu() - (connection.peer().contains(":") ? IPV6_HEADER_BYTES : IPV4_HEADER_BYTES);
        var at = stuck.affectedMember().host();
        var evidence = from + " has waited " + Amounts.duration(connection.silence()) + " for "
                + Amounts.bytes(connection.bytesInFlight()) + " to arrive, while another connection to " + to
                + " works. Its MTU there is "
                + connection.mtu() + ".";
        return PACKETS_DROPPED
                .on(at, "The network drops large packets from " + from + " to " + to + ", while small ones pass.")
                .shownBy(Clue.read(stuck.from().seen().at(), evidence))
                .meaning("The usual cause is an MTU that is too large for a link on the way. Neither a restart nor a"
                        + " new member on " + at + " helps. It catches up by itself when the packets pass.")
                .curedBy(new Cure.ByHand(
                        "On " + from
                                + ", lower the size after -s until this ping gets answers. Then lower the MTU of both"
                                + " hosts by as much, or repair the link. If even -s 56 gets none, ICMP is blocked: ask"
                                + " your network administrator for the MTU.",
                        "ping -c 3 -M do -s " + payload + " " + connection.peer()));
    }
}
