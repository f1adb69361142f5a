package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.testing.Await;
import dev.quorate.host.Fixtures;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.SshHostsFixture;
import dev.quorate.host.TestClock;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.sshd.certificate.OpenSshCertificateBuilder;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.OpenSshCertificateImpl;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Quorate and the `ssh` on the PATH judge the same host with the same known-hosts file.
@Tag("programs")
@Tag("slow")
final class OpenSshTrustTest {
    private static final KeyPair HOST = generate("EC", 256);
    private static final KeyPair OTHER = generate("EC", 384);
    private static final KeyPair RSA = generate("RSA", 2048);
    private static final KeyPair SHORT = generate("RSA", 768);
    private static final KeyPair AUTHORITY = generate("RSA", 2048);
    private static final KeyPair DSA_AUTHORITY = generate("DSA", 1024);

    @TempDir
    private Path directory;

    /// With `LOWERCASE` and `CAPITALS`, which describe the principal, the host is dialed as `LocalHost`.
    enum Presented {
        PLAIN_KEY,
        RSA_KEY,
        SHORT_KEY,
        TWO_KEYS,
        KEY_AND_CERT,
        WILDCARD,
        SHORT_SIGNER,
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
        REFUSED
    }

    /// The host is dialed on another port than 22, and `HERE` is its name with that port. A row with a version has a
    /// rule that OpenSSH has had only since then, so the verdict of an older `ssh` does not count.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PLAIN_KEY       | HERE KEY                                          | TRUSTED |      |
        PLAIN_KEY       | HERE OTHER                                        | REFUSED |      | differs
        PLAIN_KEY       | # HERE KEY                                        | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | #x,HERE KEY                                       | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | HERE OTHER; HERE RSA; HERE KEY                    | TRUSTED |      |
        PLAIN_KEY       | localhost KEY                                     | TRUSTED |      |
        PLAIN_KEY       | LOCALHOST KEY                                     | TRUSTED |      |
        PLAIN_KEY       | localhost. KEY; 127.0.0.1 KEY                     | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | localhost KEY; @cert-authority * CA               | TRUSTED |      |
        PLAIN_KEY       | localhost KEY; HERE OTHER                         | REFUSED |      | differs
        PLAIN_KEY       | localhost KEY; * OTHER                            | REFUSED |      | differs
        PLAIN_KEY       | localhost OTHER                                   | REFUSED |      | differs
        PLAIN_KEY       | [localhost]:1 KEY; [localhost]:22 KEY             | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | [l?cal*]:* KEY                                    | TRUSTED |      |
        PLAIN_KEY       | localhost? KEY; ?localhost KEY                    | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | ,,x,localhost, KEY                                | TRUSTED |      |
        PLAIN_KEY       | l.cal* KEY; (local)* KEY; lo+cal* KEY; [l]o* KEY  | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | *(old OTHER; *(old,HERE KEY                       | TRUSTED |      |
        PLAIN_KEY       | HERE,<LONG> KEY                                   | REFUSED |      | line 1
        PLAIN_KEY       | !elsewhere KEY                                    | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | HERE OTHER; *.dev,!db.dev KEY                     | REFUSED |      | differs
        PLAIN_KEY       | *,!elsewhere KEY                                  | TRUSTED |      |
        PLAIN_KEY       | *,!LocalHost,!HERE KEY                            | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | *,!localhost KEY                                  | TRUSTED |      |
        PLAIN_KEY       | *,!HERE KEY                                       | TRUSTED |      |
        PLAIN_KEY       | <HASH> KEY                                        | TRUSTED |      |
        PLAIN_KEY       | <BARE_HASH> KEY                                   | TRUSTED |      |
        PLAIN_KEY       | x,<HASH> KEY; <HASH>,localhost KEY                | REFUSED |      | line 2
        PLAIN_KEY       | <HASH>x OTHER; HERE KEY                           | TRUSTED |      |
        PLAIN_KEY       | <TAB> HERE<TAB>KEY<TAB>comment                    | TRUSTED |      |
        PLAIN_KEY       | # hosts<CR>; <CR>; HERE KEY<CR>                   | TRUSTED |      |
        PLAIN_KEY       | # hosts<CR>HERE KEY                               | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | <BOM>HERE KEY                                     | REFUSED |      | byte order mark
        PLAIN_KEY       | <BOM># @revoked keys; HERE KEY                    | TRUSTED |      |
        PLAIN_KEY       | # <LATIN_1>; HERE KEY <LATIN_1>                   | TRUSTED |      |
        PLAIN_KEY       | HERE KEY<NUL>x                                    | TRUSTED |      |
        PLAIN_KEY       | HERE KEY is not @revoked                          | TRUSTED |      |
        PLAIN_KEY       | @trusted HERE KEY                                 | REFUSED |      | line 1
        PLAIN_KEY       | @trusted HERE OTHER; HERE; x y; localhost KEY     | TRUSTED |      |
        PLAIN_KEY       | HERE MISTYPED; HERE UNPADDED; HERE PROLONGED      | REFUSED |      | line 1
        PLAIN_KEY       | HERE DAMAGED; localhost KEY                       | TRUSTED |      |
        PLAIN_KEY       | HERE FUTURE                                       | REFUSED |      | type ssh-future
        PLAIN_KEY       | HERE FUTURE; HERE SHORT; localhost KEY            | TRUSTED |      |
        PLAIN_KEY       | HERE DSA; localhost KEY                           | TRUSTED | 10.0 |
        PLAIN_KEY       | HERE MLDSA                                        | REFUSED |      | type ssh-mldsa44-ed25519
        PLAIN_KEY       | HERE MLDSA; localhost KEY                         | REFUSED | 10.7 | type ssh-mldsa44-ed25519
        PLAIN_KEY       | HERE MLDSA; HERE KEY; @revoked * MLDSA            | TRUSTED |      |
        PLAIN_KEY       | HERE CERT                                         | REFUSED |      | differs
        PLAIN_KEY       | @cert-authority * KEY                             | REFUSED |      | not in the known-hosts
        PLAIN_KEY       | localhost KEY; @revoked LOCALHOST KEY             | REFUSED |      | revoked in line 2
        PLAIN_KEY       | HERE KEY; @revoked localhost KEY                  | REFUSED | 10.7 | revoked
        PLAIN_KEY       | HERE KEY; @revoked *LOCALHOST* KEY                | REFUSED |      | revoked
        PLAIN_KEY       | HERE KEY; @revoked <HASH> KEY<CR>                 | REFUSED |      | revoked
        PLAIN_KEY       | HERE KEY; @revoked<TAB>* KEY                      | REFUSED | 10.7 | is revoked
        PLAIN_KEY       | HERE KEY; @revoked * CERT                         | REFUSED |      | revoked
        PLAIN_KEY       | HERE KEY; @revoked !elsewhere KEY                 | TRUSTED |      |
        PLAIN_KEY       | HERE KEY; # @revoked * KEY; @revoked * DSA        | TRUSTED |      |
        RSA_KEY         | HERE RSA_SHA_2                                    | TRUSTED |      |
        RSA_KEY         | HERE RSA; @revoked * RSA_SHA_2                    | REFUSED |      | is revoked
        SHORT_KEY       | HERE SHORT                                        | REFUSED |      | too short
        TWO_KEYS        | HERE RSA; localhost OTHER                         | TRUSTED |      |
        TWO_KEYS        | localhost KEY                                     | TRUSTED |      |
        TWO_KEYS        | localhost RSA                                     | REFUSED |      | differs
        TWO_KEYS        | HERE KEY; HERE RSA; @revoked * KEY                | TRUSTED |      |
        GOOD            | @cert-authority HERE CA                           | TRUSTED |      |
        GOOD            | @cert-authority <HASH> CA                         | TRUSTED |      |
        GOOD            | @cert-authority local* CA                         | TRUSTED |      |
        GOOD            | @cert-authority localhost CA; HERE OTHER          | TRUSTED |      |
        GOOD            | @cert-authority elsewhere,!another CA             | REFUSED |      | unknown authority
        GOOD            | @CERT-AUTHORITY * CA                              | REFUSED |      | unknown authority
        GOOD            | * CA                                              | REFUSED |      | differs
        GOOD            | HERE CERT                                         | REFUSED |      | differs
        GOOD            | HERE KEY                                          | TRUSTED |      |
        GOOD            | @cert-authority * CA; @revoked * KEY              | REFUSED |      | host key is revoked
        GOOD            | @cert-authority * CA; @revoked * CERT             | REFUSED |      | host key is revoked
        GOOD            | @cert-authority * CA; @revoked * CA               | REFUSED |      | certificate is revoked
        GOOD            | HERE KEY; @revoked * CA                           | REFUSED |      | certificate is revoked
        KEY_AND_CERT    | HERE RSA                                          | TRUSTED |      |
        KEY_AND_CERT    | HERE RSA; @revoked * CA                           | REFUSED |      | certificate is revoked
        LOWERCASE       | @cert-authority HERE CA                           | TRUSTED |      |
        WILDCARD        | @cert-authority HERE CA                           | TRUSTED | 10.3 |
        DISTANT_END     | @cert-authority HERE CA                           | TRUSTED |      |
        EXPIRED         | @cert-authority local* CA                         | REFUSED |      | expired
        EXPIRED         | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        EXPIRED         | @cert-authority * CA; localhost KEY               | TRUSTED |      |
        EXPIRED         | @cert-authority * CA; HERE OTHER                  | REFUSED |      | expired
        EXPIRED         | @cert-authority * CA; elsewhere KEY               | REFUSED |      | expired
        EXPIRED         | @cert-authority * CA; HERE KEY; @revoked * KEY    | REFUSED |      | revoked
        EXPIRED         | @cert-authority * CA; HERE KEY; @revoked * CA     | REFUSED |      | revoked
        OTHER_NAME      | @cert-authority * CA                              | REFUSED |      | does not list localhost
        OTHER_NAME      | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        OTHER_SIGNER    | @cert-authority local* CA                         | REFUSED |      | unknown authority
        OTHER_SIGNER    | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        OTHER_SIGNER    | HERE OTHER; localhost KEY                         | REFUSED | 10.7 | differs
        OF_USER         | @cert-authority * CA                              | REFUSED |      | user certificate
        OF_USER         | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        FORGED          | @cert-authority * CA; HERE KEY                    | REFUSED |      | signature
        NO_PRINCIPALS   | @cert-authority * CA                              | REFUSED | 10.3 | does not list localhost
        NO_PRINCIPALS   | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        CAPITALS        | @cert-authority * CA                              | REFUSED |      | does not list localhost
        CAPITALS        | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        CRITICAL_OPTION | @cert-authority * CA                              | REFUSED |      | critical options
        CRITICAL_OPTION | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        SHA_1           | @cert-authority * CA                              | REFUSED |      | signed with ssh-rsa
        SHA_1           | @cert-authority * CA; HERE KEY                    | TRUSTED |      |
        SHORT_SIGNER    | @cert-authority * SHORT; HERE KEY                 | REFUSED |      | 1024 bits
        DSA             | @cert-authority * DSA                             | REFUSED |      | DSA key
        DSA             | HERE KEY                                          | REFUSED | 10.0 | DSA key
        """)
    void a_host_is_trusted_exactly_when_openssh_trusts_it(
            Presented presented,
            String knownHosts,
            Outcome expected,
            @Nullable BigDecimal since,
            @Nullable String words)
            throws Exception {
        var name = presented == Presented.CAPITALS || presented == Presented.LOWERCASE ? "LocalHost" : "localhost";
        try (var host = startHost(presented, knownHosts)) {
            var refusal = askBot(host, name);
            assertThat(refusal.isEmpty() ? Outcome.TRUSTED : Outcome.REFUSED)
                    .as("%s", refusal)
                    .isEqualTo(expected);
            assertThat(refusal.orElse("")).contains(Objects.requireNonNullElse(words, ""));
            assertThat(host.logins()).isEqualTo(expected == Outcome.REFUSED ? 0 : 1);
            if (since == null || readSshVersion().compareTo(since) >= 0) {
                assertSshVerdict(host, name, expected);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@revoked * DAMAGED", "@revoked * MISTYPED", "@revoked * UNPADDED", "@revoked * ssh-rsa AAAA",
                        "@revoked KEY",
                "@revoked", "@REVOKED * KEY", "<BOM>@revoked * KEY", "@revoked <HASH>x KEY",
                        "@cert-authority @revoked * KEY",
                "* @revoked KEY"
            })
    void an_unreadable_revocation_refuses_a_host_that_openssh_trusts(String line) throws Exception {
        try (var host = startHost(Presented.PLAIN_KEY, "HERE KEY; " + line)) {
            assertThat(askBot(host, "localhost"))
                    .contains("I cannot read the revoked key in line 2 of " + host.knownHosts()
                            + ", so I trust no host of that file");
            assertSshVerdict(host, "localhost", Outcome.TRUSTED);
        }
    }

    private ScriptedHost startHost(Presented presented, String knownHosts) throws Exception {
        var certificate = certify(presented);
        var plainKeys = Map.of(
                Presented.PLAIN_KEY, List.of(HOST),
                Presented.RSA_KEY, List.of(RSA),
                Presented.SHORT_KEY, List.of(SHORT),
                Presented.TWO_KEYS, List.of(HOST, RSA),
                Presented.KEY_AND_CERT, List.of(RSA));
        var host = new ScriptedHost(directory);
        if (plainKeys.containsKey(presented)) {
            host.has(plainKeys.get(presented));
        } else {
            host.presentsOnly(certificate, HOST);
        }
        if (presented == Presented.KEY_AND_CERT) {
            host.presents(certificate);
        }
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out"));
            shell.exit(0);
        });
        var words = listWords("[localhost]:" + host.port(), certificate);
        var text = Pattern.compile("<\\w+>|\\b[A-Z][A-Z_2]+\\b")
                .matcher(knownHosts.replace("; ", "\n") + "\n")
                .replaceAll(word -> words.getOrDefault(word.group(), word.group()));
        Files.writeString(host.knownHosts(), text, StandardCharsets.ISO_8859_1);
        return host;
    }

    /// Returns why the bot refuses the host, if it does.
    private static Optional<String> askBot(ScriptedHost host, String name) {
        try (var hosts = SshHostsFixture.create(host.settings(), new TestClock())) {
            if (hosts.observe(new Address(name), Optional.empty(), Await.DEADLINE)
                    instanceof HostView.Unreached unreached) {
                assertThat(unreached.obstacle()).as(unreached.why()).isEqualTo(HostView.Obstacle.HOST_KEY);
                return Optional.of(unreached.why());
            }
            return Optional.empty();
        }
    }

    /// `ssh` offers no key, so a host that it trusts denies the login.
    private void assertSshVerdict(ScriptedHost host, String name, Outcome expected) throws IOException {
        var said = run(
                "ssh",
                "-4",
                "-F/dev/null",
                "-oStrictHostKeyChecking=yes",
                "-oBatchMode=yes",
                "-oUserKnownHostsFile=" + host.knownHosts(),
                "-oGlobalKnownHostsFile=/dev/null",
                "-oPreferredAuthentications=none",
                "-p" + host.port(),
                name);
        assertThat(said)
                .as("what ssh says")
                .containsPattern(
                        switch (expected) {
                            case TRUSTED -> "Permission denied";
                            case REFUSED ->
                                "verification failed|incorrect signature|Invalid key length|invalid certificate"
                                        + " signing key";
                        });
    }

    private BigDecimal readSshVersion() throws IOException {
        return new BigDecimal(run("ssh", "-V").replaceFirst("(?s)OpenSSH_(\\d+\\.\\d).*", "$1"));
    }

    private String run(String... command) throws IOException {
        var output = directory.resolve("output");
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        var _ = Await.exitCode("ssh", process);
        return Files.readString(output);
    }

    /// What the capital words of a row stand for.
    private static Map<String, String> listWords(String here, OpenSshCertificate certificate)
            throws GeneralSecurityException {
        var key = PublicKeyEntry.toString(HOST.getPublic());
        var encoded = Base64.getDecoder().decode(key.split(" ", -1)[1]);
        var damaged = encoded.clone();
        damaged[damaged.length - 1] ^= 1;
        return Map.ofEntries(
                Map.entry("HERE", here),
                Map.entry("KEY", key),
                Map.entry("OTHER", PublicKeyEntry.toString(OTHER.getPublic())),
                Map.entry("RSA", PublicKeyEntry.toString(RSA.getPublic())),
                Map.entry("RSA_SHA_2", PublicKeyEntry.toString(RSA.getPublic()).replace("ssh-rsa", "rsa-sha2-512")),
                Map.entry("SHORT", PublicKeyEntry.toString(SHORT.getPublic())),
                Map.entry("CA", PublicKeyEntry.toString(AUTHORITY.getPublic())),
                Map.entry("DSA", PublicKeyEntry.toString(DSA_AUTHORITY.getPublic())),
                Map.entry("CERT", PublicKeyEntry.toString(certificate)),
                Map.entry("MISTYPED", key.replace("nistp256", "nistp384")),
                Map.entry("UNPADDED", key.replace("=", "")),
                Map.entry("PROLONGED", spell("ecdsa-sha2-nistp256", Arrays.copyOf(encoded, encoded.length + 1))),
                Map.entry("DAMAGED", spell("ecdsa-sha2-nistp256", damaged)),
                Map.entry("FUTURE", inventKey("ssh-future", 32)),
                Map.entry("MLDSA", inventKey("ssh-mldsa44-ed25519", 1344)),
                Map.entry("<HASH>", hash(here)),
                Map.entry("<BARE_HASH>", hash("localhost")),
                Map.entry("<LONG>", "x".repeat(1023)),
                Map.entry("<TAB>", "\t"),
                Map.entry("<CR>", "\r"),
                Map.entry("<NUL>", "\0"),
                Map.entry("<BOM>", "\u00ef\u00bb\u00bf"),
                Map.entry("<LATIN_1>", "J\u00fcrgen\u0085\u00ff"));
    }

    private static String inventKey(String type, int length) {
        var encoded = new ByteArrayBuffer();
        encoded.putString(type);
        encoded.putBytes(new byte[length]);
        return spell(type, encoded.getCompactData());
    }

    private static String spell(String type, byte[] encoded) {
        return type + " " + Base64.getEncoder().encodeToString(encoded);
    }

    /// As `ssh-keygen -H` writes it.
    private static String hash(String name) throws GeneralSecurityException {
        var salt = "01234567890123456789".getBytes(StandardCharsets.US_ASCII);
        var mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(salt, "HmacSHA1"));
        var hash = mac.doFinal(name.getBytes(StandardCharsets.US_ASCII));
        return "|1|" + Base64.getEncoder().encodeToString(salt) + "|"
                + Base64.getEncoder().encodeToString(hash);
    }

    private static OpenSshCertificate certify(Presented presented) throws Exception {
        var builder = (presented == Presented.OF_USER
                        ? OpenSshCertificateBuilder.userCertificate()
                        : OpenSshCertificateBuilder.hostCertificate())
                .publicKey(HOST.getPublic())
                .id("node1")
                .principals(List.of("localhost"));
        return switch (presented) {
            case PLAIN_KEY, RSA_KEY, SHORT_KEY, TWO_KEYS, GOOD, LOWERCASE, OF_USER -> builder.sign(AUTHORITY);
            case KEY_AND_CERT -> builder.publicKey(RSA.getPublic()).sign(AUTHORITY);
            case WILDCARD -> builder.principals(List.of("local*")).sign(AUTHORITY);
            case SHORT_SIGNER -> builder.sign(SHORT, "rsa-sha2-256");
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
