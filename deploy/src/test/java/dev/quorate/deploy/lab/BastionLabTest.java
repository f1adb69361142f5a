package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three members with TLS behind a bastion on host 4. The bot's packets to their SSH and client ports are dropped.
@Tag("lab")
final class BastionLabTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @BeforeAll
    static void boot() throws InterruptedException {
        Lab.boot(4, List.of("--static", "--spare", "1", "--bastion", "4", "--flavor", "kubespray", "--tls"));
        for (var port : List.of(22, 2379)) {
            assertThatThrownBy(() -> {
                        try (var socket = new Socket()) {
                            socket.connect(new InetSocketAddress("10.0.1.1", port), 300);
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
            Await.holds(
                    "the diagnosis",
                    SOON,
                    () -> bot.says("alice", "health").text().contains("replace member"));
            var ended = bot.says("bob", "approve " + bot.asked());
            assertThat(ended.code()).as("%s", ended).isZero();
            awaitHealth(bot);
            assertThat(bot.log()).noneMatch(LabBot::isOfAStackTrace);
        }
        assertThat(Lab.get("story")).endsWith("written before");
    }

    private static void awaitHealth(LabBot bot) throws InterruptedException {
        Await.holds("a healthy cluster", SOON, () -> bot.says("alice", "health").code() == 0);
    }

    private static void blamesTheBastion(LabBot bot) throws InterruptedException {
        assertThat(bot.says("alice", "diagnose").text())
                .contains("It may be healthy", "jump host 10.0.1.4")
                .doesNotContain("recover cluster", "replace member", "host-unreachable");
        var recovery = bot.says("alice", "recover cluster from 10.0.1.1 lost 10.0.1.2,10.0.1.3 because I see nothing");
        assertThat(recovery.only("refusal").toString()).contains("jump host");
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
            assertThat(health.end(SOON).text().replaceAll("\\s+", " "))
                    .contains("2 of 3", "through 10.0.1.3: its sshd forbids forwarding to 127.0.0.1:2379")
                    .doesNotContain("replace member");
        } finally {
            Lab.on(3, "sudo rm /etc/ssh/sshd_config.d/closed.conf; sudo systemctl reload ssh");
        }
    }
}
