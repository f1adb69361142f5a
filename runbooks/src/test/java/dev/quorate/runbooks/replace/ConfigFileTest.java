package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Action;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The new member starts from a copy of etcd's configuration file, however people have saved that file.
class ConfigFileTest {
    private static RunbookCall replacing(String before, String after) {
        var scene = SceneFactory.OLD.dead(3, 2).host(2, host -> {
            Flavor.CONFIG_FILE.bend(host, "http", "3.4.23");
            host.configFile = host.configFile.map(
                    file -> new HostView.ConfigFile(file.path(), before + file.text() + after, file.settings()));
        });
        return new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "---\n",
                "---\r\n",
                "# Ansible managed\n\n--- # etcd\n",
                "\uFEFF---\n",
                "\uFEFFdiscovery-srv: x\n"
            })
    void a_document_marker_or_a_byte_order_mark_may_begin_it(String before) {
        assertThat(replacing(before, "").plan().steps())
                .map(step -> step.action() instanceof Action.WriteSettings copy ? copy.content() : "")
                .anySatisfy(copy -> assertThat(copy)
                        .contains("initial-cluster-state: \"existing\"", "data-dir: ")
                        .doesNotContain("discovery"));
    }

    /// etcd reads only the first document, so it would miss the keys that are added at the end.
    @Test
    void a_second_document_is_refused_with_its_cause() {
        assertThat(replacing("", "---\nname: other\n").refusal().why()).contains("`---`");
    }
}
