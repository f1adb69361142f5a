package dev.quorate.deploy.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.config.KubernetesSettings;
import dev.quorate.deploy.config.KubernetesSettings.SecretLogin;
import dev.quorate.deploy.config.KubernetesSettings.TlsSecret;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.kubernetes.SecretKey;
import dev.quorate.kubernetes.SecretReader;
import dev.quorate.kubernetes.api.KubeconfigChoice;
import dev.quorate.kubernetes.api.KubernetesException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretCredentialsTest {
    private final ScriptedKubernetes api = new ScriptedKubernetes();
    private final SettableClock clock = new SettableClock(Instant.EPOCH);
    private final Redactor redaction = new Redactor();

    @Test
    void a_secret_that_cannot_be_read_is_the_fault_of_kubernetes_until_it_can(@TempDir Path folder) {
        var secrets = naming("etcd");
        var access = new EtcdAccess(
                secrets.tls(), secrets.login(), folder, new SharedEventLoops(), Optional.empty(), secrets);
        try (var etcd = new EtcdApiRouter(access, clock)) {
            var view = (EndpointView.Silent) etcd.poll(new Url("https", "127.0.0.1", 1), Duration.ofSeconds(5));
            assertThat(view.kind()).isEqualTo(EndpointView.Silence.TUNNEL);
            assertThat(view.why()).isEqualTo("I cannot read the Secret etcd from Kubernetes: no right to secrets/etcd");
        }
        store("first", "ca.crt", "password");
        clock.advance(Duration.ofSeconds(5));
        assertThat(secrets.fetch()).isEmpty();
        assertThat(secrets.tls().orElseThrow().client()).isEmpty();
    }

    @Test
    void a_renewed_secret_is_used_and_hidden() throws IOException {
        var secrets = naming("etcd");
        var tls = secrets.tls().orElseThrow();
        var login = secrets.login().orElseThrow();
        store("first", "ca.crt", "tls.crt", "tls.key", "password");
        secrets.read();
        store("second", "ca.crt", "tls.crt", "tls.key", "password");
        clock.advance(Duration.ofMinutes(1));
        secrets.read();

        assertThat(tls.ca().read()).isEqualTo("second value of ca.crt");
        assertThat(tls.client().orElseThrow().key().read()).isEqualTo("second value of tls.key");
        assertThat(login.password().get()).isEqualTo("second value of password");
        assertThat(redaction.redact("second value of password, second value of tls.key"))
                .doesNotContain("second");
    }

    @Test
    void the_keys_may_have_other_names() throws IOException {
        var secrets = naming("etcd/ca.pem,cert.pem,key.pem");
        store("first", "ca.pem", "cert.pem", "key.pem", "password");
        secrets.read();
        var client = secrets.tls().orElseThrow().client().orElseThrow();
        assertThat(client.certificate().read()).isEqualTo("first value of cert.pem");
        assertThat(client.key().name()).isEqualTo("key.pem in the Secret etcd");
    }

    @Test
    void the_ca_may_be_in_another_secret() throws IOException {
        store("client", "tls.crt", "tls.key", "password");
        storeIn("certs", "server", "ca.crt", "ca.key", "tls.crt", "tls.key");
        assertThatThrownBy(naming("etcd")::read)
                .isInstanceOfSatisfying(
                        KubernetesException.class, e -> assertThat(e.instead()).contains("--ca-secret"));

        var secrets = naming("etcd", TlsSecret.parseCa("certs"));
        secrets.read();

        var tls = secrets.tls().orElseThrow();
        assertThat(tls.ca().read()).isEqualTo("server value of ca.crt");
        assertThat(tls.client().orElseThrow().certificate().read()).isEqualTo("client value of tls.crt");
        assertThat(redaction.redact("client value of tls.key")).doesNotContain("client value");
    }

    private SecretCredentials naming(String tls) {
        return naming(tls, Optional.empty());
    }

    private SecretCredentials naming(String tls, Optional<SecretKey> ca) {
        var settings = new KubernetesSettings(
                new StatefulSetName("store", "etcd"),
                new KubeconfigChoice(Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty(),
                TlsSecret.parse(tls, ca),
                SecretLogin.parse(Optional.empty(), "etcd/password"),
                Optional.empty());
        return new SecretCredentials(settings, new SecretReader(api, "store", clock), redaction, clock);
    }

    private void store(String version, String... keys) {
        storeIn("etcd", version, keys);
    }

    private void storeIn(String secret, String version, String... keys) {
        var entries = Arrays.stream(keys).map(key -> {
            var value = (version + " value of " + key + "\n").getBytes(StandardCharsets.UTF_8);
            return "\"" + key + "\": \"" + Base64.getEncoder().encodeToString(value) + "\"";
        });
        api.put("secrets/" + secret, entries.collect(Collectors.joining(", ", "{\"data\": {", "}}")));
    }
}
