package dev.quorate.runbooks.care;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A restart that would meet a known bug, or lose a setting, is refused with the way that works.
final class UpgradeHazardsTest {
    private static Scene scene(String running, String installed) {
        var scene = new SceneFactory(Flavor.ETCD2, "http", running).of(3);
        List.of(1, 2, 3).forEach(number -> scene.host(number, host -> host.installed = Version.parse(installed)));
        return scene;
    }

    private static List<RunbookCall> restarts(Scene scene) {
        return List.of(
                new RunbookCall(new RestartMembers(), "restart members", scene),
                new RunbookCall(new RestartMember(), "restart member 10.0.1.2", scene));
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.16, 3.6.17, 3.5.26",
        "3.6.10, 3.7.4, 3.6.11",
        "3.6.17, 3.7.3, 3.7.4",
        "3.5.36, 3.6.3, 3.6.4",
        "3.4.23, 3.5.2, 3.5.3",
        "3.6.1, 3.6.2, 3.6.4",
        "3.6.2, 3.6.2, 3.6.4"
    })
    void a_known_bug_is_refused_and_the_named_release_is_planned(String running, String installed, String way) {
        for (var call : restarts(scene(running, installed))) {
            assertThat(call.refusal().text()).contains("First install etcd " + way + " or a later");
        }
        for (var call : restarts(scene(running, way))) {
            assertThat(call.plan().title()).endsWith("upgrade to etcd " + way);
        }
    }

    @ParameterizedTest
    @CsvSource({"3.5.26, 3.6.17", "3.6.11, 3.7.4", "3.6.17, 3.6.2", "3.5.2, 3.5.2"})
    void a_sound_upgrade_a_rollback_and_a_plain_restart_are_planned(String running, String installed) {
        for (var call : restarts(scene(running, installed))) {
            assertThat(call.plan().steps()).isNotEmpty();
        }
    }

    @Test
    void a_restart_that_may_end_an_alarm_only_warns() {
        for (var call : restarts(scene("3.6.2", "3.6.2").alarm(Scene.id(2), Alarm.Kind.NOSPACE))) {
            assertThat(call.plan().remarkTexts()).anyMatch(remark -> remark.contains("may panic at its next start"));
        }
    }

    @Test
    void a_renamed_setting_is_refused_only_where_the_new_etcd_would_ignore_it() {
        var old = "ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME";
        for (var call : restarts(scene("3.6.17", "3.7.4").host(2, host -> host.environment.put(old, "1h")))) {
            assertThat(call.refusal().text()).contains("10.0.1.2", "replace " + old + " with ETCD_CORRUPT_CHECK_TIME");
        }
        for (var call : restarts(scene("3.5.36", "3.6.17").host(2, host -> host.environment.put(old, "1h")))) {
            assertThat(call.plan().steps()).isNotEmpty();
        }
    }
}
