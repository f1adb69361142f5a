package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.watch.polling.WatchStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The quiet periods, in which no new notice about a cluster, or about one of its members, is posted. Only the
/// active bot writes them, so it reads each entry once.
public final class QuietPeriods {

    /// The runbook that the audit record names for a `quiet`.
    public static final String RUNBOOK = "quiet";

    public static final Duration MAX_DURATION = Duration.ofDays(7);

    private final WatchStore watchStore;
    private final Clock clock;
    private final Map<ClusterName, Ends> endsByCluster = new ConcurrentHashMap<>();

    /// When the quiet periods of a cluster end: its own, and those of its members by their hosts.
    public record Ends(Instant cluster, Map<String, Instant> members) {
        public Ends {
            members = Map.copyOf(members);
        }
    }

    public QuietPeriods(WatchStore watchStore, Clock clock) {
        this.watchStore = watchStore;
        this.clock = clock;
    }

    public Optional<Instant> quietUntil(ClusterName cluster) {
        return Optional.of(ends(cluster).cluster()).filter(clock.now()::isBefore);
    }

    /// Returns the hosts of the members that are excused now, each with the end of that.
    public Map<String, Instant> quietMembers(ClusterName cluster) {
        var members = new TreeMap<>(ends(cluster).members());
        members.values().removeIf(until -> !clock.now().isBefore(until));
        return members;
    }

    /// The ends that are known without a read of the store.
    Map<ClusterName, Ends> cachedEnds() {
        return Map.copyOf(endsByCluster);
    }

    /// A time that has come ends the quiet.
    public synchronized void set(ClusterName cluster, Instant until) {
        setAll(cluster, new Ends(until, quietMembers(cluster)));
    }

    public synchronized void setMember(ClusterName cluster, String host, Instant until) {
        var members = quietMembers(cluster);
        members.put(host, until);
        setAll(cluster, new Ends(ends(cluster).cluster(), members));
    }

    /// The cluster's end is the first row, and each member has a further one.
    public synchronized void setAll(ClusterName cluster, Ends ends) {
        var rows = new ArrayList<>(List.of(List.of(ends.cluster().toString())));
        ends.members().forEach((host, until) -> rows.add(List.of(until.toString(), host)));
        watchStore.write(storeKey(cluster), rows);
        endsByCluster.put(cluster, ends);
    }

    private Ends ends(ClusterName cluster) {
        return endsByCluster.computeIfAbsent(cluster, this::readEnds);
    }

    private Ends readEnds(ClusterName cluster) {
        var rows = watchStore.read(storeKey(cluster));
        return new Ends(
                rows.isEmpty() ? Instant.EPOCH : Instant.parse(rows.getFirst().getFirst()),
                rows.stream().skip(1).collect(Collectors.toMap(List::getLast, row -> Instant.parse(row.getFirst()))));
    }

    private static String storeKey(ClusterName cluster) {
        return "quiet/" + cluster;
    }
}
