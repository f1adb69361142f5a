package dev.quorate.core.cluster.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.versions.VersionEffect.Moment;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class VersionEffectTest {
    @ParameterizedTest(name = "`{0}` has {1}: {2}")
    @CsvSource({
        "3.5.1 to 3.5.19, 3.5.0, false",
        "3.5.1 to 3.5.19, 3.5.1, true",
        "3.5.1 to 3.5.19, 3.5.19, true",
        "3.5.1 to 3.5.19, 3.5.20, false",
        "3.4, 3.4.0, true",
        "3.4, 3.4.44, true",
        "3.4, 3.5.0, false",
        "up to 3.5.29, 2.3.8, true",
        "up to 3.5.29, 3.5.30, false",
        "3.7.0 and newer, 3.6.17, false",
        "3.7.0 and newer, 3.8.1, true",
        "all, 3.4.23, true"
    })
    void ranges_have_both_their_ends(String words, String version, boolean has) {
        assertThat(VersionRanges.of(words).contains(version(version))).isEqualTo(has);
    }

    @Test
    void several_ranges_can_be_combined_and_a_misprint_is_no_range() {
        var ranges = VersionRanges.of("3.4, 3.5.0 to 3.5.21, 3.6.0");
        assertThat(List.of("3.4.1", "3.5.21", "3.6.0")).allMatch(one -> ranges.contains(version(one)));
        assertThat(List.of("3.3.9", "3.5.22", "3.6.1")).noneMatch(one -> ranges.contains(version(one)));
        assertThatThrownBy(() -> VersionRanges.of("3.5 till 3.6")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_version_tells_what_it_does_at_a_moment() {
        assertThat(VersionEffect.of(version("3.5.16"), Moment.UPGRADING))
                .containsExactly(
                        VersionEffect.PROMOTION_NOT_SAVED,
                        VersionEffect.REMOVED_MEMBERS_RETURN,
                        VersionEffect.V2_WRITES_STOP_START);
        assertThat(VersionEffect.of(version("3.5.16"), Moment.ANY_TIME)).isEmpty();
        assertThat(VersionEffect.of(version("3.6.2"), Moment.ANY_TIME)).containsExactly(VersionEffect.RESTART_PANICS);
    }

    @Test
    void the_table_knows_the_first_release_without_a_fault() {
        assertThat(VersionEffect.PROMOTION_NOT_SAVED.next(version("3.5.3"))).contains(version("3.5.20"));
        assertThat(VersionEffect.V2_WRITES_STOP_START.next(version("3.5.3"))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void each_row_names_the_effect_and_then_the_remedy(VersionEffect row) {
        assertThat(row.words(version("3.5.16")))
                .isEqualToIgnoringCase("etcd 3.5.16 " + row.effect() + " (" + row.source() + "). " + row.remedy())
                .doesNotContain("..")
                .doesNotContain(" :")
                .doesNotEndWith(".");
        assertThat(row.effect()).matches("[a-z].*[^.]");
        assertThat(row.remedy()).matches("[a-z].*[^.]");
    }

    @Test
    void a_dropped_flag_is_known_by_its_name_without_dashes() {
        var dropped = DroppedFlags.by(3, 7).orElseThrow();
        assertThat(dropped.has("experimental-initial-corrupt-check")).isTrue();
        assertThat(dropped.has("discovery")).isTrue();
        assertThat(dropped.has("discovery-srv")).isFalse();
        assertThat(DroppedFlags.by(3, 6).orElseThrow().has("proxy")).isTrue();
        assertThat(DroppedFlags.by(3, 8)).isEmpty();
    }

    private static Version version(String text) {
        return Version.parse(text).orElseThrow();
    }
}
