package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Somebody does exactly what the bot prints, on hosts with a flaw and on hosts that the bot may not enter.
@Tag("lab")
@Tag("patient")
final class AdviceLabTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Pattern ADVICE = Pattern.compile(
            "(?:On 10\\.0\\.1\\.(\\d): |On (every) host: |, then )`([^`]+)`|(?:Ask me|Then ask) `([^`]+)`|Wait until");

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void the_printed_commands_replace_a_member_of_kubeadm_and_recover_its_cluster()
            throws InterruptedException, IOException {
        boot("--flavor", "kubeadm", "--tls", "--suite", "trixie", "--etcd", "3.6.17");
        var config = Lab.STATE.resolve("quorate.yaml");
        Files.writeString(config, Files.readString(config).replace("    ssh:", "    # ssh:"));
        try (var bot = LabBot.ofTheLab()) {
            losesDisk(2);
            awaits(bot, "2 healthy");
            follows(bot, "replace member 10.0.1.2");
            isWhole(bot);
            losesDisk(2);
            losesDisk(3);
            follows(bot, "recover cluster from 10.0.1.1");
            isWhole(bot);
        }
    }

    @Test
    void the_first_node_of_kubeadm_which_lists_only_itself_joins_again() throws InterruptedException {
        boot("--flavor", "kubeadm", "--tls", "--suite", "trixie", "--etcd", "3.6.17");
        try (var bot = LabBot.ofTheLab()) {
            losesDisk(1);
            Lab.on(
                    1,
                    "sudo sed -i '/--initial-cluster=/s/,.*//' /etc/kubernetes/manifests/etcd.yaml && sudo systemctl"
                        + " start kubelet && until sudo test -d /var/lib/etcd/member/wal; do sleep 1; done; sleep 3");
            follows(bot, "replace member 10.0.1.1");
            isWhole(bot);
        }
    }

    @Test
    void a_member_that_was_removed_by_hand_joins_again_with_a_slash_after_its_data_directory()
            throws InterruptedException {
        boot();
        dropIn("Environment=ETCD_DATA_DIR=/var/lib/etcd2/");
        Lab.on(1, "until etcdctl member remove $(etcdctl member list | grep 10.0.1.2 | cut -d, -f1); do sleep 1; done");
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "2 healthy");
            follows(bot, "replace member 10.0.1.2");
            isWhole(bot);
        }
    }

    @Test
    void a_start_that_systemd_cuts_short_is_named() throws InterruptedException {
        boot();
        dropIn("TimeoutStartSec=3\nExecStartPre=/bin/sleep 6");
        Lab.on(2, "! sudo systemctl restart etcd2");
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "2 healthy");
            assertThat(outcome(bot, "replace member 10.0.1.2").only("refusal").toString())
                    .contains("TimeoutStartSec");
        }
    }

    @Test
    void a_certificate_without_the_address_is_named_before_anything_is_removed()
            throws InterruptedException, IOException {
        boot("--tls");
        losesDisk(2);
        for (var file : List.of("etc/ssl/etcd/etcd.pem", "etc/ssl/etcd/etcd.key")) {
            Files.write(Lab.file(2, file), Files.readAllBytes(Lab.file(3, file)));
        }
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "2 healthy");
            assertThat(outcome(bot, "replace member 10.0.1.2").only("refusal").toString())
                    .contains("/etc/ssl/etcd/etcd.pem", "10.0.1.2");
        }
    }

    private static void follows(LabBot bot, String ask) throws InterruptedException {
        var ended = outcome(bot, ask);
        if (ended.code() == 0) {
            return;
        }
        var refusal = ended.only("refusal").path("text").asText();
        assertThat(refusal).containsPattern(ADVICE);
        var hosts = "";
        for (var line : ADVICE.matcher(refusal).results().toList()) {
            hosts = line.group(2) != null ? "123" : Objects.requireNonNullElse(line.group(1), hosts);
            if (line.group(3) != null) {
                types(hosts, line.group(3));
            } else if (line.group(4) == null) {
                awaits(bot, "1 healthy");
            } else if (line.group(4).startsWith("promote")) {
                Await.holds(
                        "the promotion", SOON, () -> outcome(bot, line.group(4)).code() == 0);
            } else {
                awaits(bot, " healthy, quorum");
                follows(bot, line.group(4).replaceFirst("NAME( .*(.))", "node$2$1"));
            }
        }
    }

    /// The outcome is judged by the data at the end: a host without data cannot copy any.
    private static void types(String hosts, String command) throws InterruptedException {
        for (var host : hosts.split("", 0)) {
            System.out.println(
                    Lab.on(Integer.parseInt(host), "sleep 3; sudo bash <<'END' || true\n" + command + "\nEND"));
        }
    }

    private static Ended outcome(LabBot bot, String ask) throws InterruptedException {
        var asked = bot.says("alice", ask + " because it is a drill", "--no-wait");
        System.out.println(asked.text());
        return asked.code() != 0
                ? asked
                : bot.says("bob", "approve " + asked.only("plan").path("plan").asText());
    }

    private static void boot(String... choices) throws InterruptedException {
        Lab.boot(3, List.of(choices));
        Lab.put("story", "written before");
    }

    private static void dropIn(String lines) throws InterruptedException {
        Lab.on(
                2,
                "echo '[Service]\n" + lines
                        + "' | sudo tee /etc/systemd/system/etcd2.service.d/50-flaw.conf && sudo systemctl"
                        + " daemon-reload");
    }

    private static void losesDisk(int host) throws InterruptedException {
        ProceduresLabTest.losesDisk(host);
    }

    private static void awaits(LabBot bot, String words) throws InterruptedException {
        Await.holds(words, SOON, () -> bot.says("alice", "health").text().contains(words));
    }

    private static void isWhole(LabBot bot) throws InterruptedException {
        awaits(bot, "3 voters, 3 healthy");
        assertThat(bot.says("alice", "health").text()).contains("hold the same data");
        assertThat(Lab.get("story")).endsWith("written before");
    }
}
