package dev.quorate.deploy.setup;

import java.nio.file.Path;
import java.util.Optional;

/// The command-line options that say how to reach a cluster.
public record ConnectionOptions(
        Optional<String> endpoints,
        Optional<Path> inventory,
        Optional<Path> certificates,
        Optional<Path> ca,
        Optional<Path> cert,
        Optional<Path> key,
        Optional<String> user,
        Optional<Path> passwordFile,
        Optional<StatefulSetOptions> statefulSet) {
    public boolean namesCluster() {
        return endpoints.isPresent() || inventory.isPresent() || certificates.isPresent() || statefulSet.isPresent();
    }

    public ConnectionOptions withEndpoint(String endpoint) {
        return new ConnectionOptions(
                Optional.of(endpoint), inventory, certificates, ca, cert, key, user, passwordFile, statefulSet);
    }
}
