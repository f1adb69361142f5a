package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.hosts.HostView.Unreached;
import dev.quorate.core.testing.Await;
import dev.quorate.host.Fixtures;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.SshHosts;
import dev.quorate.host.SshHostsFixture;
import dev.quorate.host.TestClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import org.apache.sshd.certificate.OpenSshCertificateBuilder;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.OpenSshCertificateImpl;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A host with a key of each type, as every host has them, and what a known-hosts file may say of it.
@Tag("programs")
@Tag("slow")
final class PinnedHostKeysTest {
    private static final KeyPair RSA = rsa();
    private static final KeyPair P256 = elliptic("secp256r1");
    private static final KeyPair P384 = elliptic("secp384r1");
    private static final KeyPair AUTHORITY = elliptic("secp256r1");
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
        hosts = SshHostsFixture.create(host.settings(), clock);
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
    void the_line_that_a_refusal_offers_makes_an_unknown_host_trusted() throws IOException {
        pin();
        var advice = ((Unreached) look()).instead();
        assertThat(advice)
                .isEqualTo("Compare the fingerprint with what `ssh-keygen -lf /etc/ssh/ssh_host_ecdsa_key.pub` prints"
                        + " on the host's own console. Only if they are the same, add this line to "
                        + host.knownHosts() + ": `" + line(P384) + "`");
        clock.pass(Duration.ofMinutes(1));
        pin(advice.split("`", -1)[3]);
        assertThat(look()).isInstanceOf(HostView.Reached.class);
    }

    @Test
    void a_changed_or_revoked_key_is_never_offered_for_pasting() throws IOException {
        for (var text : List.of(line(AUTHORITY), "@revoked " + line(P384))) {
            clock.pass(Duration.ofMinutes(1));
            pin(text);
            var refusal = (Unreached) look();
            assertThat(refusal.why() + refusal.instead())
                    .contains("line 1 of " + host.knownHosts(), "another machine may answer")
                    .endsWith("run `echo \"" + name() + " $(cat /etc/ssh/ssh_host_ecdsa_key.pub)\"` on the host's own"
                            + " console, and add the line that it prints to " + host.knownHosts() + ".")
                    .doesNotContain("AAAA");
        }
    }

    @Test
    void the_first_line_that_is_no_entry_is_named() throws IOException {
        for (var text : List.of(
                "# hosts\n" + key(RSA) + " root@node1", "# hosts\n" + new StringBuilder(line(RSA)).insert(72, "\n"))) {
            clock.pass(Duration.ofMinutes(1));
            pin(text);
            assertThat(look())
                    .isInstanceOfSatisfying(
                            Unreached.class,
                            unreached -> assertThat(unreached.why()).contains("line 2 of " + host.knownHosts()));
        }
    }

    @Test
    void a_revoked_key_is_refused_wherever_its_line_is() throws IOException {
        for (var lines :
                List.of(List.of(line(RSA), "@revoked " + line(RSA)), List.of("@revoked * " + key(RSA), line(RSA)))) {
            host.has(List.of(RSA));
            clock.pass(Duration.ofSeconds(1));
            pin(lines.toArray(String[]::new));
            assertThat(look()).isInstanceOfSatisfying(Unreached.class, unreached -> {
                assertThat(unreached.obstacle()).isEqualTo(Obstacle.HOST_KEY);
                assertThat(unreached.why())
                        .startsWith("its host key is revoked in line ")
                        .endsWith(": ssh-rsa " + KeyUtils.getFingerPrint(RSA.getPublic()));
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

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_host_certificate_needs_only_its_authority(int certified) throws Exception {
        host.presents(certificateOf(ALL.get(certified)).sign(AUTHORITY));
        pin("@cert-authority * " + key(AUTHORITY));
        assertThat(look()).isInstanceOf(HostView.Reached.class);
    }

    /// Each exchange carries the certificate in a message of its own kind.
    @ParameterizedTest
    @ValueSource(strings = {"ecdh-sha2-nistp256", "diffie-hellman-group-exchange-sha256"})
    void a_wrong_host_certificate_is_refused_under_every_key_exchange(String exchange) throws Exception {
        var now = clock.now();
        var forged = (OpenSshCertificateImpl) certificateOf(RSA).sign(P256);
        forged.setCaPubKey(AUTHORITY.getPublic());
        var altered = (OpenSshCertificateImpl)
                certificateOf(RSA).principals(List.of("10.0.1.9")).sign(AUTHORITY);
        altered.setPrincipals(List.of("127.0.0.1"));
        var ofUser = OpenSshCertificateBuilder.userCertificate()
                .publicKey(RSA.getPublic())
                .id("alice")
                .principals(List.of("127.0.0.1"));

        assertThat(refusalOf(certificateOf(RSA).sign(P256), exchange))
                .endsWith("an unknown authority, " + KeyUtils.getFingerPrint(P256.getPublic()));
        assertThat(refusalOf(certificateOf(RSA).principals(List.of("10.0.1.9")).sign(AUTHORITY), exchange))
                .contains("does not list 127.0.0.1");
        assertThat(refusalOf(certificateOf(RSA).validBefore(now).sign(AUTHORITY), exchange))
                .contains("expired at");
        assertThat(refusalOf(
                        certificateOf(RSA)
                                .validAfter(now.plus(Duration.ofDays(1)))
                                .sign(AUTHORITY),
                        exchange))
                .contains("not valid before");
        assertThat(refusalOf(forged, exchange)).contains("signature");
        assertThat(refusalOf(altered, exchange)).contains("signature");
        assertThat(refusalOf(ofUser.sign(AUTHORITY), exchange)).contains("a user certificate");
        assertThat(host.logins()).isZero();
    }

    /// The signature cannot be checked, so anybody could have made it.
    @Test
    void a_certificate_of_a_post_quantum_authority_identifies_no_host() throws Exception {
        var authority = new Buffer.PlainBuffer()
                .putString("ssh-mldsa44-ed25519")
                .putBytes(new byte[1344])
                .getCompactData();
        var forged = Certificate.getBuilder()
                .publicKey(RSA.getPublic())
                .type(2)
                .validPrincipals(List.of("127.0.0.1"))
                .validAfter(Date.from(Instant.EPOCH))
                .validBefore(Date.from(clock.now().plusSeconds(60)))
                .critOptions(Map.of())
                .signatureKey(authority)
                .signature(new Buffer.PlainBuffer()
                        .putString("ssh-ed25519")
                        .putBytes(new byte[64])
                        .getCompactData())
                .build();
        var received = new byte[2000];

        assertThat(HostCertificates.findDefect(forged, HostKey.read(authority).orElseThrow(), received))
                .isEmpty();
        assertThat(HostCertificates.findProblem(forged, received, "127.0.0.1", clock.now()))
                .contains("I cannot verify the signature on its host certificate");
    }

    private String refusalOf(OpenSshCertificate certificate, String exchange) throws IOException {
        clock.pass(Duration.ofMinutes(1));
        host.has(List.of(new KeyPair(certificate, RSA.getPrivate())));
        host.exchangesKeysWith(exchange);
        pin("@cert-authority * " + key(AUTHORITY));
        var view = look();
        assertThat(view)
                .isInstanceOfSatisfying(
                        Unreached.class,
                        unreached -> assertThat(unreached.obstacle())
                                .as(unreached.why())
                                .isEqualTo(Obstacle.HOST_KEY));
        return ((Unreached) view).why();
    }

    private static OpenSshCertificateBuilder certificateOf(KeyPair pair) {
        return OpenSshCertificateBuilder.hostCertificate()
                .publicKey(pair.getPublic())
                .id("node1")
                .principals(List.of("127.0.0.1"));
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
