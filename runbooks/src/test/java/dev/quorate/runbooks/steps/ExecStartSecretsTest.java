package dev.quorate.runbooks.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Step;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.shell.Commands;
import dev.quorate.core.shell.SeenHostShell;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every secret here has `hunter` in it, under a name that the mask does not know.
@Tag("programs")
final class ExecStartSecretsTest {
    private static final Credentials NO_LOGIN = new Credentials(Optional.empty(), Optional.empty(), Optional.empty());
    private static final String DOCKER =
            "/usr/bin/docker run --rm --name etcd --net=host -v /var/lib/etcd:/var/lib/etcd"
                    + " -e FROM_FILE=${MINE} -e \"LITERAL=hunter two\" ";
    private static final String ETCD =
            " --data-dir=/var/lib/etcd --listen-peer-urls=http://0.0.0.0:2380 --listen-client-urls=http://0.0.0.0:2379"
                    + " --initial-advertise-peer-urls=${PEER} --name=${NAME}";
    private static final String IMAGE = "quay.io/coreos/etcd:v3.5.16 etcd";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                DOCKER + IMAGE + ETCD + " --initial-cluster-state=new --discovery https://disco.example/hunter3",
                DOCKER + "$OPTIONS ${IMAGE} etcd" + ETCD + " \\\n# a comment\n\t\"--initial-cluster-state=new\"",
                DOCKER + IMAGE + ETCD + " $BOOTSTRAP",
                "/usr/bin/etcd --initial-cluster-state new --initial-cluster-token=t \\\r\n --mine='hunter 4'" + ETCD,
                "/bin/sh -c \"exec /usr/bin/etcd --mine=hunter5" + ETCD + " --initial-cluster-state=new\"",
            })
    void a_replacement_shows_no_word_of_the_host_and_its_script_writes_the_planned_command(String execStart)
            throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, execStart);
        var plan = new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan();
        var script = new SeenHostShell(plan, scene.state(), NO_LOGIN)
                .writeScript(new Digest("7f3a91c2".repeat(8)))
                .orElseThrow();

        assertThat(listCommands(plan)).contains("# ExecStart as on the host").doesNotContain("hunter");
        assertThat(script).doesNotContain("hunter").isEqualTo(SecretMask.apply(script));
        assertThat(dropInOf(plan)).doesNotContain("hunter1");
        assertThat(runScriptOfDropIn(script)).isEqualTo(plannedCommand(plan));
    }

    @Test
    void a_plan_shows_the_words_that_it_changes() throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, DOCKER + IMAGE + ETCD + " --initial-cluster-state=new");

        assertThat(listCommands(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan()))
                .contains(
                        "# ExecStart as on the host, without --name and --initial-cluster-state, with these words"
                                + " added:\n#   --env=ETCD_INITIAL_CLUSTER=",
                        "#   --env=ETCD_INITIAL_CLUSTER_STATE=existing\n#   --env=ETCD_NAME=node2\n");
    }

    @Test
    void a_flag_inside_a_variable_is_overridden_by_a_later_flag() throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, DOCKER + IMAGE + ETCD + " $BOOTSTRAP");

        assertThat(plannedCommand(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan()))
                .endsWith("$BOOTSTRAP", "--discovery=", "--initial-cluster-state=existing")
                .as("etcd refuses a flag together with its variable")
                .noneMatch(word -> word.contains("ETCD_INITIAL_CLUSTER_STATE"));
    }

    @Test
    void a_recovery_keeps_the_variables_too() throws IOException, InterruptedException {
        var scene = withUnit(scenes().loneSurvivor(3), 1, DOCKER + IMAGE + ETCD);
        var plan = new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene).plan();
        var script = new SeenHostShell(plan, scene.state(), NO_LOGIN)
                .writeScript(new Digest("7f3a91c2".repeat(8)))
                .orElseThrow();

        assertThat(listCommands(plan) + script).doesNotContain("hunter");
        assertThat(runScriptOfDropIn(script))
                .isEqualTo(plannedCommand(plan))
                .contains("FROM_FILE=${MINE}", "--env=ETCD_FORCE_NEW_CLUSTER=true");
    }

    @Test
    void a_script_stops_before_any_change_if_the_unit_has_lost_a_flag_since() throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, "/usr/bin/etcd --initial-cluster-state=new" + ETCD);
        var plan = new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan();
        var script = new SeenHostShell(plan, scene.state(), NO_LOGIN)
                .writeScript(new Digest("7f3a91c2".repeat(8)))
                .orElseThrow();
        var check = findHereDocument(script.substring(0, script.indexOf("\nstep 1 ")), "awk");

        assertThat(sh(check + "echo fits")).isEqualTo("fits\n");
        Files.writeString(folder.resolve("etcd.service"), "[Service]\nExecStart=/usr/bin/etcd $ALL\n");
        assertThat(sh(check + "echo fits")).isEqualTo("I cannot edit the ExecStart of etcd.service.\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/usr/bin/etcd --discovery-token=t1 --discovery-endpoints=http://d.example:2379" + ETCD,
                DOCKER + IMAGE + ETCD + " --discovery-token t1 --discovery-endpoints=http://d.example:2379",
                DOCKER + IMAGE + ETCD + " --discovery-insecure-transport $TUNING",
                DOCKER + IMAGE + " \"--name\" node2 --data-dir=/var/lib/etcd --listen-peer-urls=http://0.0.0.0:2380"
                        + " --listen-client-urls=http://0.0.0.0:2379 --initial-advertise-peer-urls=${PEER}",
                DOCKER + IMAGE + " -name node2 -initial-cluster-state new --data-dir=/var/lib/etcd"
                        + " --listen-peer-urls=http://0.0.0.0:2380 --listen-client-urls=http://0.0.0.0:2379"
                        + " --initial-advertise-peer-urls=${PEER}",
                "/bin/sh -c 'exec /usr/bin/etcd --name=node2 --data-dir=/var/lib/etcd"
                        + " --listen-peer-urls=http://0.0.0.0:2380 --listen-client-urls=http://0.0.0.0:2379"
                        + " --initial-advertise-peer-urls=http://10.0.1.2:2380 --initial-cluster-state=new'",
            })
    void the_script_that_people_get_writes_the_planned_command(String execStart)
            throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, execStart);
        var plan = new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan();
        var script = new SeenHostShell(plan, scene.state(), NO_LOGIN)
                .writeScript(new Digest("7f3a91c2".repeat(8)))
                .orElseThrow();

        assertThat(runScriptOfDropIn(SecretMask.apply(script))).isEqualTo(plannedCommand(plan));
    }

    /// etcd exits with `invalid value "" for flag -discovery-fallback`.
    @Test
    void a_flag_inside_a_variable_is_not_overridden_by_a_value_that_etcd_refuses()
            throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, DOCKER + IMAGE + ETCD + " $DISCOVERY");

        assertThat(plannedCommand(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan()))
                .doesNotContain("--discovery-fallback=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/usr/bin/docker $RUN " + IMAGE + ETCD, "/usr/bin/docker $RUN_WITH_IMAGE etcd" + ETCD})
    void a_container_is_replaced_whichever_words_its_variables_hold(String execStart)
            throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, execStart);

        assertThat(dropInOf(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan()))
                .contains("existing");
    }

    @ParameterizedTest
    @CsvSource({
        "$OPTIONS_AND_IMAGE etcd, the image as a word of its own",
        IMAGE + " $ENDPOINTS, that flag into ExecStart"
    })
    void a_variable_that_no_later_word_can_override_is_refused(String words, String remedy)
            throws IOException, InterruptedException {
        var scene = withUnit(scenes().dead(3, 2), 2, DOCKER + words + ETCD);

        assertThat(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene)
                        .refusal()
                        .text())
                .contains(remedy)
                .doesNotContain("hunter");
    }

    private static SceneFactory scenes() {
        return new SceneFactory(Flavor.ETCD, "http", "3.5.16");
    }

    private Scene withUnit(Scene scene, int number, String execStart) throws IOException, InterruptedException {
        var file = Files.writeString(
                folder.resolve("etcd.service"),
                "[Service]\nExecStart=/bin/false\nExecStart=\nExecStart = " + execStart + "\nExecStartPost=/bin/true");
        var words = splitWords(execStart.replaceAll("\\\\\r?\n(#.*\n)?", " "));
        return scene.host(number, host -> {
            host.fragmentPath = file.toString();
            host.arguments = words;
            host.environment.clear();
            host.environment.putAll(Map.of(
                    "MINE", "hunter1",
                    "NAME", "node" + number,
                    "PEER", "http://10.0.1." + number + ":2380",
                    "OPTIONS", "-e MORE=hunter1 --init",
                    "IMAGE", "quay.io/coreos/etcd:v3.5.16",
                    "BOOTSTRAP", "--initial-cluster-state=new --discovery=https://disco.example/hunter1"));
            var start = "run --rm --net=host -v /var/lib/etcd:/var/lib/etcd";
            host.environment.putAll(Map.of(
                    "ENDPOINTS", "--discovery-token=hunter1 --discovery-endpoints=http://d.example:2379",
                    "TUNING", "--heartbeat-interval=250",
                    "DISCOVERY", "--discovery=https://disco.example/hunter1 --discovery-fallback=exit",
                    "RUN", start,
                    "RUN_WITH_IMAGE", start + " quay.io/coreos/etcd:v3.5.16",
                    "OPTIONS_AND_IMAGE", "-e ETCD_INITIAL_CLUSTER_STATE=new quay.io/coreos/etcd:v3.5.16"));
            host.container = ContainerRun.of(ExecStartArguments.expandVariables(words, host.environment))
                    .map(run -> new Container(
                            "docker",
                            run.image(),
                            run.command(),
                            run.variables(Map.of()),
                            run.mounts(),
                            List.of(),
                            "",
                            List.of()));
        });
    }

    private static String listCommands(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> Commands.of(plan, step, Scene.client(1)).stream())
                .collect(Collectors.joining("\n"));
    }

    private static String dropInOf(Plan plan) {
        return plan.actions(Action.WriteDropIn.class).findFirst().orElseThrow().content();
    }

    private static List<String> plannedCommand(Plan plan) {
        return plan.steps().stream()
                .map(Step::after)
                .flatMap(check -> check instanceof HostCheck.Computed settings
                        ? Optional.of(settings.arguments()).stream()
                        : Optional.<List<String>>empty().stream())
                .findFirst()
                .orElseThrow();
    }

    /// Returns the words of the command in the drop-in that the script writes.
    private List<String> runScriptOfDropIn(String script) throws IOException, InterruptedException {
        var commands = findHereDocument(script, "install -D -m 0644 /dev/null");
        var written = sh(commands.replace("/run/systemd/system", folder.toString()) + "cat " + folder + "/*.d/*.conf");
        assertThat(written).contains("[Service]\nExecStart=\n");
        return splitWords(written.substring(written.lastIndexOf("ExecStart=") + "ExecStart=".length()));
    }

    private static String findHereDocument(String script, String beginning) {
        var found =
                Pattern.compile("(?s)<<'END'\n(" + beginning + ".*?\n)END\n").matcher(script);
        assertThat(found.find()).as(beginning).isTrue();
        return found.group(1);
    }

    /// A shell reads these quotes as systemd does.
    private static List<String> splitWords(String command) throws IOException, InterruptedException {
        return sh("printf '%s\\n' " + command.replace("$", "\\$")).lines().toList();
    }

    private static String sh(String script) throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", "-ec", script)
                .redirectErrorStream(true)
                .start();
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
