package dev.quorate.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GapMarkerTest {
    private static final String OURS = GapMarker.of("7 lines are missing");

    @Test
    void ours_is_known_as_ours() {
        assertThat(GapMarker.is(OURS)).isTrue();
        assertThat(GapMarker.is("etcd: 7 lines are missing")).isFalse();
    }

    @Test
    void no_line_of_a_host_passes_for_ours() {
        assertThat(GapMarker.is(GapMarker.ofHost(OURS))).isFalse();
        assertThat(GapMarker.ofHost(OURS)).isEqualTo(" " + OURS);
    }

    @Test
    void any_other_line_of_a_host_stays_as_it_is() {
        assertThat(GapMarker.ofHost("etcd: ready")).isEqualTo("etcd: ready");
    }
}
