package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.wiring.SnapshotWiring;
import dev.quorate.deploy.wiring.SystemClock;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotSetupCheckTest {
    @TempDir
    Path temporary;

    private List<CheckLine> checkWithoutEtcd(boolean hasChangeLog, ClusterState seen) throws InterruptedException {
        var section = "    snapshots: {every: 6h, drill-with: [.], change-log: " + hasChangeLog + "}\n";
        var file = ConfigurationFolder.in(temporary)
                .write(ConfigurationFolder.CONSOLE_ONLY.replace("    rooms:", section + "    rooms:"));
        var cluster = ConfigurationFile.read(file).clusters().getFirst();
        return new SnapshotSetupCheck(new SnapshotWiring(temporary, cluster, new SystemClock()), seen).run();
    }

    @Test
    void without_etcd_only_the_restore_test_is_missing() throws InterruptedException {
        var lines = checkWithoutEtcd(true, Scene.of(3).state());

        assertThat(lines.get(1).what()).endsWith("in at most 2.0 GiB");
        assertThat(lines.getLast().format())
                .startsWith("warn")
                .contains("3.4", "A restore works without these programs", "`drill-with`");
        assertThat(lines).noneMatch(CheckLine::isFailure);
    }

    @Test
    void no_programs_are_asked_for_while_no_member_tells_its_version() throws InterruptedException {
        var down = Scene.of(1).silent(1).state();

        assertThat(checkWithoutEtcd(true, down)).hasSize(2);
        assertThat(checkWithoutEtcd(false, down)).hasSize(1);
    }
}
