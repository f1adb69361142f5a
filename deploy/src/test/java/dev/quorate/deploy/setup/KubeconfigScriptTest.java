package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.deploy.config.KubernetesSettings;
import dev.quorate.kubernetes.api.KubeconfigChoice;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class KubeconfigScriptTest {
    @Test
    void the_script_asks_the_cluster_that_init_has_seen_and_gives_the_file_to_the_service() {
        var settings = new KubernetesSettings(
                new StatefulSetName("store", "etcd"),
                new KubeconfigChoice(Optional.of(Path.of("/home/a b/config")), Optional.of("it's $prod")),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(new KubeconfigScript(settings, Path.of("/etc/my bot/kubeconfig"), Optional.of("quorate")).render())
                .contains(
                        "file='/etc/my bot/kubeconfig'\n",
                        "kubectl --kubeconfig '/home/a b/config' --context 'it'\\''s $prod' --namespace store ",
                        "\nchown quorate \"$file\"\n");
    }
}
