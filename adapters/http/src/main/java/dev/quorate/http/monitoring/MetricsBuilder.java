package dev.quorate.http.monitoring;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the metrics of one scrape.
final class MetricsBuilder {

    /// The samples of one metric.
    interface Samples {
        /// `labels` are names and values in turn.
        void add(double value, String... labels);

        default void addFlag(boolean value, String... labels) {
            add(value ? 1 : 0, labels);
        }

        default void addTime(Instant value, String... labels) {
            add((double) value.getEpochSecond(), labels);
        }

        /// Adds how often each pair of values occurs, under these two labels.
        default void addCounts(Stream<List<String>> pairs, String first, String second) {
            pairs.collect(Collectors.groupingBy(pair -> pair, Collectors.counting()))
                    .forEach((pair, count) -> add(count.doubleValue(), first, pair.getFirst(), second, pair.getLast()));
        }
    }

    private final MetricSnapshots.Builder metrics = MetricSnapshots.builder();

    void addGauge(String name, String help, Consumer<Samples> measure) {
        var gauge = GaugeSnapshot.builder().name(name).help(help);
        measure.accept((value, labels) -> gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .value(value)
                .labels(Labels.of(labels))
                .build()));
        metrics.metricSnapshot(gauge.build());
    }

    /// The client adds `_total` to the name.
    void addCounter(String name, String help, Consumer<Samples> measure) {
        var counter = CounterSnapshot.builder().name(name).help(help);
        measure.accept((value, labels) -> counter.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                .value(value)
                .labels(Labels.of(labels))
                .build()));
        metrics.metricSnapshot(counter.build());
    }

    MetricSnapshots build() {
        return metrics.build();
    }
}
