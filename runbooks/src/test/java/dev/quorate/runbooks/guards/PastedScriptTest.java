package dev.quorate.runbooks.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.shell.SeenHostShell;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.care.RestartMembers;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `deploy/testbed/pasted` pastes these scripts on real hosts.
@Tag("programs")
@Tag("slow")
final class PastedScriptTest {

    private static final Credentials ROOT = new Credentials(Optional.empty(), Optional.empty(), Optional.of("root"));
    private static final String PASSWORD = "it's a $ecret";

    /// Runs nothing. It logs each call, fails to move data, and answers the checks before that.
    private static final String FAKE_SSH = """
        #!/bin/bash
        call=${*//\\\\/} input=$(cat)
        echo "$call" >>~/calls
        echo "$input" >>~/inputs
        case "$call $input" in
          *'endpoint health'*) printf '%s is healthy\\n' a b ;;
          *'systemctl show'*) printf '%s\\n' LoadState=masked MainPID=0 ;;
          *'member remove'*) [ -e ~/refused ] || { touch ~/refused; echo 'etcdserver: unhealthy cluster'; exit 1; } ;;
          *'mv -T'*) echo 'Read-only file system'; exit 1 ;;
        esac
        """;

    /// Runs nothing. It logs each call, and answers as healthy members do.
    private static final String HEALTHY_SSH = """
        #!/bin/bash
        call="${*//\\\\/} $(cat)"
        echo "$call" >>~/calls
        case $call in
          *'endpoint health'*) printf '%s is healthy\\n' a b c ;;
          *'endpoint hashkv'*) printf 'http://%s, 7\\n' a b c ;;
          *'systemctl show'*) printf '%s\\n' LoadState=masked MainPID=0 NeedDaemonReload=no DropInPaths= ;;
        esac
        """;

    @TempDir
    Path home;

    @Test
    void a_replacement_under_tls_has_the_certificates_of_each_host_and_asks_for_the_password() {
        Golden.matches("pasted-replace", replacement().orElseThrow());
    }

    @Test
    void an_error_ends_the_script_but_not_the_shell_and_a_second_paste_repeats_no_change() throws Exception {
        var script = replacement().orElseThrow();

        assertThat(paste(script))
                .contains("Read-only file system", "STOPPED in step 4.")
                .endsWith("alive\n");
        var first = Files.readAllLines(home.resolve("calls"));
        assertThat(first).filteredOn(call -> call.contains("member remove")).hasSize(2);
        assertThat(first).noneMatch(call -> call.contains("member add"));

        assertThat(paste(script)).contains("STOPPED in step 4.");
        assertThat(Files.readAllLines(home.resolve("calls"))).hasSize(first.size() + 1);
    }

    @Test
    void a_script_that_has_finished_does_nothing_and_says_so() throws Exception {
        var scene = new SceneFactory(Flavor.ETCD, "http", "3.5.16").of(3);
        var script = script(new RestartMembers(), "restart members", scene)
                .orElseThrow()
                .replaceAll("run sleep \\d+", "run true")
                .replaceAll("(?m)^(step \\d+) \\d+", "$1 1");

        assertThat(paste(script, HEALTHY_SSH)).contains("All steps are done.");
        assertThat(Files.readString(home.resolve("calls"))).contains("systemctl start");
        Files.delete(home.resolve("calls"));

        assertThat(paste(script, HEALTHY_SSH))
                .contains("it did nothing now", "ask Quorate again")
                .doesNotContain("All steps are done", "STOPPED")
                .endsWith("alive\n");
        assertThat(home.resolve("calls")).doesNotExist();
    }

    @Test
    void the_last_line_names_the_step_that_only_quorate_can_do() {
        var scene = new SceneFactory(Flavor.ETCD, "http", "3.5.16").loneSurvivor(3);

        assertThat(script(new RecoverCluster(), "recover cluster from 10.0.1.1", scene)
                        .orElseThrow())
                .containsPattern("(?s)Only Quorate can do (step \\d+)\\..*All steps are done, except \\1\\.");
    }

    @Test
    void the_password_reaches_etcdctl_only_as_its_input() throws Exception {
        assertThat(paste(replacement().orElseThrow())).doesNotContain("ecret");
        assertThat(Files.readString(home.resolve("calls"))).doesNotContain("ecret");
        assertThat(Files.readAllLines(home.resolve("inputs"))).contains("ETCDCTL_USER=root:" + PASSWORD);
    }

    @Test
    void a_wait_ends_at_its_limit() throws Exception {
        var script = replacement().orElseThrow().replace("await has 2 ' is", "await has 3 ' is");

        assertThat(paste(script.replace("limit=30", "limit=1")))
                .contains("Waited 1 s in vain", "STOPPED before step 1.");
        assertThat(Files.readString(home.resolve("calls"))).doesNotContain("snapshot");
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void each_flavor_has_valid_scripts_that_show_none_of_the_hosts_settings(Flavor flavor) throws Exception {
        var scenes = new SceneFactory(flavor, "https", "3.5.16");
        for (var text : List.of(
                script(new ReplaceMember(), "replace member 10.0.1.2", scenes.dead(3, 2)),
                script(new RestartMembers(), "restart members", scenes.of(3)),
                script(new RecoverCluster(), "recover cluster from 10.0.1.1", scenes.loneSurvivor(3)))) {
            var lines = cut(text.orElseThrow()).lines().toList();
            assertThat(bash("set -n\n" + String.join("\n", lines.subList(1, lines.size() - 1)) + "\n"))
                    .isEmpty();
            assertThat(text.get()).doesNotContain("listen-client-urls:", "# as on the host");
        }
    }

    @Test
    void a_member_is_not_asked_to_remove_itself_and_the_leader_is_asked_to_hand_over() {
        var scenes = new SceneFactory(Flavor.ETCD, "http", "3.5.16");

        assertThat(script(
                                new ReplaceMember(),
                                "replace member 10.0.1.1",
                                scenes.dead(3, 1).leads(2))
                        .orElseThrow())
                .contains("--endpoints=http://10.0.1.2:2379 member remove");
        assertThat(script(new RestartMembers(), "restart members", scenes.of(3).leads(3))
                        .orElseThrow())
                .contains("--endpoints=http://10.0.1.3:2379 move-leader");
    }

    @Test
    void an_etcd_without_learners_gets_no_script() {
        var scene = new SceneFactory(Flavor.ETCD, "http", "3.3.27").dead(3, 2);

        assertThat(script(new ReplaceMember(), "replace member 10.0.1.2", scene))
                .isEmpty();
    }

    private static Optional<String> replacement() {
        var scene = new SceneFactory(Flavor.ETCD, "https", "3.5.16").dead(3, 2);
        for (var number = 1; number <= 3; number++) {
            var folder = "/etc/etcd/node" + number;
            scene.host(number, host -> {
                host.environment.put("ETCD_TRUSTED_CA_FILE", folder + "/ca.pem");
                host.environment.put("ETCD_PEER_TRUSTED_CA_FILE", folder + "/ca.pem");
                host.environment.put("ETCD_PEER_KEY_FILE", folder + "/peer.key");
            });
        }
        return script(new ReplaceMember(), "replace member 10.0.1.2", scene);
    }

    private static Optional<String> script(Runbook runbook, String line, Scene scene) {
        return new SeenHostShell(new RunbookCall(runbook, line, scene).plan(), scene.state(), ROOT)
                .writeScript(new Digest("7f3a91c2".repeat(8)));
    }

    private static String cut(String text) {
        return text.substring(text.indexOf("\nbash ") + 1);
    }

    private String paste(String text) throws IOException, InterruptedException {
        return paste(text, FAKE_SSH);
    }

    private String paste(String text, String fakeSsh) throws IOException, InterruptedException {
        var ssh = Files.writeString(home.resolve("ssh"), fakeSsh);
        Files.setPosixFilePermissions(ssh, PosixFilePermissions.fromString("rwx------"));
        return bash(cut(text) + "\necho alive\n");
    }

    private String bash(String input) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash")
                .redirectInput(Files.writeString(home.resolve("pasted"), input).toFile())
                .redirectErrorStream(true);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("PATH", home + ":/usr/bin:/bin");
        builder.environment().put("ETCDCTL_USER", "root:" + PASSWORD);
        var process = builder.start();
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
