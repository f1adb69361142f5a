package dev.quorate.core.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
final class PrivateKeysTest {

    private static final String EC_KEY = "ecparam -genkey -name prime256v1";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional, BEGIN RSA PRIVATE KEY, SHA256withRSA",
        "genpkey -algorithm RSA, BEGIN PRIVATE KEY, SHA256withRSA",
        "ecparam -genkey -name prime256v1, BEGIN EC PARAMETERS, SHA256withECDSA",
        "ecparam -genkey -noout -name secp384r1, BEGIN EC PRIVATE KEY, SHA256withECDSA",
        "ecparam -genkey -noout -name secp521r1, BEGIN EC PRIVATE KEY, SHA256withECDSA",
        "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256, BEGIN PRIVATE KEY, SHA256withECDSA",
        "genpkey -algorithm ed25519, BEGIN PRIVATE KEY, Ed25519"
    })
    void each_form_of_a_key_signs_for_its_certificate(String command, String form, String algorithm) throws Exception {
        var owner = generate(command);
        var key = read("key");
        assertThat(key).contains(form);

        for (var text : new String[] {key, key.replace("\n", "\r\n"), read("crt") + key}) {
            var signature = Signature.getInstance(algorithm);
            signature.initSign(PrivateKeys.parse(text, owner));
            var signed = signature.sign();
            signature.initVerify(owner);
            assertThat(signature.verify(signed)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "openssl pkey -in key -aes128 -passout pass:secret",
                "openssl pkey -in key -traditional -aes128 -passout pass:secret",
                "openssl genpkey -algorithm RSA",
                "cat crt",
                "sed 6d key",
                "sed '5s/^/=/' key"
            })
    void an_encrypted_foreign_or_broken_key_is_refused(String command) throws Exception {
        var owner = generate(EC_KEY);
        run(command + " >other");

        assertThatThrownBy(() -> PrivateKeys.parse(read("other"), owner)).isInstanceOf(GeneralSecurityException.class);
    }

    private PublicKey generate(String command) throws IOException, InterruptedException {
        run("openssl " + command + " >key; openssl req -x509 -key key -subj /CN=bot -out crt");
        return CertificateChain.parse(read("crt")).orElseThrow().leaf().getPublicKey();
    }

    private void run(String script) throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        assertThat(process.exitValue()).as(script).isZero();
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }
}
