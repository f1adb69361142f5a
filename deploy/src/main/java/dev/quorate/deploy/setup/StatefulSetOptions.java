package dev.quorate.deploy.setup;

import dev.quorate.deploy.config.KubernetesSettings.SecretLogin;
import dev.quorate.deploy.config.KubernetesSettings.TlsSecret;
import dev.quorate.kubernetes.api.KubeconfigChoice;
import java.util.Optional;

/// The command-line options that name a StatefulSet. Its name and the namespace are valid names of Kubernetes.
public record StatefulSetOptions(
        String name,
        Optional<String> namespace,
        KubeconfigChoice kubeconfig,
        Optional<String> container,
        Optional<TlsSecret> tls,
        Optional<SecretLogin> login) {}
