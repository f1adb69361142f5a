package dev.quorate.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Version;
import org.junit.jupiter.api.Test;

final class FailureScenariosTest {
    @Test
    void a_supposed_survivor_tells_what_a_real_database_would() {
        var scene = Scene.of(3);
        var failures = new FailureScenarios(scene.state(), scene.clear());

        var supposed = failures.withOnlySurvivor(scene.clear().members().getFirst());

        assertThat(ClusterVersion.of(supposed)).contains(new Version(3, 4, 0));
        assertThat(TrustedMemberList.of(supposed).members())
                .flatExtracting(Member::peerUrls)
                .containsExactly(Scene.peer(1), Scene.peer(2), Scene.peer(3));
        assertThat(TrustedMemberList.of(failures.withAllDataLost()).members()).isEmpty();
    }
}
