package dev.quorate.deploy.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.network.CertificateAuthorities;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.network.Network;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is said about each thing that can stand between the bot and a chat.
@Tag("programs")
final class BlockedWaysTest {
    private static final String OPEN = "open";

    @AutoClose
    private final ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    @AutoClose
    private final TlsFront front;

    private final Path folder;
    private final String chat;

    BlockedWaysTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        front = new TlsFront(folder);
        chat = front.before("http://127.0.0.1:" + mute.getLocalPort());
    }

    private static String tried(String url, Map<String, String> environment, Optional<Path> caFile) throws IOException {
        try {
            Network.of(environment, caFile).testConnection(URI.create(url), Await.DEADLINE);
            return OPEN;
        } catch (ConnectionBlocked e) {
            return e.getMessage() + " - " + e.advice();
        }
    }

    private String through(String proxy) throws IOException {
        return tried(chat, Map.of("HTTPS_PROXY", proxy), Optional.of(front.authority));
    }

    @Test
    void an_authority_is_trusted_from_a_bundle_a_folder_or_the_configuration() throws Exception {
        var broken = "# Old Root\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n# Corp\r\n";
        var bundle = Files.writeString(folder.resolve("bundle"), broken + Files.readString(front.authority));
        var der = Files.write(
                folder.resolve("company.cer"),
                CertificateAuthorities.readCertificates(front.authority)
                        .getFirst()
                        .getEncoded());
        var inFolder = Map.of("SSL_CERT_DIR", "/nowhere:" + folder);

        assertThat(tried(chat, inFolder, Optional.empty())).contains("\"CN=Example Corp Root\"", "does not trust");
        assertThat(tried(chat, Map.of("SSL_CERT_FILE", bundle.toString()), Optional.empty()))
                .isEqualTo(OPEN);
        assertThat(tried(chat, Map.of("SSL_CERT_FILE", "/nowhere"), Optional.of(der)))
                .isEqualTo(OPEN);
        Files.createSymbolicLink(folder.resolve("0123abcd.0"), front.authority);
        assertThat(tried(chat, inFolder, Optional.empty())).isEqualTo(OPEN);
    }

    @Test
    void a_trusted_certificate_for_another_name_is_refused() throws IOException {
        assertThat(tried(chat.replace("localhost", "127.0.0.1"), Map.of(), Optional.of(front.authority)))
                .contains("its certificate is refused", "127.0.0.1");
    }

    @Test
    void a_proxy_s_refusal_names_the_proxy_and_its_cause() throws IOException {
        try (var proxy = new Tinyproxy(folder, "");
                var strict = new Tinyproxy(folder, "ConnectPort 443")) {
            assertThat(through(proxy.url())).isEqualTo(OPEN);
            assertThat(through(proxy.address()))
                    .startsWith("the proxy " + proxy.address() + " (HTTPS_PROXY) asks for a login");
            assertThat(through("bot:wrong@" + proxy.address()))
                    .contains("refuses the user and password")
                    .doesNotContain("wrong");
            assertThat(through(strict.url())).contains("does not allow localhost:", "add localhost to NO_PROXY");
            assertThat(through("127.0.0.1:1")).contains("does not answer (Connection refused)");
            assertThat(tried("https://127.0.0.1:1", Map.of("HTTPS_PROXY", proxy.url()), Optional.empty()))
                    .contains("cannot reach 127.0.0.1:1");
            assertThat(tried("http://127.0.0.1:1", Map.of("http_proxy", proxy.address()), Optional.empty()))
                    .contains("(http_proxy) asks for a login");
        }
    }

    @Test
    void an_exempt_host_is_reached_directly() throws IOException {
        var environment = Map.of("HTTPS_PROXY", "127.0.0.1:1", "NO_PROXY", "localhost");

        assertThat(tried(chat, environment, Optional.of(front.authority))).isEqualTo(OPEN);
    }
}
