package dev.quorate.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Proof;
import org.junit.jupiter.api.Test;

final class BadgeTest {
    @Test
    void the_badge_of_a_snapshot_says_what_was_checked() {
        assertThat(Proof.Kind.values())
                .extracting(kind -> Badge.of(kind).label())
                .containsExactly("restore test passed", "checksum only", "damaged");
    }
}
