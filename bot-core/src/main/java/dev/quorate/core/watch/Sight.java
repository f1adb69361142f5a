package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.OpenRun;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// What the endpoints of a cluster show, without any host.
///
/// - `signs`: equal for two sights between which nothing has changed but counters
/// - `defragmenting`: the hosts whose silence is put down to a defragmentation
record Sight(ClusterState seen, List<Finding> findings, String signs, Set<String> defragmenting) {

    /// The addresses of the members that do not serve. Without a quorum, those of the endpoints that do not answer.
    static SortedSet<String> down(ClusterState seen) {
        var down = new TreeSet<String>();
        if (seen.health() instanceof ClusterHealth.Clear clear) {
            clear.members().stream()
                    .filter(member -> !clear.healthy(member))
                    .forEach(member -> down.add(member.where()));
        } else {
            seen.endpoints().stream()
                    .filter(EndpointView.Silent.class::isInstance)
                    .forEach(view -> down.add(view.endpoint().host()));
        }
        return down;
    }

    static boolean isWhole(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear clear
                && clear.members().stream().allMatch(clear::healthy);
    }

    /// Whether nothing of the cluster answers, not even with a refusal.
    boolean isSilent() {
        return seen.endpoints().stream()
                .allMatch(view -> view instanceof EndpointView.Silent silent
                        && (silent.kind() == EndpointView.Silence.TIMEOUT
                                || silent.kind() == EndpointView.Silence.OTHER));
    }

    /// The hosts that turn the bot away, if none lets it in, and those that it is too slow for. Their members may be
    /// well.
    List<String> shutOut() {
        return seen.endpoints().stream()
                .filter(view -> view instanceof EndpointView.Silent silent
                        && switch (silent.kind()) {
                            case DENIED, TLS, TUNNEL -> seen.answered().isEmpty();
                            case BOT_LATE -> true;
                            case REFUSED, TIMEOUT, OTHER -> false;
                        })
                .map(view -> view.endpoint().host())
                .toList();
    }

    /// Whether a run has stopped or halted halfway.
    boolean hasStandingPlan() {
        return !seen.exam().runs().isEmpty() && seen.exam().underWay().isPresent() && !hasRunningPlan();
    }

    boolean hasRunningPlan() {
        return seen.exam().runs().stream().anyMatch(run -> run.state() == OpenRun.State.RUNNING);
    }
}
