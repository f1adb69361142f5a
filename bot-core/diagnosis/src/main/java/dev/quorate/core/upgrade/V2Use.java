package dev.quorate.core.upgrade;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What still depends on the v2 API, which etcd 3.6 has removed together with its keys.
///
/// - `metrics`: of the members that serve that API
/// - `leftovers`: what the files show on each host, where no member serves it any more
public record V2Use(Map<Address, Metrics> metrics, Map<Address, Probe.Result> leftovers) {
    public static final V2Use UNREAD = new V2Use(Map.of(), Map.of());

    public V2Use {
        metrics = new TreeMap<>(metrics);
        leftovers = new TreeMap<>(leftovers);
    }

    /// The clients come first, because they would write their keys again.
    List<String> requiredSteps(ClusterState seen) {
        var steps = new ArrayList<String>();
        var writes = sum(Metric.V2_PUTS, Metric.V2_POSTS, Metric.V2_DELETES);
        var watchers = sum(Metric.V2_WATCHERS);
        if (writes > 0 || watchers > 0) {
            steps.add("Switch all clients to the v3 API, because etcd 3.6 has no v2 API. The members have received "
                    + Amounts.count(writes, "v2 write") + " since they started, and have "
                    + Amounts.count(watchers, "v2 watcher") + " now. In Patroni, `etcd3:` replaces `etcd:`.");
        }
        var stores = seen.answered().stream()
                .map(view -> view.status().v2())
                .filter(V2Store::hasKeys)
                .toList();
        if (!stores.isEmpty()) {
            var areHidden = stores.stream().allMatch(store -> store.topLevel().equals(Optional.of(Map.of())));
            steps.add("Copy the v2 keys that you need to the v3 API, and then delete all v2 keys, because etcd 3.6 does"
                    + " not start with them. "
                    + (areHidden
                            ? "I can list none, so they are deleted already, or hidden like `/_coreos.com`."
                            : "`ETCDCTL_API=2 etcdctl ls --recursive` lists all but the hidden ones."));
        }
        var hostsByLeftover = new TreeMap<String, List<Address>>();
        leftovers.forEach((host, result) -> {
            if (result instanceof Probe.Result.Unmet(var why)) {
                hostsByLeftover.computeIfAbsent(why, _ -> new ArrayList<>()).add(host);
            }
        });
        hostsByLeftover.forEach((why, hosts) -> steps.add("Clear the v2 store on " + Amounts.list(hosts) + ": " + why
                + ". To copy and delete v2 keys, turn the v2 API on for a while, as `setting enable-v2 on` shows. Then "
                + VersionEffect.V2_WRITES_STOP_START.remedy() + "."));
        return steps;
    }

    /// Quorate's own reads are in the same counter as those of clients.
    List<String> describeUnchecked() {
        return metrics.isEmpty()
                ? List.of()
                : List.of("The v2 API is on, and I cannot see clients that only read from it now and then.");
    }

    private long sum(Metric... counted) {
        return metrics.values().stream()
                .flatMap(sample -> Stream.of(counted).flatMap(metric -> sample.of(metric).stream()))
                .mapToLong(Long::longValue)
                .sum();
    }
}
