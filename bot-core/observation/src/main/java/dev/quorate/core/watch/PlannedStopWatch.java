package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.PlannedStop;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.watch.polling.PollResult;
import dev.quorate.core.watch.polling.WatchStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives each member that `stop member` has stopped a quiet period, and ends that when the member is back. In between
/// it is an ordinary one, which `quiet member` extends or ends.
///
/// The stops come from the audit record, so a crash loses none. Used by one thread.
final class PlannedStopWatch {
    private static final Logger LOG = LoggerFactory.getLogger(PlannedStopWatch.class);

    /// `newest` is the last stop that has had its quiet period, and `hosts` are those that are not back yet.
    private record Handled(Instant newest, Set<String> hosts) {}

    private final ClusterName cluster;
    private final QuietPeriods quiets;
    private final WatchStore store;
    private Optional<Handled> handled = Optional.empty();

    PlannedStopWatch(ClusterName cluster, QuietPeriods quiets, WatchStore store) {
        this.cluster = cluster;
        this.quiets = quiets;
        this.store = store;
    }

    /// A store that fails must not keep the round from calling people.
    void updateQuietPeriods(PollResult poll) {
        try {
            var before = handled.orElseGet(this::read);
            var after = endQuiets(beginQuiets(before, poll), poll);
            if (!after.equals(before)) {
                write(after);
            }
            handled = Optional.of(after);
        } catch (AuditRecord.StoreException e) {
            LOG.warn("I cannot mute or unmute the stopped members of {}: {}", cluster, e.getMessage());
        }
    }

    private Handled beginQuiets(Handled before, PollResult poll) {
        var newest = before.newest();
        var hosts = new HashSet<>(before.hosts());
        for (var entry : poll.seen().lineage().stops().entrySet()) {
            var host = entry.getKey().value();
            var stop = entry.getValue();
            if (stop.at().isAfter(before.newest())) {
                var requested = quiets.quietMembers(cluster).getOrDefault(host, Instant.EPOCH);
                quiets.setMember(cluster, host, Comparators.max(requested, stop.quietUntil()));
                hosts.add(host);
                newest = Comparators.max(newest, stop.at());
            }
        }
        return new Handled(newest, hosts);
    }

    private Handled endQuiets(Handled before, PollResult poll) {
        var hosts = new HashSet<>(before.hosts());
        for (var host : before.hosts()) {
            if (isOver(host, poll)) {
                quiets.setMember(cluster, host, Instant.EPOCH);
                hosts.remove(host);
            }
        }
        return new Handled(before.newest(), hosts);
    }

    /// Whether a plan has started or removed the member, or somebody has done that by hand. A poll that could not read
    /// the audit record has no stops either, but it does not know the cluster's id.
    private static boolean isOver(String host, PollResult poll) {
        var seen = poll.seen();
        var stop = Optional.ofNullable(seen.lineage().stops().get(new Address(host)));
        if (stop.isEmpty() && seen.lineage().current().isPresent()) {
            return true;
        }
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                && !PollResult.downHosts(seen).contains(host)
                && seen.at().isAfter(stop.map(PlannedStop::at).orElse(Instant.EPOCH));
    }

    /// The first row has the time, and each host has a further one.
    private void write(Handled now) {
        var rows = new ArrayList<>(List.of(List.of(now.newest().toString())));
        now.hosts().forEach(host -> rows.add(List.of(host)));
        store.write(storeKey(), rows);
    }

    private Handled read() {
        var rows = store.read(storeKey());
        return new Handled(
                rows.isEmpty() ? Instant.EPOCH : Instant.parse(rows.getFirst().getFirst()),
                rows.stream().skip(1).map(List::getFirst).collect(Collectors.toSet()));
    }

    private String storeKey() {
        return "stops/" + cluster;
    }
}
