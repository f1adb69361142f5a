package dev.quorate.kubernetes.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.kubernetes.api.fake.FakeExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
@Tag("slow")
final class OidcLoginTest extends ApiFixture {
    private final AtomicInteger refreshes = new AtomicInteger();
    private volatile boolean wantsSecretInForm;
    private String firstToken;
    private volatile String lastToken;

    @BeforeEach
    void serveProvider() {
        firstToken = issueToken();
        var discovery = "{\"token_endpoint\": \"" + server.url() + "/idp/token?p=1\"}";
        server.onAnonymous("/idp/.well-known/openid-configuration", exchange -> exchange.answer(200, discovery));
        server.onAnonymous("/idp/token", this::refresh);
    }

    private String issueToken() {
        var claims = "{\"exp\": " + clock.now().plusSeconds(3600).getEpochSecond() + "}";
        lastToken = "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".c2ln";
        server.acceptOnly(lastToken);
        return lastToken;
    }

    /// Takes each refresh token once.
    private synchronized void refresh(FakeExchange exchange) throws IOException {
        var form = List.of(exchange.body().split("&", -1));
        var isKnown = wantsSecretInForm
                ? form.containsAll(List.of("client_id=bob", "client_secret=sesame"))
                : exchange.header("Authorization").contains("Basic Ym9iOnNlc2FtZQ==");
        if (!isKnown || !form.contains("refresh_token=renewal-" + refreshes.get())) {
            exchange.answer(400, "{\"error\": \"invalid_grant\"}");
            return;
        }
        var next = "renewal-" + refreshes.incrementAndGet();
        exchange.answer(200, "{\"id_token\": \"" + issueToken() + "\", \"refresh_token\": \"" + next + "\"}");
    }

    private String kubeconfig() throws IOException {
        return "# mine\n"
                + server.kubeconfig("auth-provider: {name: oidc, config: {idp-issuer-url: '" + server.url() + "/idp/',"
                        + " idp-certificate-authority: ca.crt, client-id: bob, client-secret: sesame, id-token: "
                        + firstToken + ", refresh-token: 'renewal-0'}}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_token_is_used_until_it_expires_and_only_the_tokens_change_in_the_file(boolean isInForm) throws IOException {
        wantsSecretInForm = isInForm;
        var client = clientOf(kubeconfig());
        assertReadsPod(client);
        assertThat(refreshes).hasValue(0);

        for (var round = 1; round <= 2; round++) {
            clock.advance(Duration.ofHours(2));
            assertReadsPod(client);
            assertThat(Files.readString(folder.resolve("config")))
                    .isEqualTo(kubeconfig()
                            .replace(firstToken, '"' + lastToken + '"')
                            .replace("'renewal-0'", "\"renewal-" + round + '"'));
        }
        assertThat(redaction.redact("saw renewal-2")).startsWith("saw [redacted");
    }

    @Test
    void two_clients_of_one_user_spend_the_refresh_token_once() throws IOException {
        var choice = new KubeconfigChoice(Optional.of(write("config", kubeconfig())), Optional.empty());
        var clients = List.of(clientOf(choice), clientOf(choice));
        clock.advance(Duration.ofHours(2));

        clients.stream()
                .map(client -> Deadline.start(() -> client.get(POD, Await.DEADLINE)))
                .toList()
                .forEach(call -> Await.result("a call", call));

        assertThat(refreshes).hasValue(1);
    }

    @Test
    void a_login_that_cannot_be_renewed_says_why_and_leaves_the_file_alone() throws IOException {
        clock.advance(Duration.ofHours(2));
        var revoked = kubeconfig().replace("renewal-0", "revoked");
        assertThat(failureOf(() -> clientOf(revoked).get(POD, Await.DEADLINE)).why())
                .endsWith("its provider answers with HTTP 400 (invalid_grant)");
        assertThat(folder.resolve("config")).hasContent(revoked);

        var without = kubeconfig().replace("refresh-token", "other");
        assertThat(failureOf(() -> clientOf(without).get(POD, Await.DEADLINE)).why())
                .endsWith("has neither a valid id-token nor a refresh-token");

        var untrusted = kubeconfig().replace("idp-certificate-authority", "other");
        assertThat(failureOf(() -> clientOf(untrusted).get(POD, Await.DEADLINE)).why())
                .contains("I cannot reach its provider", "unknown authority");
        assertThat(refreshes).hasValue(0);
    }
}
