package dev.quorate.runbooks.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.stage.RunbookCall;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WrapperScriptGuardsTest {
    @ParameterizedTest
    @CsvSource({
        "--name, ETCD_NAME=VALUE",
        "ETCD_NAME, ETCD_NAME=VALUE",
        "--wal-dir, ETCD_WAL_DIR=VALUE",
        "--config-file, ETCD_CONFIG_FILE=VALUE",
        "ETCD_INITIAL_CLUSTER, ETCD_INITIAL_CLUSTER=VALUE",
        "/etc/etcd/env, EnvironmentFile=/etc/etcd/env"
    })
    void a_setting_that_only_a_script_knows_is_refused_before_the_member_is_removed(String word, String line) {
        assertThat(replacing("/opt/run-etcd", word).refusal().instead()).contains(line);
    }

    @Test
    void other_flags_and_the_wrapper_of_flatcar_are_planned() {
        assertThat(replacing("/opt/run-etcd", "--snapshot-count").plan().steps())
                .isNotEmpty();
        assertThat(replacing("/usr/lib/flatcar/etcd-wrapper", "--name").plan().steps())
                .isNotEmpty();
    }

    private static RunbookCall replacing(String script, String word) {
        return new RunbookCall(
                new ReplaceMember(),
                "replace member 10.0.1.2",
                Scene.of(3).silent(2).host(2, host -> {
                    host.crashLoops();
                    host.environment.remove("ETCD_NAME");
                    host.arguments = List.of(script);
                    host.symptoms = Symptoms.NONE.withResult("signal").withScriptFlags(new TreeSet<>(List.of(word)));
                }));
    }
}
