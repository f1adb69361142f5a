package dev.quorate.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorate.core.network.JavaProxyDefaults;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.kubernetes.api.fake.FakeApiServer;
import dev.quorate.kubernetes.api.fake.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A fake API server for each test, and clients for it.
abstract class ApiFixture {
    static final String POD = "/api/v1/namespaces/store/pods/etcd-0";
    static final String WITH_TOKEN = "token: " + FakeApiServer.TOKEN;

    /// For a wait that is meant to expire.
    static final Duration BRIEFLY = Duration.ofSeconds(2);

    final SettableClock clock = new SettableClock(Instant.parse("2030-01-01T00:00:00Z"));
    final Redactor redaction = new Redactor();
    final Map<String, String> environment = new HashMap<>();
    private final List<KubernetesClient> clients = new ArrayList<>();

    @TempDir
    Path folder;

    TestAuthority authority;
    FakeApiServer server;

    @BeforeAll
    static void startAsTheBotDoes() {
        JavaProxyDefaults.overrideJvmDefaults();
    }

    @BeforeEach
    void startServer() throws IOException {
        authority = TestAuthority.create(folder);
        server = new FakeApiServer(authority);
        server.on(POD, exchange -> exchange.answer(200, "{\"spec\": {\"nodeName\": \"node2\"}}"));
    }

    @AfterEach
    void stopServer() throws IOException {
        clients.forEach(KubernetesClient::close);
        server.close();
    }

    Path write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    KubernetesClient clientOf(String kubeconfig) throws IOException {
        return clientOf(new KubeconfigChoice(Optional.of(write("config", kubeconfig)), Optional.empty()));
    }

    KubernetesClient clientOf(KubeconfigChoice choice) throws KubernetesException {
        var client = new KubernetesClient(Kubeconfig.read(choice, environment, folder), environment, clock, redaction);
        clients.add(client);
        return client;
    }

    KubernetesClient clientAs(String user) throws IOException {
        return clientOf(server.kubeconfig(user));
    }

    static void assertReadsPod(KubernetesClient client) throws KubernetesException {
        assertThat(client.get(POD, Await.DEADLINE).at("/spec/nodeName").asText())
                .isEqualTo("node2");
    }

    static KubernetesException failureOf(Callable<?> call) {
        var failure = catchThrowableOfType(KubernetesException.class, call::call);
        assertThat(failure).isNotNull();
        return failure;
    }
}
