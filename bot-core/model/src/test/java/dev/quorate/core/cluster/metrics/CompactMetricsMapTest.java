package dev.quorate.core.cluster.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Metrics.Series;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CompactMetricsMapTest {
    private static final Series FIRST = new Series(Metric.ROUND_TRIP, new MemberId(1), 0.5);
    private static final Series OTHER_METRIC = new Series(Metric.WAL_FSYNC, new MemberId(1), 0.5);
    private static final Series OTHER_PEER = new Series(Metric.ROUND_TRIP, new MemberId(2), 0.5);
    private static final Series OTHER_BOUND = new Series(Metric.ROUND_TRIP, new MemberId(1), Double.POSITIVE_INFINITY);

    @Test
    void a_value_is_found_by_its_metric_its_peer_and_its_bound() {
        var loose = Map.of(FIRST, 1.0, OTHER_METRIC, 2.0, OTHER_PEER, 3.0, OTHER_BOUND, 4.0);
        var compact = CompactMetricsMap.copyOf(loose);

        loose.forEach((series, value) -> assertThat(compact.get(series)).isEqualTo(value));
    }

    @Test
    void a_gain_has_the_series_of_the_later_sample_and_leaves_that_unchanged() {
        var earlier = CompactMetricsMap.copyOf(Map.of(FIRST, 2.0, OTHER_METRIC, 1.0));
        var later = CompactMetricsMap.copyOf(Map.of(FIRST, 7.0, OTHER_PEER, 3.0));

        assertThat(later.minus(earlier)).isEqualTo(Map.of(FIRST, 5.0, OTHER_PEER, 3.0));
        assertThat(later).containsEntry(FIRST, 7.0);
    }
}
