package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.host.SshHosts;
import dev.quorate.host.ssh.SshConnectionFactory;
import dev.quorate.host.ssh.SshSettings;
import dev.quorate.host.ssh.SshSettings.Keys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three members with TLS behind a bastion on host 4. The bot's packets to their SSH and client ports are dropped.
@Tag("lab")
@Tag("hosts")
final class BastionLabTest {
    private static final int UNANSWERED_MILLIS = 300;

    @TempDir
    private Path folder;

    @BeforeAll
    static void boot() throws InterruptedException {
        Lab.boot(4, List.of("--static", "--spare", "1", "--bastion", "4", "--flavor", "kubespray", "--tls"));
        for (var port : List.of(22, 2379)) {
            assertThatThrownBy(() -> {
                        try (var socket = new Socket()) {
                            socket.connect(new InetSocketAddress("10.0.1.1", port), UNANSWERED_MILLIS);
                        }
                    })
                    .as("the direct way to port %s", port)
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void a_member_is_replaced_through_the_bastion_and_a_dead_bastion_is_the_bots_own_trouble()
            throws InterruptedException {
        Lab.put("story", "written before");
        try (var bot = LabBot.ofTheLab()) {
            awaitHealth(bot);
            Lab.hurt(4, "freeze");
            blamesTheBastion(bot);
            Lab.hurt(4, "reboot");
            Lab.heal();
            awaitHealth(bot);

            Lab.hurt(2, "wipe");
            Await.until(
                    "the diagnosis", () -> bot.says("alice", "health").text().contains("replace member"));
            var ended = bot.says("bob", "approve " + bot.asked());
            assertThat(ended.code()).as("%s", ended).isZero();
            awaitHealth(bot);
            assertThat(bot.log()).noneMatch(LabBot::isOfAStackTrace);
        }
        assertThat(Lab.get("story")).endsWith("written before");
    }

    private static void awaitHealth(LabBot bot) {
        Await.until("a healthy cluster", () -> bot.says("alice", "health").code() == 0);
    }

    private static void blamesTheBastion(LabBot bot) throws InterruptedException {
        assertThat(bot.says("alice", "diagnose").text())
                .contains("It may be healthy", "jump host 10.0.1.4")
                .doesNotContain("recover cluster", "replace member", "host-unreachable");
        var recovery = bot.says("alice", "recover cluster from 10.0.1.1 lost 10.0.1.2,10.0.1.3 because I see nothing");
        assertThat(recovery.only("refusal").toString()).contains("jump host");
    }

    @Test
    void init_finds_the_way_in_the_ssh_config_and_its_command_lets_the_bot_in()
            throws IOException, InterruptedException {
        Files.writeString(Files.createDirectory(folder.resolve(".ssh")).resolve("config"), """
            Host gate
              HostName 10.0.1.4
            Host 10.0.1.*
              ProxyJump gate
            Host *
              User core
              IdentityFile %1$s/id_ed25519
              UserKnownHostsFile %1$s/known_hosts
            """.formatted(Lab.STATE));
        var script = """
            set -e -o pipefail
            quorate=$1/deploy/quorate lab=$2
            cd
            "$quorate" init 10.0.1.1 --config quorate.yaml --people alice,bob --cacert "$lab/ca.pem" --cert "$lab/bot.pem" \\
              --key "$lab/bot.key" --trust "$(ssh-keygen -lf "$lab/known_hosts" | cut -d' ' -f2 | paste -sd,)" | tee said
            mkdir bin
            printf '#!/bin/sh\\nexec %s -nF ~/.ssh/config "$@"' "$(command -v ssh)" >bin/ssh && chmod +x bin/ssh
            PATH=~/bin:$PATH sh grant-access.sh
            "$quorate" diagnose --endpoints 10.0.1.1 --cacert "$lab/ca.pem" --cert "$lab/bot.pem" --key "$lab/bot.key"
            """;
        try (var person = Program.start(
                Map.of("HOME", folder.toString()),
                List.of("bash", "-c", script, "bash", Lab.checkout().toString(), Lab.STATE.toString()))) {
            var ended = person.end();
            assertThat(ended.code()).as("%s", ended).isZero();
        }
        try (var check = LabBot.quorate(
                "check", "--config", folder.resolve("quorate.yaml").toString())) {
            assertThat(check.end().text()).contains("`replace member` would work for 10.0.1.1, 10.0.1.2, 10.0.1.3");
        }
        assertThat(Lab.file(1, "home/quorate-bot/.ssh/authorized_keys"))
                .content()
                .contains("restrict,from=\"10.0.1.4\" ");
        assertThat(Lab.file(4, "home/quorate-jump/.ssh/authorized_keys"))
                .content()
                .contains("restrict,from=\"10.0.1.254\",command=\"false\"");
    }

    @Test
    void a_key_logs_in_with_its_passphrase_or_from_an_agent() throws IOException, InterruptedException {
        for (var type : List.of("ed25519", "rsa")) {
            var key = folder.resolve(type);
            var passphrase = folder.resolve("passphrase");
            shell("ssh-keygen -qt " + type + " -N 'open up ' -f " + type + "; echo 'open up ' >passphrase");
            authorize(Files.readString(folder.resolve(type + ".pub")));
            assertThat(refusal(new Keys(Optional.of(key), Optional.of(passphrase), Optional.empty())))
                    .isEmpty();
            assertThat(refusal(KeyLogin.keyFile(key))).contains("cannot be used");
        }
        var socket = folder.resolve("agent");
        var ofAgent = new Keys(Optional.empty(), Optional.empty(), Optional.of(socket));
        assertThat(refusal(ofAgent)).contains("does not answer");
        try (var _ = Program.start(Map.of(), List.of("ssh-agent", "-D", "-a", socket.toString()))) {
            Await.until("the agent's socket", () -> Files.exists(socket));
            for (var type : List.of("ed25519", "rsa")) {
                shell("ssh-keygen -qp -P 'open up ' -N '' -f " + type + "; ssh-add -D; ssh-add " + type);
                assertThat(refusal(ofAgent)).as(type).isEmpty();
            }
        }
    }

    @Test
    void a_certificate_logs_in_says_when_it_has_expired_and_falls_back_to_its_key()
            throws IOException, InterruptedException {
        shell("for name in trusted foreign; do ssh-keygen -qt ed25519 -N '' -f $name; done");
        authorize("cert-authority " + Files.readString(folder.resolve("trusted.pub")));
        for (var type : List.of("ed25519", "rsa")) {
            var keys = KeyLogin.keyFile(folder.resolve(type));
            var sign = "ssh-keygen -q -I bot -n core -s %s " + type + ".pub";
            shell("ssh-keygen -qt " + type + " -N '' -f " + type + "; " + sign.formatted("trusted"));
            assertThat(refusal(keys)).as(type).isEmpty();
            shell(sign.formatted("trusted -V -2h:-1h"));
            assertThat(refusal(keys)).contains("-cert.pub expired at");
            authorize(Files.readString(folder.resolve(type + ".pub")));
            assertThat(refusal(keys)).as(type).isEmpty();
            shell(sign.formatted("foreign"));
            assertThat(refusal(keys)).as(type).isEmpty();
        }
    }

    private void shell(String line) throws InterruptedException {
        var ended = Program.run(
                Map.of("SSH_AUTH_SOCK", folder.resolve("agent").toString()),
                Await.DEADLINE,
                "sh",
                "-ec",
                "umask 077; cd \"$0\"; " + line,
                folder.toString());
        assertThat(ended.code()).as("%s", ended).isZero();
    }

    private static void authorize(String line) throws IOException {
        Files.writeString(Lab.file(4, "home/core/.ssh/authorized_keys"), "\n" + line, StandardOpenOption.APPEND);
    }

    /// Logs in on the bastion. Empty if that works.
    private static String refusal(Keys keys) {
        var bastion = new Address("10.0.1.4");
        var login =
                new SshSettings.Login(bastion, 22, "core", keys, Lab.STATE.resolve("known_hosts"), Optional.empty());
        var clock = new WallClock();
        try (var hosts = new SshHosts(
                new SshSettings(_ -> login, Map.of()), clock, new Redactor(), new SshConnectionFactory(clock))) {
            return hosts.observe(bastion, Optional.empty(), Await.DEADLINE) instanceof HostView.Unreached unreached
                    ? unreached.why()
                    : "";
        }
    }

    @Test
    void two_jump_hosts_lead_to_etcd_on_loopback_unless_sshd_forbids_forwarding() throws InterruptedException {
        var config = LabBot.configure(
                folder,
                Map.of(
                        "http://",
                        "https://",
                        "ssh: {",
                        "tls: {ca: %1$s/ca.pem, cert: %1$s/bot.pem, key: %1$s/bot.key}\n    ".formatted(Lab.STATE)
                                + "ssh: {jump: [10.0.1.4, 10.0.1.1], tunnel: loopback, "));
        Lab.on(
                3,
                "echo AllowTcpForwarding no | sudo tee /etc/ssh/sshd_config.d/closed.conf; sudo systemctl reload ssh");
        try (var health = LabBot.quorate("health", "--config", config.toString())) {
            assertThat(health.end().text().replaceAll("\\s+", " "))
                    .contains("2 of 3")
                    .containsPattern("10.0.1.3\\)?: its sshd forbids forwarding to 127.0.0.1:2379")
                    .doesNotContain("replace member");
        } finally {
            Lab.on(3, "sudo rm /etc/ssh/sshd_config.d/closed.conf; sudo systemctl reload ssh");
        }
    }
}
