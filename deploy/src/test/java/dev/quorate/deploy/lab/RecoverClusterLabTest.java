package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster that has lost its quorum comes back, with what was written before.
@Tag("lab")
@Tag("flavors")
final class RecoverClusterLabTest {
    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    static Stream<Kind> kinds() {
        return Stream.of(
                Kind.of("etcd2", "trixie").withTls(),
                Kind.of("etcd2", "bookworm"),
                Kind.of("config-file", "bookworm").withTls(),
                Kind.of("etcd-member", "trixie"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kinds")
    void one_survivor_of_three_dead_members_becomes_a_cluster_of_three(Kind kind) throws InterruptedException {
        try (var fixture = LabFixture.on(kind, 3)) {
            losesTwoDisksAndRecovers(fixture);
        }
    }

    private static void losesTwoDisksAndRecovers(LabFixture fixture) throws InterruptedException {
        Lab.hurt(3, "wipe");
        Lab.hurt(2, "wipe");
        Lab.hurt(1, "kill");
        fixture.recovers("recover cluster from 10.0.1.1");
        fixture.endsWithVoters(1, 2, 3);
    }

    /// All members were only stopped, so they start together and nothing is lost. Then two disks are lost.
    @Test
    void members_that_have_their_data_are_started_together_and_one_that_is_left_goes_on_alone()
            throws InterruptedException {
        try (var fixture = LabFixture.on(Kind.of("etcd", "bookworm"), 3)) {
            var before = fixture.etcd().members(1).keySet();
            Lab.hurt(3, "kill");
            Lab.hurt(2, "stop-etcd");
            Lab.hurt(1, "kill");
            fixture.recovers("recover cluster from 10.0.1.1");
            fixture.endsWithVoters(1, 2, 3);
            assertThat(fixture.etcd().members(1).keySet()).isEqualTo(before);
            losesTwoDisksAndRecovers(fixture);
            assertThat(fixture.etcd().members(1).keySet()).isNotEqualTo(before);
        }
    }
}
