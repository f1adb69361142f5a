package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.Await;
import dev.quorate.host.Fixtures;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.SshHosts;
import dev.quorate.host.TestClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.certificate.OpenSshCertificateBuilder;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.OpenSshCertificateImpl;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Quorate trusts the hosts that OpenSSH trusts. Of those that OpenSSH refuses, it warns of some and refuses the
/// rest.
@Tag("programs")
@Tag("slow")
final class OpenSshTrustTest {
    private static final KeyPair HOST = generate("EC", 256);
    private static final KeyPair OTHER = generate("EC", 384);
    private static final KeyPair AUTHORITY = generate("RSA", 2048);
    private static final KeyPair DSA_AUTHORITY = generate("DSA", 1024);

    @TempDir
    private Path directory;

    /// With `LOWERCASE` and `CAPITALS`, which describe the principal, the host is dialed as `LocalHost`.
    enum Presented {
        PLAIN_KEY,
        TWO_KEYS,
        GOOD,
        LOWERCASE,
        EXPIRED,
        OTHER_NAME,
        OTHER_SIGNER,
        OF_USER,
        FORGED,
        NO_PRINCIPALS,
        CRITICAL_OPTION,
        SHA_1,
        DSA,
        CAPITALS,
        DISTANT_END
    }

    enum Outcome {
        TRUSTED,
        WARNED,
        REFUSED
    }

    /// The host is dialed on another port than 22, and `HERE` is its name with that port.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GOOD            | @cert-authority HERE CA                         | TRUSTED |
        LOWERCASE       | @cert-authority HERE CA                         | TRUSTED |
        DISTANT_END     | @cert-authority HERE CA                         | TRUSTED |
        EXPIRED         | @cert-authority * CA; HERE KEY                  | TRUSTED |
        OTHER_NAME      | @cert-authority * CA; HERE KEY                  | TRUSTED |
        OTHER_SIGNER    | @cert-authority * CA; HERE KEY                  | TRUSTED |
        OF_USER         | @cert-authority * CA; HERE KEY                  | TRUSTED |
        EXPIRED         | @cert-authority * CA; localhost KEY             | TRUSTED |
        FORGED          | @cert-authority * CA; HERE KEY                  | REFUSED | signature
        EXPIRED         | @cert-authority * CA; HERE OTHER                | REFUSED | expired
        EXPIRED         | @cert-authority * CA; elsewhere KEY             | REFUSED | expired
        EXPIRED         | @cert-authority * CA; HERE KEY; @revoked * KEY  | REFUSED | revoked
        EXPIRED         | @cert-authority * CA; HERE KEY; @revoked * CA   | REFUSED | revoked
        EXPIRED         | @cert-authority * CA; HERE KEY; @revoked * CERT | REFUSED | revoked
        NO_PRINCIPALS   | @cert-authority * CA                            | WARNED  | no principals
        CRITICAL_OPTION | @cert-authority * CA                            | WARNED  | critical options (force-command)
        SHA_1           | @cert-authority * CA                            | WARNED  | -t rsa-sha2-512
        DSA             | @cert-authority * DSA                           | WARNED  | new Ed25519 authority
        CAPITALS        | @cert-authority * CA                            | WARNED  | -n 'localhost,LocalHost'
        NO_PRINCIPALS   | @cert-authority * CA; HERE KEY                  | TRUSTED |
        CRITICAL_OPTION | @cert-authority * CA; HERE KEY                  | TRUSTED |
        SHA_1           | @cert-authority * CA; HERE KEY                  | TRUSTED |
        CAPITALS        | @cert-authority * CA; HERE KEY                  | TRUSTED |
        NO_PRINCIPALS   | @cert-authority localhost CA                    | REFUSED | no principals
        CAPITALS        | @cert-authority localhost CA                    | REFUSED | lowercase
        GOOD            | @cert-authority local* CA                       | TRUSTED |
        GOOD            | @cert-authority localhost CA; HERE OTHER        | TRUSTED |
        EXPIRED         | @cert-authority local* CA                       | REFUSED | expired
        OTHER_SIGNER    | @cert-authority local* CA                       | REFUSED | unknown authority
        OTHER_SIGNER    | HERE OTHER; localhost KEY                       | REFUSED | unknown authority
        PLAIN_KEY       | localhost KEY                                   | TRUSTED |
        PLAIN_KEY       | LOCALHOST KEY                                   | TRUSTED |
        PLAIN_KEY       | localhost KEY; @cert-authority * CA             | TRUSTED |
        PLAIN_KEY       | localhost KEY; HERE OTHER                       | REFUSED | differs
        PLAIN_KEY       | localhost OTHER                                 | REFUSED | not in the known-hosts file
        PLAIN_KEY       | [localhost]:1 KEY                               | REFUSED | not in the known-hosts file
        PLAIN_KEY       | localhost KEY; @revoked LOCALHOST KEY           | REFUSED | revoked
        TWO_KEYS        | HERE KEY; localhost OTHER                       | TRUSTED |
        TWO_KEYS        | localhost KEY                                   | TRUSTED |
        PLAIN_KEY       | local*,!localhost,!HERE KEY                     | WARNED  | excludes the host
        GOOD            | @cert-authority elsewhere,!another CA           | WARNED  | does not name the host
        PLAIN_KEY       | @cert-authority * KEY                           | WARNED  | wrong kind of key
        PLAIN_KEY       | HERE KEY; @revoked *LOCALHOST* KEY              | WARNED  | @revoked
        PLAIN_KEY       | HERE KEY; @revoked * CERT                       | WARNED  | @revoked
        """)
    void a_host_is_judged_as_openssh_judges_it_or_gets_a_warning(
            Presented presented, String knownHosts, Outcome expected, String words) throws Exception {
        var certificate = certify(presented);
        var clock = new TestClock();
        var factory = new SshConnectionFactory(clock);
        try (var host = new ScriptedHost(directory);
                var hosts = new SshHosts(host.settings(), clock, new Redactor(), factory)) {
            var plainKeys = Map.of(Presented.PLAIN_KEY, List.of(HOST), Presented.TWO_KEYS, List.of(HOST, OTHER));
            host.has(plainKeys.getOrDefault(presented, List.of(new KeyPair(certificate, HOST.getPrivate()))));
            host.behave(shell -> {
                shell.say(Fixtures.text("look-running.out"));
                shell.exit(0);
            });
            var lines = List.of(
                    knownHosts.replace("HERE", "[localhost]:" + host.port()).split("; ", -1));
            Files.write(
                    host.knownHosts(),
                    lines.stream().map(line -> fillInKey(line, certificate)).toList());

            var name = presented == Presented.CAPITALS || presented == Presented.LOWERCASE ? "LocalHost" : "localhost";
            var view = hosts.observe(new Address(name), Optional.empty(), Await.DEADLINE);

            var warnings = factory.listHostKeyWarnings();
            var outcome = view instanceof HostView.Reached
                    ? (warnings.isEmpty() ? Outcome.TRUSTED : Outcome.WARNED)
                    : Outcome.REFUSED;
            var said = view instanceof HostView.Unreached unreached ? unreached.why() : warnings.toString();
            assertThat(outcome).as(said).isEqualTo(expected);
            assertThat(said).contains(Optional.ofNullable(words).orElse(""));
            assertThat(host.logins()).isEqualTo(expected == Outcome.REFUSED ? 0 : 1);
        }
    }

    private static String fillInKey(String line, OpenSshCertificate certificate) {
        var start = line.lastIndexOf(' ') + 1;
        var keys = Map.of(
                "KEY", HOST.getPublic(),
                "OTHER", OTHER.getPublic(),
                "CA", AUTHORITY.getPublic(),
                "DSA", DSA_AUTHORITY.getPublic(),
                "CERT", certificate);
        return line.substring(0, start) + PublicKeyEntry.toString(keys.get(line.substring(start)));
    }

    private static OpenSshCertificate certify(Presented presented) throws Exception {
        var builder = (presented == Presented.OF_USER
                        ? OpenSshCertificateBuilder.userCertificate()
                        : OpenSshCertificateBuilder.hostCertificate())
                .publicKey(HOST.getPublic())
                .id("node1")
                .principals(List.of("localhost"));
        return switch (presented) {
            case PLAIN_KEY, TWO_KEYS, GOOD, LOWERCASE, OF_USER -> builder.sign(AUTHORITY);
            case EXPIRED ->
                builder.validBefore(Instant.parse("2020-01-01T00:00:00Z")).sign(AUTHORITY);
            case OTHER_NAME -> builder.principals(List.of("elsewhere")).sign(AUTHORITY);
            case OTHER_SIGNER -> builder.sign(OTHER);
            case FORGED -> {
                var altered = (OpenSshCertificateImpl) builder.sign(AUTHORITY);
                altered.setId("node2");
                yield altered;
            }
            case NO_PRINCIPALS -> builder.principals(List.of()).sign(AUTHORITY);
            case CRITICAL_OPTION ->
                builder.criticalOption("force-command", "true").sign(AUTHORITY);
            case SHA_1 -> builder.sign(AUTHORITY, "ssh-rsa");
            case DSA -> signWithDsa((OpenSshCertificateImpl) builder.sign(AUTHORITY));
            case CAPITALS -> builder.principals(List.of("LocalHost")).sign(AUTHORITY);
            case DISTANT_END -> builder.validBefore(Long.MAX_VALUE).sign(AUTHORITY);
        };
    }

    /// The builder does not sign with DSA.
    private static OpenSshCertificate signWithDsa(OpenSshCertificateImpl certificate) throws GeneralSecurityException {
        certificate.setCaPubKey(DSA_AUTHORITY.getPublic());
        var encoded = new ByteArrayBuffer();
        encoded.putRawPublicKey(certificate);
        var signer = Signature.getInstance("SHA1withDSAinP1363Format");
        signer.initSign(DSA_AUTHORITY.getPrivate());
        signer.update(encoded.array(), 0, encoded.available() - certificate.getSignature().length - Integer.BYTES);
        var signature = new ByteArrayBuffer();
        signature.putString("ssh-dss");
        signature.putBytes(signer.sign());
        certificate.setSignature(signature.getCompactData());
        return certificate;
    }

    private static KeyPair generate(String algorithm, int bits) {
        try {
            var generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
