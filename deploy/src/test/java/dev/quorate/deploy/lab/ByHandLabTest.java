package dev.quorate.deploy.lab;

import static dev.quorate.deploy.lab.AdviceLabTest.awaits;
import static dev.quorate.deploy.lab.AdviceLabTest.isWhole;
import static dev.quorate.deploy.lab.AdviceLabTest.outcome;
import static dev.quorate.deploy.lab.AdviceLabTest.types;
import static dev.quorate.deploy.lab.ProceduresLabTest.losesDisk;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.StartLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody pastes the script that the bot prints for hosts that it cannot work on.
@Tag("lab")
@Tag("kubernetes")
final class ByHandLabTest {
    private static final String SSL = "/etc/ssl/etcd/";
    private static final String CERTIFICATES =
            "CACERT=" + SSL + "ca.pem CERT=" + SSL + "etcd.pem KEY=" + SSL + "etcd.key";

    /// As Rancher's installer does it: Docker itself restarts the container, and there is no unit.
    private static final String RUN_CONTAINER = """
        address=10.0.1.HOST
        docker run -d --name etcd --restart always --net host -v /var/lib/etcd:/data -v /etc/ssl/etcd:/ssl \
        localhost/etcd:v3.5.36 /usr/bin/etcd --name=nodeHOST --data-dir=/data --listen-client-urls=https://0.0.0.0:2379 \
        --listen-peer-urls=https://0.0.0.0:2380 --advertise-client-urls=https://$address:2379 \
        --initial-advertise-peer-urls=https://$address:2380 --initial-cluster-state=new \
        --initial-cluster=$(seq 3 | sed 's,.*,node&=https://10.0.1.&:2380,' | paste -sd,) \
        --{,peer-}{client-cert-auth,trusted-ca-file=/ssl/ca.pem,cert-file=/ssl/etcd.pem,key-file=/ssl/etcd.key}\
        """;

    @TempDir
    Path home;

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "patroni"})
    void without_a_login_the_scripts_replace_recover_stop_start_restore_and_remove(String flavor) throws Exception {
        AdviceLabTest.boot("--flavor", flavor, "--tls", "--static", "--suite", "trixie", "--etcd", "3.6.17");
        var config = Lab.STATE.resolve("quorate.yaml");
        Files.writeString(config, Files.readString(config).replace("    ssh:", "    # ssh:"));
        var isKubeadm = flavor.equals("kubeadm");
        var blanks = isKubeadm ? "" : CERTIFICATES;
        var unit = isKubeadm ? Container.KUBELET : "etcd.service";
        var settings = isKubeadm ? "cat " + Container.MANIFEST : "systemctl cat etcd; cat /etc/etcd/etcd.conf";
        try (var bot = LabBot.ofTheLab()) {
            var before = types(1, settings) + types(2, settings);
            replaceAndRecover(bot, blanks, ProceduresLabTest::losesDisk);
            assertThat(types(1, settings) + types(2, settings)).isEqualTo(before);

            paste(bot, "stop member 10.0.1.2", blanks);
            assertThat(types(2, "systemctl start " + unit + "; sleep 5; pgrep -x etcd || echo locked"))
                    .contains("locked");
            paste(bot, "start member 10.0.1.2", blanks);
            isWhole(bot);
            assertThat(hasLock(2, unit)).isFalse();

            outcome(bot, "save snapshot");
            for (var host = 1; host <= 3; host++) {
                losesDisk(host);
            }
            var unknown = " RUNS_AS=" + (isKubeadm ? "kubeadm" : "unit") + " PEER_SCHEME=https PEER_PORT=2380";
            paste(bot, "restore cluster from latest", blanks + unknown);
            isWhole(bot);
            paste(bot, "remove member 10.0.1.3", blanks);
            awaits(bot, "2 of 2 members");
            assertThat(hasLock(3, unit)).isTrue();
        }
    }

    @Test
    void a_container_that_docker_restarts_is_replaced_and_recovered() throws Exception {
        AdviceLabTest.boot("--flavor", "docker", "--tls", "--static", "--etcd", "3.5.36");
        for (var host = 1; host <= 3; host++) {
            types(
                    host,
                    "systemctl disable --now store; rm /etc/systemd/system/store.service; systemctl daemon-reload;"
                            + " docker ps -aq | xargs -r docker rm -f");
        }
        for (var host = 1; host <= 3; host++) {
            runContainer(host);
        }
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "3 of 3 members");
            replaceAndRecover(bot, CERTIFICATES, host -> {
                types(host, "docker rm -f etcd; rm -r /var/lib/etcd");
                runContainer(host);
            });
            for (var host = 1; host <= 3; host++) {
                assertThat(types(host, "docker ps -a --format '{{.Names}} {{.State}}'")
                                .strip())
                        .isEqualTo("etcd running");
            }
        }
    }

    private interface Accident {
        void hit(int host) throws InterruptedException;
    }

    private void replaceAndRecover(LabBot bot, String blanks, Accident wipe) throws IOException, InterruptedException {
        var data = readAllKeys();
        wipe.hit(2);
        awaits(bot, "2 of 3 members are up");
        paste(bot, "replace member 10.0.1.2", blanks);
        isWhole(bot);
        assertThat(readAllKeys()).isEqualTo(data);

        wipe.hit(2);
        wipe.hit(3);
        assertThat(paste(bot, "recover cluster from 10.0.1.1", blanks)).contains("Revisions: 10.0.1.3 has");
        isWhole(bot);
        assertThat(readAllKeys()).isEqualTo(data);
    }

    private static void runContainer(int host) throws InterruptedException {
        types(host, RUN_CONTAINER.replace("HOST", Integer.toString(host)));
    }

    private static String readAllKeys() throws InterruptedException {
        return Lab.run("etcdctl", "2", "get", "", "--from-key").text();
    }

    private static boolean hasLock(int host, String unit) throws InterruptedException {
        return types(host, "if test -e " + StartLock.path(unit) + "; then echo locked; fi")
                .contains("locked");
    }

    /// Pastes the blocks as the terminal's chat indents them, after correcting `blanks`. Nobody answers a question.
    private String paste(LabBot bot, String ask, String blanks) throws IOException, InterruptedException {
        var text = outcome(bot, ask).only("refusal").path("instead").asText();
        var script = Pattern.compile("(?s)\n  bash .*\nEND_OF_PLAN_\\w+").matcher(text);
        assertThat(script.find()).as(text).isTrue();
        var guesses = text.lines().filter(line -> line.startsWith("  export ")).collect(Collectors.joining("\n"));
        var ssh = Files.writeString(
                home.resolve("ssh"),
                "#!/bin/sh\nexec /usr/bin/ssh -q -l core -i " + Lab.STATE.resolve("id_ed25519")
                        + " -o UserKnownHostsFile=" + Lab.STATE.resolve("known_hosts") + " \"$@\"\n");
        Files.setPosixFilePermissions(ssh, PosixFilePermissions.fromString("rwx------"));
        var shown = home.resolve("shown");
        var shell = "export HOME=" + home + " PATH=" + home + ":$PATH\n" + guesses + "\nexport HOME " + blanks;
        var process = new ProcessBuilder("bash", "-c", shell + script.group())
                .redirectErrorStream(true)
                .redirectOutput(shown.toFile())
                .start();
        process.getOutputStream().close();
        assertThat(process.waitFor(Duration.ofMinutes(10))).isTrue();
        var output = Files.readString(shown);
        System.out.println(output);
        assertThat(output).contains("All steps are done");
        return output;
    }
}
