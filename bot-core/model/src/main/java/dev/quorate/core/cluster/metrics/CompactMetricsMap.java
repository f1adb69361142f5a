package dev.quorate.core.cluster.metrics;

import dev.quorate.core.cluster.members.MemberId;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The values of one sample, unchangeable, in a third of a hash map's memory. The watch keeps two samples of each of
/// thousands of members. A sample has about 70 values, so finding one by walking them is quick enough.
final class CompactMetricsMap extends AbstractMap<Metrics.Series, Double> {
    private final Metric[] metrics;
    private final long[] peers;
    private final double[] bounds;
    private final double[] values;

    private CompactMetricsMap(Map<Metrics.Series, Double> loose) {
        var all = List.copyOf(loose.entrySet());
        metrics = all.stream().map(one -> one.getKey().metric()).toArray(Metric[]::new);
        peers = all.stream().mapToLong(one -> one.getKey().peer().value()).toArray();
        bounds = all.stream().mapToDouble(one -> one.getKey().upTo()).toArray();
        values = all.stream().mapToDouble(Entry::getValue).toArray();
    }

    private CompactMetricsMap(CompactMetricsMap series, double[] values) {
        metrics = series.metrics;
        peers = series.peers;
        bounds = series.bounds;
        this.values = values;
    }

    static CompactMetricsMap copyOf(Map<Metrics.Series, Double> values) {
        return values instanceof CompactMetricsMap compact ? compact : new CompactMetricsMap(values);
    }

    /// A series that the earlier sample lacks has started at zero.
    CompactMetricsMap minus(Map<Metrics.Series, Double> earlier) {
        var gained = new double[values.length];
        Arrays.setAll(gained, at -> values[at] - Objects.requireNonNullElse(earlier.get(seriesAt(at)), 0.0));
        return new CompactMetricsMap(this, gained);
    }

    /// The inherited method would build an entry for each value that it passes.
    @Override
    public @Nullable Double get(Object key) {
        if (key instanceof Metrics.Series series) {
            for (var at = 0; at < values.length; at++) {
                if (metrics[at] == series.metric()
                        && peers[at] == series.peer().value()
                        && Double.compare(bounds[at], series.upTo()) == 0) {
                    return values[at];
                }
            }
        }
        return null;
    }

    private Metrics.Series seriesAt(int at) {
        return new Metrics.Series(metrics[at], new MemberId(peers[at]), bounds[at]);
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
                        .mapToObj(at -> Map.entry(seriesAt(at), values[at]))
                        .iterator();
            }
        };
    }
}
