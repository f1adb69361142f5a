package dev.quorate.deploy.lab;

import static dev.quorate.deploy.lab.AdviceLabTest.awaits;
import static dev.quorate.deploy.lab.AdviceLabTest.isWhole;
import static dev.quorate.deploy.lab.AdviceLabTest.outcome;
import static dev.quorate.deploy.lab.ProceduresLabTest.losesDisk;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody types what the bot prints for hosts that it has no login on. Every command has to succeed.
@Tag("lab")
@Tag("kubernetes")
final class ByHandLabTest {
    private static final String SETTINGS = "/etc/etcd/etcd.conf";

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "patroni"})
    void the_printed_commands_replace_recover_restore_stop_restart_and_remove(String flavor)
            throws InterruptedException, IOException {
        AdviceLabTest.boot("--flavor", flavor, "--tls", "--static", "--suite", "trixie", "--etcd", "3.6.17");
        var config = Lab.STATE.resolve("quorate.yaml");
        Files.writeString(config, Files.readString(config).replace("    ssh:", "    # ssh:"));
        try (var bot = LabBot.ofTheLab()) {
            var person = new Person(bot, flavor.equals("kubeadm"));
            losesDisk(2);
            awaits(bot, "2 of 3 members are up");
            person.follows("replace member 10.0.1.2");
            isWhole(bot);

            var settings = "sort " + (person.kubeadm() ? "/etc/kubernetes/manifests/etcd.yaml" : SETTINGS);
            var before = AdviceLabTest.types(1, settings);
            losesDisk(2);
            losesDisk(3);
            assertThat(person.follows("recover cluster from 10.0.1.1")).contains("REVISION", "no data");
            isWhole(bot);
            assertThat(AdviceLabTest.types(1, settings)).isEqualTo(before);

            var follower = Gateway.of(new Kind(flavor, "trixie", true)).leads(3) ? "10.0.1.2" : "10.0.1.3";
            var number = Integer.parseInt(follower.substring("10.0.1.".length()));
            var unit = person.kubeadm() ? Container.KUBELET : "etcd.service";
            person.follows("stop member " + follower);
            assertThat(AdviceLabTest.types(
                            number, "systemctl start " + unit + "; sleep 5; pgrep -x etcd || echo locked"))
                    .contains("locked");
            awaits(bot, "2 of 3 members are up");
            person.follows("restart member " + follower);
            isWhole(bot);
            assertThat(hasLock(number, unit)).isFalse();

            // The bot sees a write that no snapshot has, so the last printed step has a loss to accept.
            Lab.put("late", "written after the snapshot");
            isWhole(bot);
            for (var host = 1; host <= 3; host++) {
                losesDisk(host);
            }
            person.follows("restore cluster from latest");
            isWhole(bot);
            person.follows("remove member 10.0.1.3");
            awaits(bot, "2 of 2 members");
            assertThat(hasLock(3, unit)).isTrue();
        }
    }

    private static boolean hasLock(int host, String unit) throws InterruptedException {
        return AdviceLabTest.types(host, "if test -e " + StartLock.path(unit) + "; then echo locked; fi")
                .contains("locked");
    }

    private record Person(LabBot bot, boolean kubeadm) {
        /// Returns what the hosts printed.
        String follows(String ask) throws InterruptedException, IOException {
            var ended = outcome(bot, ask);
            if (ended.code() == 0) {
                return "";
            }
            var text = ended.only("refusal").path("instead").asText();
            // Only a restore is asked for while no member answers.
            assertThat(ask.startsWith("restore") || !text.contains("\n1a. "))
                    .as(text)
                    .isTrue();
            var steps = all("(?m)^\\d+" + (kubeadm ? "b" : "a") + "?\\. (.*(?:\\n(?!\\d+[ab]?\\. ).*)*)", text);
            assertThat(steps).as("%s", ended).isNotEmpty();
            var definitions = blocks(steps.getFirst())
                    .getFirst()
                    .replace("=http-or-https", "=https")
                    .replace("PEER_PORT=NUMBER", "PEER_PORT=2380")
                    .replace("CACERT=FILE", "CACERT=/etc/ssl/etcd/ca.pem")
                    .replace("CERT=FILE", "CERT=/etc/ssl/etcd/etcd.pem")
                    .replace("KEY=FILE", "KEY=/etc/ssl/etcd/etcd.key");
            var printed = new StringBuilder();
            for (var step : steps.subList(1, steps.size())) {
                printed.append(does(step, definitions));
            }
            return printed.toString();
        }

        private String does(String step, String definitions) throws InterruptedException, IOException {
            var printed = new StringBuilder();
            for (var hosts : all("^(?:On|Once .* on) ((?:10[\\d.]+(?:, )?)+)", step)) {
                for (var host : all("\\.1\\.(\\d)", hosts)) {
                    printed.append(AdviceLabTest.types(Integer.parseInt(host), definitions + "\n" + command(step)));
                }
            }
            for (var file : all("^Copy (\\S+)", step)) {
                for (var host = 1; host <= 3; host++) {
                    Files.copy(Path.of(file), Lab.file(host, "var/lib/etcd/snapshot.db"));
                }
            }
            if (step.contains("cluster-id")) {
                awaits(bot, "3 of 3 members");
                var id = all(
                                "cluster (\\p{XDigit}+)",
                                bot.says("alice", "members").text())
                        .getFirst();
                var config = Path.of(bot.config());
                Files.writeString(
                        config,
                        Files.readString(config).replace("    # ssh:", "    cluster-id: \"" + id + "\"\n    # ssh:"));
                bot.restart();
            }
            if (step.startsWith("Wait until")) {
                awaits(bot, "1 of 1 member");
            }
            for (var ask : all("^Ask me `(?!health)([^`]+)`", step)) {
                Await.until(
                        "a quorum",
                        () -> !bot.says("alice", "health").text().matches("(?s).*(without quorum|is unreachable).*"));
                if (ask.startsWith("promote")) {
                    Await.until("the promotion", () -> outcome(bot, ask).code() == 0);
                } else {
                    follows(ask);
                }
            }
            return printed.toString();
        }

        /// A block that edits settings is pasted twice, as by somebody who is not sure that it has worked.
        private static String command(String step) {
            var blocks = blocks(step);
            var first = blocks.getFirst();
            if (step.contains("run it again")) {
                return "for try in $(seq 20); do " + first + " && exit; sleep 1; done; false";
            }
            if (step.contains("remove both settings again")) {
                return "sed -i '/^ETCD_FORCE_NEW_CLUSTER=\\|^ETCD_SNAPSHOT_COUNT=/d' " + SETTINGS + " && " + first;
            }
            if (first.startsWith("ETCD_")) {
                return "printf '%s\\n' " + first.replace('\n', ' ') + " >>" + SETTINGS + " && " + blocks.get(1);
            }
            return first.contains("#once|") ? first + " && " + first : first;
        }

        private static List<String> blocks(String step) {
            return all("((?:\\n  .*)+)", step).stream()
                    .map(block -> block.replace("\n  ", "\n").strip())
                    .toList();
        }

        private static List<String> all(String pattern, String text) {
            return Pattern.compile(pattern)
                    .matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .toList();
        }
    }
}
