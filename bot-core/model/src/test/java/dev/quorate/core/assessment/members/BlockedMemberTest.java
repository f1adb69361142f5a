package dev.quorate.core.assessment.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// 10.0.1.3 gives no answer in time. The metrics tell whether it is dead or blocked.
final class BlockedMemberTest {
    private static final String MAYBE = "10.0.1.3 does not answer me, and may be defragmenting";

    private static String peer(int number, int active) {
        return "etcd_network_active_peers{Local=\"1\",Remote=\""
                + Scene.id(number).hex() + "\"} " + active + "\n";
    }

    private static List<String> blocked(Map<Integer, String> metrics) {
        var scene = Scene.of(3).silent(3, EndpointView.Silence.TIMEOUT, "no answer");
        var vitals = new HashMap<Url, Vitals>();
        metrics.forEach((number, text) -> vitals.put(
                Scene.client(number),
                Vitals.NONE.withSamples(List.of(Metrics.parse(Scene.AT, Metric.COMMITTED.word() + " 7\n" + text)
                        .orElseThrow()))));
        var seen = scene.state().withExam(Examination.NONE.withEndpoints(vitals));
        return BlockedMember.in(seen, scene.clear()).stream()
                .map(BlockedMember::words)
                .toList();
    }

    @Test
    void its_own_flag_is_proof() {
        assertThat(blocked(Map.of(3, "etcd_disk_defrag_inflight 1"))).containsExactly("10.0.1.3 is being defragmented");
    }

    @Test
    void a_second_defragmentation_behind_the_first_has_no_flag() {
        assertThat(blocked(Map.of(1, peer(3, 1), 3, "etcd_disk_defrag_inflight 0")))
                .containsExactly(MAYBE);
    }

    @Test
    void without_any_metrics_it_may_be_blocked() {
        assertThat(blocked(Map.of())).containsExactly(MAYBE);
    }

    @Test
    void a_member_that_its_peers_have_lost_is_down() {
        assertThat(blocked(Map.of(1, peer(3, 0), 2, peer(3, 0)))).isEmpty();
        assertThat(blocked(Map.of(1, peer(3, 0), 2, peer(3, 1)))).containsExactly(MAYBE);
    }

    @Test
    void a_member_that_its_peers_have_not_met_since_their_restart_is_down() {
        assertThat(blocked(Map.of(1, peer(2, 1), 2, peer(1, 1)))).isEmpty();
    }
}
