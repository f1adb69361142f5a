package dev.quorate.core.watch;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.incident.Service;
import dev.quorate.core.port.Inventory;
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

    /// The worst first.
    public enum State {
        /// Clients get no answer or cannot write, or new ones cannot connect to a majority.
        DOWN,
        /// The bot cannot see the cluster, or has not observed it yet.
        UNKNOWN,
        /// It serves, and a member is down or a finding matters. Warnings about snapshots do not count.
        DEGRADED,
        HEALTHY;

        static State of(Availability availability) {
            if (availability instanceof Availability.Serving serving && serving.isHealthy()) {
                return HEALTHY;
            }
            return switch (Service.of(availability)) {
                case SERVING -> DEGRADED;
                case REFUSING_WRITES, NO_NEW_CLIENTS, NO_QUORUM, SPLIT -> DOWN;
                case UNKNOWN -> UNKNOWN;
            };
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public List<Finding> findings() {
        return advice.findings();
    }

    public State state() {
        return seen.map(observed -> State.of(Availability.of(observed, findings())))
                .orElse(State.UNKNOWN);
    }
}
