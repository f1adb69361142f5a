package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.deploy.wiring.KubernetesConnection;
import java.util.function.BiConsumer;

/// The section `kubernetes` of a new configuration. `append` takes a line and its comment.
record StatefulSetYaml(BiConsumer<String, String> append) {
    void write(StatefulSetDiscovery.Found found) {
        var settings = found.settings();
        append.accept("    kubernetes:", "The cluster runs as a StatefulSet.");
        writeKey("namespace", settings.set().namespace(), "Where the StatefulSet and its Secrets are.");
        writeKey("statefulset", settings.set().name(), "Its pods are the members.");
        var kubeconfig = settings.kubeconfig();
        kubeconfig.file().ifPresent(file -> writeKey("kubeconfig", file, "Remove this if the bot runs in a pod."));
        kubeconfig
                .context()
                .ifPresentOrElse(
                        context -> writeKey("context", context, "Remove this if the bot runs in a pod."),
                        () -> append.accept(
                                "      # context: NAME",
                                "Without this, the bot uses the kubeconfig's current context."));
        settings.container().ifPresent(container -> writeKey("container", container, "etcd's container."));
        append.accept(
                "      # helper-image: " + PodRepairFacts.DEFAULT_HELPER_IMAGE,
                "A repair adds a container with this image to the pod.");
        if (KubernetesConnection.isTls(found.layout())) {
            settings.tls().ifPresent(tls -> {
                writeKey("tls-secret", tls.format(), "The certificates, read again when renewed.");
                tls.ca().ifPresent(ca -> writeKey("ca-secret", ca.format(), "The Secret and the key with etcd's CA."));
            });
        }
        settings.login().ifPresent(login -> {
            writeKey("password-secret", login.password().format(), "The Secret and the key with the password.");
            append.accept(
                    "    auth: {username: " + new TextNode(login.username()) + "}",
                    "A user of etcd with the role root.");
        });
    }

    private void writeKey(String key, Object value, String comment) {
        append.accept("      " + key + ": " + new TextNode(value.toString()), comment);
    }
}
