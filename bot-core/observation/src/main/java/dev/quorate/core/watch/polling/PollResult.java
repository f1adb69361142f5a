package dev.quorate.core.watch.polling;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Subject;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of polling the endpoints of a cluster, without any host.
///
/// - `signs`: equal for two polls between which nothing has changed but counters
/// - `defragmenting`: the hosts whose silence is put down to a defragmentation
/// - `losses`: the fault keys of what the revision shows to be lost, unless a plan has given it up
/// - `deletion`: the last mass deletion that the watch has seen itself
/// - `removedPods`: the endpoints of a StatefulSet that are no members. Unlike a retired host, such a pod is a fault
public record PollResult(
        ClusterState seen,
        List<Finding> findings,
        String signs,
        Set<String> defragmenting,
        ExpectedDisruption planned,
        Set<String> losses,
        Optional<KeyFall> deletion,
        Set<String> removedPods) {

    /// The same moment, as an observation of the hosts shows it.
    public PollResult withDiagnosis(ClusterState withHosts, List<Finding> causes) {
        var lost = new HashSet<>(losses);
        var onHosts = causes.stream().filter(cause -> cause.subject() instanceof Subject.Host);
        if (!planned.lostWrites() && onHosts.anyMatch(Findings::isLostData)) {
            lost.add(FaultKeys.DATA_AHEAD);
        }
        // A pod that was scaled away has no finding.
        var removed = removedPods.stream()
                .filter(host -> causes.stream().anyMatch(cause -> cause.isOn(new Address(host))))
                .collect(Collectors.toUnmodifiableSet());
        return new PollResult(withHosts, causes, signs, defragmenting, planned, lost, deletion, removed);
    }

    /// Whether some member has read through a quorum.
    public boolean hasQuorumRead() {
        return seen.answered().stream().anyMatch(EndpointView.Answered::isServing);
    }

    /// Whether it shows how the cluster is, even if that is down. A refused connection shows a member that is.
    public boolean isConclusive() {
        var isReached = !seen.answered().isEmpty()
                || !silentHosts(EndpointView.Silence.REFUSED).isEmpty();
        return hasQuorumRead() || (isReached && !(Availability.of(seen, findings) instanceof Availability.Unseen));
    }

    /// The hosts whose endpoints are silent in this way.
    public List<String> silentHosts(EndpointView.Silence kind) {
        return seen.endpoints().stream()
                .filter(view -> view.isSilent(kind))
                .map(view -> seen.nameOf(view).value())
                .toList();
    }

    /// Whether the members for which the bot was too slow could make a majority with those that know a leader.
    public boolean isHiddenBySlowBot() {
        var late = silentHosts(EndpointView.Silence.BOT_LATE).size();
        var led = seen.answered().stream()
                .filter(view -> !view.status().leader().equals(MemberId.NOBODY))
                .count();
        return late > 0 && 2 * (late + led) > seen.endpoints().size();
    }

    /// The addresses of the members that do not serve. Without a quorum, those of the endpoints that do not answer.
    public static NavigableSet<String> downHosts(ClusterState seen) {
        var down = new TreeSet<String>();
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            clear.members().stream()
                    .filter(member -> !clear.healthy(member))
                    .forEach(member -> down.add(member.where()));
        } else {
            seen.endpoints().stream()
                    .filter(EndpointView.Silent.class::isInstance)
                    .forEach(view -> down.add(seen.nameOf(view).value()));
        }
        return down;
    }

    /// The addresses of the members that are down, or take no new client.
    public NavigableSet<String> unavailableHosts() {
        var hosts = downHosts(seen);
        hosts.addAll(removedPods);
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            var access = new ClientAccess(seen);
            clear.members().stream()
                    .filter(member -> seen.answeringAs(member.id())
                            .flatMap(access::findObstacle)
                            .isPresent())
                    .forEach(member -> hosts.add(member.where()));
        }
        return hosts;
    }

    public static boolean areAllHealthy(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                && clear.members().stream().allMatch(clear::healthy);
    }

    /// Whether nothing of the cluster answers, not even with a refusal.
    public boolean isSilent() {
        return seen.endpoints().stream()
                .allMatch(view -> view instanceof EndpointView.Silent silent
                        && (silent.kind() == EndpointView.Silence.TIMEOUT
                                || silent.kind() == EndpointView.Silence.OTHER));
    }

    /// The hosts that turn the bot away. Their members may be well. Beside a member that answers, a failed handshake
    /// or tunnel is that host's fault.
    public List<String> hostsDenyingBot() {
        var kinds = seen.answered().isEmpty()
                ? Stream.of(EndpointView.Silence.DENIED, EndpointView.Silence.TLS, EndpointView.Silence.TUNNEL)
                : Stream.of(EndpointView.Silence.DENIED);
        return kinds.flatMap(kind -> silentHosts(kind).stream()).toList();
    }
}
