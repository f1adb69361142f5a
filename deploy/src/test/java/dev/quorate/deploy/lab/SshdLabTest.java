package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.hosts.HostView.Unreached;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.host.SshHosts;
import dev.quorate.host.ssh.SshConnectionFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the newest OpenSSH and systemd do to a bot: Debian 13's, on one host.
@Tag("lab")
@Tag("hosts")
final class SshdLabTest {
    private static final Address HOST = new Address("10.0.1.1");
    private static final String UNIT = "etcd2.service";

    @TempDir
    private Path folder;

    @BeforeAll
    static void bootWithKeysOfAllTypes() throws InterruptedException {
        Lab.boot(1, List.of("--suite", "trixie"));
        Lab.on(1, "sudo ssh-keygen -A && sudo systemctl restart ssh");
    }

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void one_pinned_key_of_a_host_is_enough_whichever_it_is() throws IOException {
        for (var type : List.of("rsa", "ecdsa", "ed25519")) {
            assertThat(look(rightKey(), HOST + " " + key(type))).as(type).isInstanceOf(HostView.Reached.class);
        }
    }

    @Test
    void a_revoked_key_is_refused_though_another_line_pins_it() throws IOException {
        var view = look(rightKey(), HOST + " " + key("rsa") + "\n@revoked * " + key("rsa"));
        assertThat(view)
                .isInstanceOfSatisfying(
                        Unreached.class,
                        unreached -> assertThat(unreached.why()).startsWith("its host key is revoked"));
    }

    @Test
    void a_certified_key_passes_unless_its_authority_is_revoked() throws IOException, InterruptedException {
        var authority = folder.resolve("authority");
        var cert = "etc/ssh/ssh_host_ed25519_key-cert.pub";
        keygen("-q", "-t", "ed25519", "-N", "", "-f", authority.toString());
        var hostKey = Files.copy(Lab.file(1, "etc/ssh/ssh_host_ed25519_key.pub"), folder.resolve("host.pub"));
        keygen("-q", "-s", authority.toString(), "-h", "-I", "node1", "-n", HOST.value(), hostKey.toString());
        Files.copy(folder.resolve("host-cert.pub"), Lab.file(1, cert));
        Lab.on(
                1,
                "echo HostCertificate /" + cert + " | sudo tee /etc/ssh/sshd_config.d/certificate.conf"
                        + " && sudo systemctl restart ssh");
        var signer = key(folder.resolve("authority.pub"));
        assertThat(look(rightKey(), "@cert-authority * " + signer)).isInstanceOf(HostView.Reached.class);
        assertThat(obstacle(look(rightKey(), "@cert-authority * " + signer + "\n@revoked * " + signer)))
                .isEqualTo(Obstacle.HOST_KEY);
        assertThat(look(rightKey(), HOST + " " + key("ed25519"))).isInstanceOf(HostView.Reached.class);
    }

    @Test
    void an_rsa_host_certificate_passes_unless_its_authority_name_or_time_is_wrong()
            throws IOException, InterruptedException {
        var authority = folder.resolve("authority");
        var stranger = folder.resolve("stranger");
        keygen("-q", "-t", "rsa", "-N", "", "-f", authority.toString());
        keygen("-q", "-t", "ed25519", "-N", "", "-f", stranger.toString());
        var known = "@cert-authority * " + key(folder.resolve("authority.pub"));
        try {
            certifyRsaKey(authority, HOST.value(), "always:forever");
            assertThat(look(rightKey(), known)).isInstanceOf(HostView.Reached.class);
            certifyRsaKey(stranger, HOST.value(), "always:forever");
            assertThat(((Unreached) look(rightKey(), known)).why()).contains("an unknown authority");
            certifyRsaKey(authority, "10.0.1.9", "always:forever");
            assertThat(((Unreached) look(rightKey(), known)).why()).contains("does not list " + HOST);
            certifyRsaKey(authority, HOST.value(), "-2d:-1d");
            assertThat(((Unreached) look(rightKey(), known)).why()).contains("expired at");
        } finally {
            Lab.on(1, "sudo rm -f /etc/ssh/sshd_config.d/certificate.conf && sudo systemctl restart ssh");
        }
    }

    /// Makes it the host's only certificate. Resets the unit's count of starts, which systemd limits.
    private void certifyRsaKey(Path authority, String name, String validity) throws IOException, InterruptedException {
        var cert = "etc/ssh/ssh_host_rsa_key-cert.pub";
        var hostKey = Files.writeString(folder.resolve("host.pub"), key("rsa"));
        keygen("-q", "-s", authority.toString(), "-h", "-I", "node1", "-n", name, "-V", validity, hostKey.toString());
        Files.writeString(Lab.file(1, cert), Files.readString(folder.resolve("host-cert.pub")));
        Lab.on(
                1,
                "echo HostCertificate /" + cert + " | sudo tee /etc/ssh/sshd_config.d/certificate.conf"
                        + " && sudo systemctl reset-failed ssh && sudo systemctl restart ssh");
    }

    /// One bot may retry as often as it likes. A bot that is restarted each time remembers nothing, like a person.
    @Test
    void refused_keys_lock_the_bot_out_only_where_nothing_holds_it_back() throws IOException, InterruptedException {
        var wrong = folder.resolve("wrong");
        keygen("-q", "-t", "ed25519", "-N", "", "-f", wrong.toString());
        var known = HOST + " " + key("ed25519");
        try (var hosts = hosts(wrong, known)) {
            for (var looks = 0; looks < 50; looks++) {
                assertThat(obstacle(hosts.observe(HOST, Optional.empty(), Await.DEADLINE)))
                        .isEqualTo(Obstacle.LOGIN);
            }
        }
        assertThat(look(rightKey(), known)).isInstanceOf(HostView.Reached.class);
        for (var bots = 0; bots < 8; bots++) {
            look(wrong, known);
        }
        assertThat(look(rightKey(), known))
                .isInstanceOfSatisfying(
                        Unreached.class,
                        unreached -> assertThat(unreached.why())
                                .isEqualTo("its sshd has temporarily blocked my address after failed logins"
                                        + " (PerSourcePenalties)"));
        try (var hosts = hosts(rightKey(), known)) {
            // The penalty lasts up to a minute.
            Await.untilAfter(
                    Duration.ofMinutes(1),
                    "a host that lets us in again",
                    () -> hosts.observe(HOST, Optional.empty(), Await.DEADLINE) instanceof HostView.Reached);
        }
    }

    /// As after a crash loop: systemd counts each start, and `systemctl start` is refused, too.
    @Test
    void a_start_limit_does_not_refuse_our_start() throws IOException, InterruptedException {
        Lab.on(
                1,
                "sudo mkdir -p /run/systemd/system/etcd2.service.d && printf '[Unit]\\nStartLimitIntervalSec=1h\\n"
                        + "StartLimitBurst=2\\n' | sudo tee /run/systemd/system/etcd2.service.d/50-limit.conf"
                        + " && sudo systemctl daemon-reload && for n in 1 2 3 4; do sudo systemctl stop etcd2;"
                        + " sudo systemctl start etcd2 || break; done; ! systemctl is-active etcd2");
        try (var hosts = hosts(rightKey(), HOST + " " + key("ed25519"))) {
            var peer = Url.parse("http://" + HOST + ":2380").orElseThrow();
            assertThat(hosts.execute(new Action.Start(HOST, UNIT, peer), Await.DEADLINE))
                    .isInstanceOf(CallOutcome.Done.class);
            Await.until(
                    "a running etcd",
                    () -> hosts.observe(HOST, Optional.empty(), Await.DEADLINE)
                            .unit()
                            .filter(HostView.UnitFacts::running)
                            .isPresent());
        }
    }

    @Test
    void the_tool_that_restores_says_its_own_version() throws IOException {
        var facts = look(rightKey(), HOST + " " + key("ed25519")).seen().orElseThrow();
        assertThat(facts.restorer()).contains("/usr/bin/etcdutl");
        assertThat(facts.restorerVersion()).contains(new Version(3, 5, 16));
    }

    private HostView look(Path userKey, String known) throws IOException {
        try (var hosts = hosts(userKey, known)) {
            return hosts.observe(HOST, Optional.empty(), Await.DEADLINE);
        }
    }

    private SshHosts hosts(Path userKey, String known) throws IOException {
        var file = Files.writeString(folder.resolve("known_hosts"), known + "\n");
        var clock = new WallClock();
        return new SshHosts(
                KeyLogin.settings("core", userKey, file, 22), clock, new Redactor(), new SshConnectionFactory(clock));
    }

    private static Obstacle obstacle(HostView view) {
        return ((Unreached) view).obstacle();
    }

    private static Path rightKey() {
        return Lab.STATE.resolve("id_ed25519");
    }

    private static void keygen(String... words) throws InterruptedException {
        var call = Stream.concat(Stream.of("ssh-keygen"), Stream.of(words)).toArray(String[]::new);
        assertThat(Program.run(Map.of(), Await.DEADLINE, call).code()).isZero();
    }

    private static String key(String type) throws IOException {
        return key(Lab.file(1, "etc/ssh/ssh_host_" + type + "_key.pub"));
    }

    /// Type and key, without the comment.
    private static String key(Path file) throws IOException {
        var words = Files.readString(file).split(" ", -1);
        return words[0] + " " + words[1];
    }
}
