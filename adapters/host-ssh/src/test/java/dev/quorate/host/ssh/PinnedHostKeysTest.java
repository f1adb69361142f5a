package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.cluster.HostView.Unreached;
import dev.quorate.core.testing.Await;
import dev.quorate.host.Fixtures;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.SshHosts;
import dev.quorate.host.TestClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A host with a key of each type, as every host has them, and what a known-hosts file may say of it.
final class PinnedHostKeysTest {
    private static final KeyPair RSA = rsa();
    private static final KeyPair P256 = elliptic("secp256r1");
    private static final KeyPair P384 = elliptic("secp384r1");
    private static final List<KeyPair> ALL = List.of(RSA, P256, P384);

    @TempDir
    private Path directory;

    private final TestClock clock = new TestClock();
    private ScriptedHost host;
    private SshHosts hosts;

    @BeforeEach
    void a_host_with_three_keys() throws IOException {
        host = new ScriptedHost(directory);
        host.has(ALL);
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out"));
            shell.exit(0);
        });
        hosts = new SshHosts(host.settings(), clock);
    }

    @AfterEach
    void hang_up() throws IOException {
        hosts.close();
        host.close();
    }

    /// ssh does the same. Otherwise the host shows its preferred key, and a genuine host looks unknown.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void the_host_is_asked_for_the_key_that_is_pinned(int pinned) throws IOException {
        pin(line(ALL.get(pinned)));
        assertThat(look()).isInstanceOf(HostView.Reached.class);
    }

    @Test
    void a_byte_order_mark_is_no_part_of_the_first_host() throws IOException {
        pin("\ufeff" + line(RSA) + "\r");
        assertThat(look()).isInstanceOf(HostView.Reached.class);
    }

    @Test
    void the_first_line_that_is_no_entry_is_named() throws IOException {
        for (var text : List.of(
                "# hosts\n" + key(RSA) + " root@node1",
                new StringBuilder(line(RSA)).insert(72, "\n").toString())) {
            clock.pass(Duration.ofMinutes(1));
            pin(text);
            assertThat(look())
                    .isInstanceOfSatisfying(
                            Unreached.class,
                            unreached -> assertThat(unreached.why()).contains("line 2 of the known-hosts file"));
        }
    }

    @Test
    void a_hashed_name_and_a_pattern_count_as_the_name_does() throws IOException, GeneralSecurityException {
        pin(hashed() + " " + key(RSA));
        assertThat(look()).isInstanceOf(HostView.Reached.class);
        host.restart();
        pin("*,!10.0.1.1 " + key(P384));
        assertThat(look()).isInstanceOf(HostView.Reached.class);
    }

    @Test
    void a_revoked_key_is_refused_wherever_its_line_is() throws IOException {
        for (var lines :
                List.of(List.of(line(RSA), "@revoked " + line(RSA)), List.of("@revoked * " + key(RSA), line(RSA)))) {
            clock.pass(Duration.ofSeconds(1));
            pin(lines.toArray(String[]::new));
            assertThat(look()).isInstanceOfSatisfying(Unreached.class, unreached -> {
                assertThat(unreached.obstacle()).isEqualTo(Obstacle.HOST_KEY);
                assertThat(unreached.why())
                        .isEqualTo("its host key is revoked in the known-hosts file: it shows ssh-rsa "
                                + PinnedHostKeys.fingerprint(RSA.getPublic()));
                assertThat(unreached.instead()).startsWith("Do not trust that key again");
            });
        }
        assertThat(host.logins()).isZero();
    }

    @Test
    void a_revoked_key_does_not_bar_the_host_that_has_a_new_one() throws IOException {
        pin("@revoked " + line(P256), line(RSA));
        assertThat(look()).isInstanceOf(HostView.Reached.class);
    }

    private HostView look() {
        return hosts.observe(ScriptedHost.ADDRESS, Optional.empty(), Await.DEADLINE);
    }

    private void pin(String... lines) throws IOException {
        Files.write(host.knownHosts(), List.of(lines));
    }

    private String line(KeyPair pair) {
        return name() + " " + key(pair);
    }

    private static String key(KeyPair pair) {
        return PublicKeyEntry.toString(pair.getPublic());
    }

    private String name() {
        return "[127.0.0.1]:" + host.port();
    }

    /// As `ssh-keygen -H` writes it.
    private String hashed() throws GeneralSecurityException {
        var salt = "01234567890123456789".getBytes(StandardCharsets.US_ASCII);
        var mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(salt, "HmacSHA1"));
        var hash = mac.doFinal(name().getBytes(StandardCharsets.US_ASCII));
        var base64 = Base64.getEncoder();
        return "|1|" + base64.encodeToString(salt) + "|" + base64.encodeToString(hash);
    }

    private static KeyPair rsa() {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair elliptic(String curve) {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(curve));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
