package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// etcd 3.6 has its own discovery, with a dozen settings. With one of them next to `initial-cluster`, etcd would fail
/// to start, after the old member was removed.
class NewerDiscoveryTest {
    private static List<Step> replacing(Consumer<SceneHost> bend) {
        var scene = SceneFactory.OLD.dead(3, 2).host(2, bend);
        return new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene)
                .plan()
                .steps();
    }

    private static <T> T first(List<Step> steps, Class<T> kind) {
        return steps.stream()
                .flatMap(step -> List.of(step.action(), step.after()).stream())
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void its_flags_leave_exec_start_and_a_switch_takes_no_word_with_it() {
        var steps = replacing(host -> host.arguments = List.of(
                "/usr/bin/etcd",
                "--discovery-token=lab",
                "--discovery-endpoints",
                "http://10.0.1.254:2379",
                "--discovery-insecure-transport",
                "--quota-backend-bytes=0"));
        assertThat(first(steps, Action.WriteDropIn.class).content())
                .contains("ExecStart=\nExecStart=/usr/bin/etcd --quota-backend-bytes=0\n");
    }

    @Test
    void its_variables_are_unset() {
        var steps = replacing(host -> {
            host.environment.put("ETCD_DISCOVERY_TOKEN", "lab");
            host.environment.put("ETCD_DISCOVERY_ENDPOINTS", "http://10.0.1.254:2379");
        });
        assertThat(first(steps, Action.WriteDropIn.class).content())
                .contains("UnsetEnvironment=ETCD_DISCOVERY_ENDPOINTS\n", "UnsetEnvironment=ETCD_DISCOVERY_TOKEN\n");
    }

    @Test
    void its_block_in_a_configuration_file_is_left_out_whole() {
        var text = """
            listen-peer-urls: http://10.0.1.2:2380
            discovery-config:
              token: lab
            # of the lab
              endpoints: ["http://10.0.1.254:2379"]
            name: node2
            """;
        var settings = new TreeMap<>(Map.of(
                "listen-peer-urls",
                "http://10.0.1.2:2380",
                "discovery-config.token",
                "lab",
                "discovery-config.endpoints",
                "[\"http://10.0.1.254:2379\"]",
                "name",
                "node2"));
        var steps = replacing(host -> {
            host.arguments = List.of("/usr/bin/etcd", "--config-file=/etc/etcd.yaml");
            host.configFile = Optional.of(new HostView.ConfigFile("/etc/etcd.yaml", text, settings));
        });
        assertThat(first(steps, Action.WriteSettings.class).content())
                .startsWith("listen-peer-urls: http://10.0.1.2:2380\nname: node2\ninitial-cluster: ");
        assertThat(first(steps, HostCheck.Computed.class).fileSettings())
                .containsOnlyKeys("initial-cluster", "initial-cluster-state", "listen-peer-urls", "name");
    }
}
