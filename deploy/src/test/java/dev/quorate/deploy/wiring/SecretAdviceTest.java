package dev.quorate.deploy.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.kubernetes.StatefulSetLayout;
import dev.quorate.kubernetes.api.KubernetesException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SecretAdviceTest {
    @Test
    void the_servers_certificate_is_only_the_last_resort() throws KubernetesException {
        assertThat(adviceWith("").askForTls())
                .containsSubsequence(
                        "Add `--tls-secret SECRET`",
                        "`--ca-secret certs/ca.crt`",
                        "`kubectl -n store get secrets`",
                        "server's own certificate: `--tls-secret certs/ca.crt,server.pem,server-key.pem`");
    }

    @Test
    void the_certificate_of_etcdctl_in_the_pod_is_proposed() throws KubernetesException {
        assertThat(adviceWith("""
            {"name": "ETCDCTL_CERT", "value": "/client/tls.crt"}, {"name": "ETCDCTL_KEY", "value": "/client/tls.key"}
            """).askForTls())
                .contains("Add `--tls-secret root/tls.crt,tls.key` and `--ca-secret certs/ca.crt`.")
                .doesNotContain("server.pem");
    }

    @Test
    void a_denied_certificate_is_named_before_a_password_is_asked_for() throws KubernetesException {
        assertThat(adviceWith("").askForUser(Optional.of("server")))
                .containsSubsequence("common name server", "--tls-secret", "If etcd has passwords")
                .doesNotContain("requires a password");
        assertThat(adviceWith("").askForUser(Optional.empty())).startsWith("etcd requires a password.");
    }

    private static SecretAdvice adviceWith(String variables) throws KubernetesException {
        var api = new ScriptedKubernetes();
        api.put("statefulsets/etcd", """
            {"spec": {"serviceName": "etcd", "template": {"spec": {
              "containers": [{"name": "etcd", "env": [%s],
                "command": ["etcd", "--trusted-ca-file=/pki/ca.crt", "--cert-file=/pki/server.pem",
                  "--key-file=/pki/server-key.pem"],
                "volumeMounts": [{"name": "a", "mountPath": "/pki"}, {"name": "b", "mountPath": "/client"}]}],
              "volumes": [{"name": "a", "secret": {"secretName": "certs"}},
                {"name": "b", "secret": {"secretName": "root"}}]}}}}
            """.formatted(variables));
        return SecretAdvice.forFlags(StatefulSetLayout.read(
                api, new StatefulSetName("store", "etcd"), Optional.empty(), Duration.ofSeconds(30)));
    }
}
