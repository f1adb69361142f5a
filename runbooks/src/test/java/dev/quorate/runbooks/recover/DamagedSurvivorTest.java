package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamagedSurvivorTest {
    @Test
    void the_only_member_is_restored_and_not_started_from_a_damaged_database() {
        var scene = Scene.of(1)
                .silent(1)
                .snapshot(Snapshot.of(Scene.AT, "/state/snapshots/prod-eu/a.db", 20_480, "00", 39))
                .host(1, SceneHost::crashLoops)
                .host(1, host -> host.end = Optional.of(new LogEnd(7, 40, 40, 7, false)))
                .host(
                        1,
                        host -> host.symptoms = Symptoms.NONE.withLastLines(
                                List.of("panic: assertion failed: Page expected to be: 5, but self identifies as 12")));

        assertThat(new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene).planned())
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.text()).contains("its database is damaged"));
        assertThat(Findings.detect(scene.state()).getFirst().commands()).containsExactly("restore cluster from a.db");
    }

    @ParameterizedTest
    @CsvSource({"3.7.3, 30, true", "3.6.16, 30, true", "3.7.4, 30, false", "3.7.4, 7, true", "3.7.3, 40, false"})
    void a_log_that_ends_before_the_database_is_not_started_where_that_would_fail(
            String version, long logEnd, boolean isRestored) {
        var scene = new SceneFactory(SceneFactory.OLD.flavor(), "http", version)
                .loneSurvivor(3)
                .host(1, host -> {
                    host.holds(31, 40, Shared.UNKNOWN);
                    host.end = Optional.of(new LogEnd(2, logEnd, logEnd, 2, false));
                })
                .silent(1)
                .host(1, SceneHost::crashLoops);

        var plan = new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene).plan();

        assertThat(plan.makesItAnew()).isEqualTo(isRestored);
    }
}
