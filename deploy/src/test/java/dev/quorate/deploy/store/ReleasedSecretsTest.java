package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.PlanPlainText;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Version 0.8.0 expanded a unit's variables into its plans.
@Tag("programs")
final class ReleasedSecretsTest {
    @TempDir
    Path folder;

    /// The commands are read before the mask, which would know this variable's name, but not every name.
    @Test
    void a_stored_plan_shows_what_it_changes_and_not_the_password_that_it_holds() throws Exception {
        ReleasedStore.inSqlite(ReleasedHaltsTest.RELEASE, folder, journal -> {
            var waiting = ReleasedStore.newest(journal, "prod-ap");

            assertThat(waiting.plan().steps().toString()).contains(DockerCluster.PASSWORD);
            assertThat(PlanPlainText.listCommands(Card.of(waiting, Scene.client(1))))
                    .contains("# ExecStart as on the host", "--env=ETCD_INITIAL_CLUSTER_STATE=existing")
                    .doesNotContain(DockerCluster.PASSWORD);
        });
    }
}
