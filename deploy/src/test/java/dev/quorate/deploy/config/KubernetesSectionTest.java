package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kubernetes.SecretKey;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KubernetesSectionTest {
    private static final String REST = """
        store: sqlite:quorate.db
        people: {alice: {unix: alice, groups: [etcd-oncall]}}
        chats: {console: {socket: chat.sock}}
        """;

    @TempDir
    Path temporary;

    private static String cluster(String name, String kubernetes, String others) {
        return "  " + name + ": {rooms: [\"console:ops\"], kubernetes: {namespace: store, statefulset: etcd, "
                + kubernetes + "}, " + others + "}\n";
    }

    @Test
    void secrets_take_the_place_of_the_default_files_and_the_default_login_is_left_out() {
        var defaults = """
            defaults:
              ssh: {user: core, key: id_ed25519, known-hosts: known_hosts}
              tls: {ca: ca.pem}
              auth: {username: bot, password-file: etcd-password}
            clusters:
            """;
        var yaml = REST + defaults + cluster("a", "tls-secret: client, password-secret: root/pw", "watch: true");
        var cluster = ConfigurationFile.read(ConfigurationFolder.in(temporary).write(yaml))
                .clusters()
                .getFirst();

        assertThat(cluster.inventory().endpoints()).isEmpty();
        assertThat(cluster.ssh()).isEmpty();
        assertThat(cluster.tls()).isEmpty();
        assertThat(cluster.auth()).isEmpty();
        assertThat(cluster.kubernetes().orElseThrow().login())
                .contains(new KubernetesSettings.SecretLogin("bot", new SecretKey("root", "pw")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        context: a                                    | docker.io/library/busybox:1.37
        helper-image: "mirror.example:5000/a/tools:1" | mirror.example:5000/a/tools:1
        """)
    void a_configured_cluster_has_a_helper_image(String kubernetes, String image) {
        var yaml = REST + "clusters:\n" + cluster("a", kubernetes, "watch: true");
        var cluster = ConfigurationFile.read(ConfigurationFolder.in(temporary).write(yaml))
                .clusters()
                .getFirst();
        assertThat(cluster.kubernetes().orElseThrow().helperImage()).contains(image);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        context: a         | ssh: {user: core}                   | ssh: a cluster with `kubernetes` has no SSH login
        context: a         | hosts: {}                           | hosts: a cluster with `kubernetes` has no SSH login
        connect: ssh       | watch: true                         | write port-forward or direct
        container: Etcd    | watch: true                         | not a name of Kubernetes
        helper-image: Busy box | watch: true                     | not the name of an image
        ca-secret: a/b/c   | watch: true                         | not a Secret; write SECRET or SECRET/KEY
        ca-secret: a       | tls: {ca: ca.pem}                   | `kubernetes.ca-secret` names the certificates too
        ca-secret: a       | endpoints: ["http://etcd-0.e:2379"] | remove ca-secret
        tls-secret: a/b/c  | watch: true                         | not a Secret
        tls-secret: a      | tls: {ca: ca.pem}                   | names the certificates too
        tls-secret: a      | endpoints: ["http://etcd-0.e:2379"] | remove tls-secret
        password-secret: a | watch: true                         | write SECRET/KEY
        password-secret: a/b | auth: {password-file: etcd-password} | names the password too
        context: a         | endpoints: ["https://etcd-0.e:2379"] | write tls-secret: SECRET under kubernetes
        context: a         | endpoints: ["http://etcd.store:2379"] | not a pod of store/etcd
        """)
    void a_mistake_is_named(String kubernetes, String others, String complaint) {
        var yaml = REST + "clusters:\n" + cluster("a", kubernetes, others);
        assertThat(ConfigurationFolder.in(temporary).complaint(yaml))
                .contains(complaint)
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tls-secret: client, ca-secret: certs | client certs
        ca-secret: certs/ca.pem              | certs
        """)
    void the_ca_may_have_a_secret_of_its_own(String kubernetes, String secrets) {
        var yaml = REST + "clusters:\n" + cluster("a", kubernetes, "endpoints: [\"https://etcd-0.e:2379\"]");
        var cluster = ConfigurationFile.read(ConfigurationFolder.in(temporary).write(yaml))
                .clusters()
                .getFirst();
        assertThat(cluster.kubernetes().orElseThrow().secretNames()).containsExactly(secrets.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        etcd-0.etcd       | no complaint
        etcd-0.etcd.store | this endpoint is in a already
        """)
    void a_short_name_is_another_pod_in_another_namespace(String host, String complaint) {
        var endpoints = "endpoints: [\"http://" + host + ":2379\"]";
        var yaml = REST + "clusters:\n" + cluster("a", "connect: direct", endpoints)
                + cluster("b", "connect: direct", endpoints).replace("namespace: store", "namespace: shop");
        assertThat(ConfigurationFolder.in(temporary).complaint(yaml)).contains(complaint);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        context: us                  | no complaint
        context: eu                  | this endpoint is in a already
        """)
    void the_same_names_are_other_pods_only_through_another_context(String second, String complaint) {
        var endpoints = "endpoints: [\"http://etcd-0.etcd:2379\"]";
        var yaml = REST + "clusters:\n" + cluster("a", "context: eu", endpoints) + cluster("b", second, endpoints);
        var folder = ConfigurationFolder.in(temporary);
        assertThat(folder.complaint(yaml)).contains(complaint);
        assertThat(folder.complaint(yaml.replace("context:", "connect: direct, context:")))
                .contains("is in a already");
    }
}
