package dev.quorate.core.cluster;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// The values of one sample, unchangeable, in a third of a hash map's memory. The watch keeps two samples of each of
/// thousands of members. A sample has about 70 values, so finding one by walking them is quick enough.
final class CompactMetricsMap extends AbstractMap<Metrics.Series, Double> {
    private final List<Metric> metrics;
    private final long[] peers;
    private final double[] bounds;
    private final double[] values;

    CompactMetricsMap(Map<Metrics.Series, Double> loose) {
        var all = List.copyOf(loose.entrySet());
        metrics = all.stream().map(one -> one.getKey().metric()).toList();
        peers = all.stream().mapToLong(one -> one.getKey().peer().value()).toArray();
        bounds = all.stream().mapToDouble(one -> one.getKey().upTo()).toArray();
        values = all.stream().mapToDouble(Entry::getValue).toArray();
    }

    @Override
    public Set<Entry<Metrics.Series, Double>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return values.length;
            }

            @Override
            public Iterator<Entry<Metrics.Series, Double>> iterator() {
                return IntStream.range(0, size())
                        .mapToObj(at -> Map.entry(
                                new Metrics.Series(metrics.get(at), new MemberId(peers[at]), bounds[at]), values[at]))
                        .iterator();
            }
        };
    }
}
