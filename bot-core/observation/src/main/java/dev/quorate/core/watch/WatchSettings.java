package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What the configuration says about the watch.
///
/// - `onCall`: the clusters whose findings are told, each with the groups that are called
/// - `showsAll`: whether the other clusters are observed too, for the page, the metrics and alerts
/// - `every`: the time between two observations of a cluster. A fault that lasts as long is told.
/// - `memberDownDelays`: how long a member may be down while its cluster can lose another, where that is configured
/// - `hostCheckIntervals`: the clusters whose hosts are checked while etcd is healthy, and how often
/// - `hasStore`: false while the database is away. Nobody can say `ack` then.
public record WatchSettings(
        Map<ClusterName, Set<String>> onCall,
        boolean showsAll,
        Duration every,
        Map<ClusterName, Duration> memberDownDelays,
        Map<ClusterName, Duration> hostCheckIntervals,
        boolean hasStore) {

    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    /// Enough for a server to reboot.
    public static final Duration DEFAULT_MEMBER_DOWN_DELAY = Duration.ofMinutes(10);

    public static final Duration DEFAULT_HOST_CHECK_INTERVAL = Duration.ofHours(1);

    public WatchSettings {
        onCall = Map.copyOf(onCall);
        memberDownDelays = Map.copyOf(memberDownDelays);
        hostCheckIntervals = Map.copyOf(hostCheckIntervals);
    }

    public static WatchSettings of(Map<ClusterName, Set<String>> onCall, boolean showsAll, Duration every) {
        return new WatchSettings(onCall, showsAll, every, Map.of(), Map.of(), true);
    }

    public WatchSettings withoutStore() {
        return new WatchSettings(onCall, showsAll, every, memberDownDelays, hostCheckIntervals, false);
    }

    public Duration memberDownDelay(ClusterName cluster) {
        return memberDownDelays.getOrDefault(cluster, DEFAULT_MEMBER_DOWN_DELAY);
    }

    /// Without a store, every standby bot would log in too.
    public Optional<Duration> hostCheckInterval(ClusterName cluster) {
        return hasStore ? Optional.ofNullable(hostCheckIntervals.get(cluster)) : Optional.empty();
    }

    public boolean notifiesAbout(ClusterName cluster) {
        return onCall.containsKey(cluster);
    }

    public boolean observes(ClusterName cluster) {
        return showsAll || notifiesAbout(cluster);
    }
}
