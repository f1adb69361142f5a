package dev.quorate.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
final class SettingsCopyTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\n\n"})
    void a_configuration_file_is_copied_byte_for_byte_without_being_shown(String ending) throws Exception {
        var text = "# ours\ndiscovery: https://secret\n\nauth-token: secret\nname: old\ndata-dir: /d";
        var planned = "# ours\n\nauth-token: secret\ndata-dir: /d\nname: \"new\"\n";
        var own = Files.writeString(folder.resolve("it's etcd.yaml"), text + ending);
        var file = new HostView.ConfigFile(own.toString(), text, new TreeMap<>());

        var copy = SettingsCopy.ofConfigFile(write(planned), file).orElseThrow();

        assertThat(copy.precondition() + copy.command()).doesNotContain("secret");
        assertThat(run(copy.precondition()) && run(copy.command())).isTrue();
        assertThat(folder.resolve("run/copy")).hasContent(planned);
        Files.writeString(own, "name: other\n");
        assertThat(run(copy.precondition())).isFalse();
    }

    @Test
    void a_line_of_the_host_that_its_file_lacks_is_not_printed() {
        var file = new HostView.ConfigFile("/etc/etcd.yaml", "\uFEFFauth-token: secret\n", new TreeMap<>());

        assertThat(SettingsCopy.ofConfigFile(write("auth-token: secret\nname: \"new\"\n"), file))
                .isEmpty();
    }

    @Test
    void a_manifest_gets_the_plans_flags_and_loses_the_probes_that_kill() throws Exception {
        Files.writeString(folder.resolve("etcd.yaml"), """
            spec:
              containers:
              - command:
                - etcd
                - --initial-cluster=a=https://a:2380
                - --auth-token=secret
                livenessProbe:
                  httpGet:
                    path: /livez
                name: etcd
                startupProbe:
                  periodSeconds: 10
              hostNetwork: true
            """);

        var copy = SettingsCopy.ofManifest(write("""
                command: [
                  "etcd",
                  "--auth-token=secret",
                  "--initial-cluster=a=https://a:2380,b=https://[::2]:2380",
                  "--initial-cluster-state=existing"]
            """));

        assertThat(copy.command()).doesNotContain("secret");
        assertThat(run(copy.precondition()) && run(copy.command())).isTrue();
        assertThat(folder.resolve("run/copy")).hasContent("""
            spec:
              containers:
              - command:
                - etcd
                - --initial-cluster=a=https://a:2380,b=https://[::2]:2380
                - --initial-cluster-state=existing
                - --auth-token=secret
                name: etcd
              hostNetwork: true
            """);
    }

    private Action.WriteSettings write(String content) {
        return new Action.WriteSettings(
                Scene.address(2), folder + "/run/copy", System.getProperty("user.name"), content);
    }

    /// Runs the command here, in the test's folder.
    private boolean run(String command) throws IOException, InterruptedException {
        var local = "ssh() { shift 2; sh -c \"$*\"; }\n" + command.replace("/etc/kubernetes", folder.toString());
        var process = new ProcessBuilder("sh", "-c", local)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        return process.exitValue() == 0;
    }
}
