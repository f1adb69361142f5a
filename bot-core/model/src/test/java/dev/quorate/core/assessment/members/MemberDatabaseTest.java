package dev.quorate.core.assessment.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MemberDatabaseTest {
    /// The pause of 10.0.1.2 for one GiB. Each member in `earlier` has defragmented once, for so many seconds.
    private static Duration pause(Map<Integer, Integer> earlier) {
        var vitals = new HashMap<Url, Vitals>();
        earlier.forEach((number, seconds) -> {
            var text = String.join(
                    "\n",
                    Metric.COMMITTED.word() + " 7",
                    Metric.DEFRAGS.word() + " 1",
                    Metric.DEFRAG_SECONDS.word() + " " + seconds);
            vitals.put(
                    Scene.client(number),
                    Vitals.NONE.withSamples(
                            List.of(Metrics.parse(Scene.AT, text).orElseThrow())));
        });
        var scene = Scene.of(3);
        var seen = scene.state().withExam(Examination.NONE.withEndpoints(vitals));
        return MemberDatabase.of(seen, scene.clear().member(Scene.id(2)).orElseThrow())
                .orElseThrow()
                .pauseFor(1L << 30);
    }

    @Test
    void a_slow_defragmentation_of_another_member_counts_until_it_has_one_of_its_own() {
        assertThat(pause(Map.of(1, 20, 3, 25))).hasSeconds(25);
        assertThat(pause(Map.of(1, 20, 2, 15))).hasSeconds(15);
    }

    @Test
    void one_that_had_far_more_or_less_to_copy_does_not_decide() {
        var usual = pause(Map.of());
        assertThat(pause(Map.of(2, 0))).isEqualTo(usual);
        assertThat(pause(Map.of(2, 3600))).isEqualTo(usual.multipliedBy(8));
    }
}
