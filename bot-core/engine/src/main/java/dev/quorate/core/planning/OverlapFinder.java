package dev.quorate.core.planning;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Takes the observations that tell whether two entries of the configuration are one etcd.
public record OverlapFinder(Clock clock) {
    public record ObservedCluster(ClusterReader cluster, ClusterOverlap.Entry entry) {
        ClusterName name() {
            return entry.seen().name();
        }
    }

    public record Pair(ClusterName earlier, ClusterName later, ClusterOverlap overlap) {
        boolean isUnsure() {
            return overlap instanceof ClusterOverlap.Unsure;
        }
    }

    public ClusterOverlap compare(ClusterReader one, ClusterReader other) throws InterruptedException {
        var observer = new Observer(clock);
        var first = toEntry(one, observer.observe(one, Purpose.DECISION));
        var second = toEntry(other, observer.observe(other, Purpose.DECISION));
        var overlap = ClusterOverlap.compare(first, second);
        return overlap instanceof ClusterOverlap.Unsure
                        && ClusterOverlap.haveDiverged(first.seen(), second.seen(), observer.observe(one, Purpose.POLL))
                ? new ClusterOverlap.Distinct()
                : overlap;
    }

    /// Returns for each entry the first earlier one that is the same etcd, or else one that answers like it.
    /// Entries that their observations do not tell apart are asked in two more rounds, however many pairs they
    /// make.
    public List<Pair> findPairs(List<ObservedCluster> all) throws InterruptedException {
        var pairs = new ArrayList<Pair>();
        var first = new HashMap<ClusterName, ClusterState>();
        for (var later : all) {
            first.put(later.name(), later.entry().seen());
            all.subList(0, first.size() - 1).stream()
                    .map(earlier -> new Pair(
                            earlier.name(), later.name(), ClusterOverlap.compare(earlier.entry(), later.entry())))
                    .filter(pair -> !(pair.overlap() instanceof ClusterOverlap.Distinct))
                    .forEach(pairs::add);
        }
        var serving = all.stream()
                .filter(one -> ClusterHealth.of(one.entry().seen()) instanceof ClusterHealth.Clear)
                .map(ObservedCluster::name)
                .collect(Collectors.toSet());
        pairs.removeIf(pair -> pair.isUnsure() && !serving.containsAll(List.of(pair.earlier(), pair.later())));
        var between = observeEndpoints(all, pairs, Pair::later);
        var last = observeEndpoints(all, pairs, Pair::earlier);
        pairs.removeIf(pair -> pair.isUnsure()
                && ClusterOverlap.haveDiverged(
                        requireNonNull(first.get(pair.earlier())),
                        requireNonNull(between.get(pair.later())),
                        requireNonNull(last.get(pair.earlier()))));
        var named = new HashSet<ClusterName>();
        return pairs.stream()
                .sorted(Comparator.comparing(Pair::isUnsure))
                .filter(pair -> named.add(pair.later()))
                .toList();
    }

    private Map<ClusterName, ClusterState> observeEndpoints(
            List<ObservedCluster> all, List<Pair> pairs, Function<Pair, ClusterName> side) throws InterruptedException {
        var wanted = pairs.stream().filter(Pair::isUnsure).map(side).collect(Collectors.toSet());
        var chosen = all.stream().filter(one -> wanted.contains(one.name())).toList();
        return BatchRunner.mapThrottled(chosen, one -> new Observer(clock).observe(one.cluster(), Purpose.POLL))
                .stream()
                .collect(Collectors.toMap(ClusterState::name, seen -> seen));
    }

    /// Adds the resolved endpoints to an observation.
    public static ClusterOverlap.Entry toEntry(ClusterReader cluster, ClusterState seen) throws InterruptedException {
        var endpoints = cluster.names().configured().endpoints();
        var dns = cluster.names().resolve(endpoints.stream().map(Url::address).toList());
        var sockets = endpoints.stream()
                .flatMap(url -> dns.addressesOf(url.address()).stream()
                        .map(address -> new Url(url.scheme(), address.value(), url.port())));
        return new ClusterOverlap.Entry(seen, sockets.collect(Collectors.toSet()));
    }
}
