package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody does exactly what the bot prints, on hosts with a flaw.
@Tag("lab")
@Tag("advice")
final class AdviceLabTest {
    private static final Pattern ADVICE = Pattern.compile(
            "(?m)On 10\\.0\\.1\\.(\\d)[:,]|(?:(?<=\\d:) |, then |\\. Then |^)(?:first )?`([^`]+)`|(?:Ask|Then ask)"
                    + " (?:(?:me:\\n)?`([^`]+)`|again)");

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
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
            awaits(bot, "2 of 2 members");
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
            awaits(bot, "2 of 3 members are up");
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
            awaits(bot, "2 of 3 members are up");
            assertThat(outcome(bot, "replace member 10.0.1.2").only("refusal").toString())
                    .contains("/etc/ssl/etcd/etcd.pem", "10.0.1.2");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ExecStart=/bin/sh -c \"exec /usr/bin/etcd --initial-cluster-state=new\"",
                "Environment=\"ETCD_OPTS=--snapshot-count 5000\"\nExecStart=/usr/bin/etcd $ETCD_OPTS",
                "ExecStart=/opt/run-etcd"
            })
    void a_member_is_replaced_however_its_unit_starts_etcd(String lines) throws InterruptedException {
        boot();
        wrapper("--snapshot-count=5000");
        dropIn("ExecStart=\n" + lines);
        losesDisk(2);
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "2 of 3 members are up");
            assertThat(follows(bot, "replace member 10.0.1.2")).isEmpty();
            isWhole(bot);
        }
    }

    @Test
    void bootstrap_flags_that_no_drop_in_can_take_away_are_named_before_anything_is_removed()
            throws InterruptedException {
        boot();
        wrapper("--initial-cluster-state=new");
        losesDisk(2);
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "2 of 3 members are up");
            for (var lines : List.of(
                    "ExecStart=/opt/run-etcd",
                    "Environment=ETCD_OPTS=--initial-cluster-state=new\nExecStart=/usr/bin/etcd $ETCD_OPTS")) {
                dropIn("ExecStart=\n" + lines);
                assertThat(outcome(bot, "replace member 10.0.1.2")
                                .only("refusal")
                                .path("text")
                                .asText())
                        .contains("Environment=\"ETCD_INITIAL_CLUSTER_STATE=");
            }
        }
    }

    private static void wrapper(String flag) throws InterruptedException {
        types(2, "printf '#!/bin/sh\\nexec /usr/bin/etcd " + flag + "\\n' >/opt/run-etcd; chmod 755 /opt/run-etcd");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "chown -R root: member; systemctl start --no-block etcd2 | belongs to root",
                "mkdir -m 700 /srv/disk; chown etcd: /srv/disk; mv member /srv/disk;"
                        + " echo /srv/disk $PWD none bind,noauto >>/etc/fstab; systemctl daemon-reload | is not mounted"
            })
    void a_member_whose_data_is_whole_comes_back_without_a_replacement(String flaw, String words)
            throws InterruptedException {
        boot();
        var members = Etcd.members(1);
        types(2, "set -e; systemctl stop etcd2; cd /var/lib/etcd2; " + flaw);
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "2 of 3 members are up");
            assertThat(follows(bot, "replace member 10.0.1.2")).contains(words);
            isWhole(bot);
            assertThat(Etcd.members(1)).isEqualTo(members);
        }
    }

    @Test
    void a_full_database_is_freed_and_then_the_member_is_replaced() throws InterruptedException {
        boot();
        types(
                3,
                "printf '[Service]\\n"
                    + "Environment=ETCD_QUOTA_BACKEND_BYTES=200000\\n"
                    + "' >/etc/systemd/system/etcd2.service.d/50-quota.conf; systemctl daemon-reload; systemctl"
                    + " restart etcd2; while etcdctl put filler $(head -c 10000 /dev/zero | tr '\\0' x); do :; done");
        losesDisk(2);
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "NOSPACE");
            assertThat(outcome(bot, "replace member 10.0.1.2").only("refusal").toString())
                    .contains("`free space`");
            assertThat(follows(bot, "free space")).isEmpty();
            assertThat(follows(bot, "replace member 10.0.1.2")).isEmpty();
            isWhole(bot);
        }
    }

    @Test
    void a_forgotten_learner_is_promoted_and_then_the_member_is_replaced() throws InterruptedException {
        Lab.boot(4, List.of("--spare", "1"));
        var settings = types(
                        1,
                        "until etcdctl member add node4 --learner --peer-urls=http://10.0.1.4:2380; do sleep 1; done")
                .lines()
                .filter(line -> line.startsWith("ETCD_"))
                .collect(Collectors.joining("\nEnvironment=", "[Service]\nEnvironment=", ""));
        types(
                4,
                "echo '" + settings + "' >/etc/systemd/system/etcd2.service.d/50-join.conf; systemctl daemon-reload;"
                        + " systemctl start etcd2");
        losesDisk(2);
        try (var bot = LabBot.ofTheLab()) {
            awaits(bot, "2 of 3 members are up");
            assertThat(follows(bot, "replace member 10.0.1.2")).contains("it has caught up, but was never promoted");
            awaits(bot, "4 of 4 members");
        }
    }

    /// Returns all that was refused on the way.
    private static String follows(LabBot bot, String ask) throws InterruptedException {
        var ended = outcome(bot, ask);
        if (ended.code() == 0) {
            return "";
        }
        var refusal = ended.only("refusal").path("text").asText().replaceAll("(?m)^  (.+)$", "`$1`");
        assertThat(refusal).containsPattern(ADVICE);
        var refused = new StringBuilder(refusal);
        var host = "1";
        for (var line : ADVICE.matcher(refusal).results().toList()) {
            if (line.group(1) != null) {
                host = line.group(1);
            } else if (line.group(2) != null) {
                types(Integer.parseInt(host), line.group(2));
            } else {
                Await.until(
                        "a quorum",
                        () -> !bot.says("alice", "health").text().matches("(?s).*(without quorum|is unreachable).*"));
                refused.append(follows(bot, Objects.requireNonNullElse(line.group(3), ask)));
            }
        }
        return refused.toString();
    }

    static String types(int host, String command) throws InterruptedException {
        return Lab.on(host, "sudo bash <<'END'\n" + command + "\nEND").text();
    }

    static Ended outcome(LabBot bot, String ask) throws InterruptedException {
        var asked = bot.says("alice", ask + " because it is a drill", "--no-wait");
        System.out.println(asked.text());
        return asked.code() != 0
                ? asked
                : bot.says("bob", "approve " + asked.only("plan").path("plan").asText());
    }

    static void boot(String... choices) throws InterruptedException {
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

    static void awaits(LabBot bot, String words) {
        Await.until(words, () -> bot.says("alice", "health").text().contains(words));
    }

    static void isWhole(LabBot bot) throws InterruptedException {
        awaits(bot, "3 of 3 members");
        assertThat(bot.says("alice", "health").text()).contains("hold the same data");
        assertThat(Lab.get("story")).endsWith("written before");
    }
}
