package dev.quorate.core.watch;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.cluster.ClientAccess;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Past;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.question.StatusHeadline;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// One cluster as the watch has last seen it.
///
/// - `speaks`: whether its findings are told in its rooms
/// - `seen`: empty before the first observation. It has the endpoints with their certificates and metrics, the
///   snapshots and the open runs, and no hosts.
/// - `headline`: the first line of `health`
/// - `advice`: with the causes on the hosts, once those were read
/// - `quietMembers`: until when `quiet member` excuses each host
public record ClusterStatus(
        Inventory inventory,
        boolean speaks,
        Optional<ClusterState> seen,
        String headline,
        Advice advice,
        Past past,
        Optional<Instant> quietUntil,
        Map<String, Instant> quietMembers) {

    public ClusterStatus(
            Inventory inventory,
            boolean speaks,
            Optional<ClusterState> seen,
            String headline,
            Advice advice,
            Past past,
            Optional<Instant> quietUntil) {
        this(inventory, speaks, seen, headline, advice, past, quietUntil, Map.of());
    }

    /// The worst first.
    public enum State {
        /// Clients get no answer or cannot write, or new ones cannot connect to a majority.
        DOWN,
        /// The bot cannot see the cluster, or has not observed it yet.
        UNKNOWN,
        /// It serves, and a member is down or a finding matters. Warnings about snapshots do not count.
        DEGRADED,
        HEALTHY;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public List<Finding> findings() {
        return advice.findings();
    }

    public State state() {
        return seen.map(this::state).orElse(State.UNKNOWN);
    }

    private State state(ClusterState observed) {
        if (!(observed.health() instanceof ClusterHealth.Clear clear)) {
            return StatusHeadline.mayBeBotSideOutage(observed, findings()) ? State.UNKNOWN : State.DOWN;
        }
        if (!clear.alarms().isEmpty() || new ClientAccess(observed).isOutage()) {
            return State.DOWN;
        }
        return Findings.areHealthy(observed, findings()) ? State.HEALTHY : State.DEGRADED;
    }
}
