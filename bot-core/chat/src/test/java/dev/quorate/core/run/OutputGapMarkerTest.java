package dev.quorate.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OutputGapMarkerTest {
    private static final String OURS = OutputGapMarker.of("7 lines are missing");

    @Test
    void ours_is_known_as_ours() {
        assertThat(OutputGapMarker.isMarker(OURS)).isTrue();
        assertThat(OutputGapMarker.isMarker("etcd: 7 lines are missing")).isFalse();
    }

    @Test
    void no_line_of_a_host_passes_for_ours() {
        assertThat(OutputGapMarker.isMarker(OutputGapMarker.escapeHostLine(OURS)))
                .isFalse();
        assertThat(OutputGapMarker.escapeHostLine(OURS)).isEqualTo(" " + OURS);
    }

    @Test
    void any_other_line_of_a_host_stays_as_it_is() {
        assertThat(OutputGapMarker.escapeHostLine("etcd: ready")).isEqualTo("etcd: ready");
    }
}
