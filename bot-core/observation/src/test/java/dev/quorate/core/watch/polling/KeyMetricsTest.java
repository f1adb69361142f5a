package dev.quorate.core.watch.polling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What the watch makes of a fall from 1,000 keys to 50 that only two samples of the metrics show.
final class KeyMetricsTest {
    @Test
    void keys_that_went_one_by_one_or_with_their_leases_are_no_deletion() {
        assertThat(fall(950, false)).isEmpty();
    }

    @Test
    void a_range_is_a_deletion_although_leases_end_too() {
        assertThat(fall(300, false).map(KeyFall::isInBulk)).contains(true);
    }

    @Test
    void a_range_that_spares_the_default_namespace_may_be_another_namespace() {
        assertThat(fall(1, true)).isEmpty();
    }

    private static Optional<KeyFall> fall(long deletes, boolean hasNamespaces) {
        var history = new ClusterHistory(url -> url);
        var first = sample(30, 1000, 0);
        var _ = history.noteKeys(seen(Vitals.NONE.withSamples(List.of(first))));
        var vitals = Vitals.NONE.withSamples(List.of(first, sample(41, 50, deletes)));
        var compacted = new KeyHistory(
                KeyCount.of(41, 50), 41, Optional.empty(), hasNamespaces, Optional.empty(), Optional.empty());
        return KeyLoss.confirmFall(
                history.noteKeys(seen(vitals)).orElseThrow(),
                seen(vitals.withContents(Contents.UNKNOWN.withKeys(Optional.of(compacted)))));
    }

    private static ClusterState seen(Vitals vitals) {
        return Scene.of(3).state().withExam(Examination.NONE.withEndpoints(Map.of(Scene.client(2), vitals)));
    }

    private static Metrics sample(long revision, long keys, long deletes) {
        var values = new HashMap<Metrics.Series, Double>();
        Map.of(Metric.REVISION, revision, Metric.COMPACTED, revision, Metric.KEYS, keys, Metric.DELETES, deletes)
                .forEach((metric, value) -> values.put(
                        new Metrics.Series(metric, MemberId.NOBODY, Double.POSITIVE_INFINITY), (double) value));
        return new Metrics(Scene.AT, values);
    }
}
