package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Reads from one API server.
public final class KubernetesClient implements KubernetesReader, AutoCloseable {
    private KubernetesClient() {}

    public static KubernetesClient of(
            KubeconfigChoice choice, Map<String, String> environment, Clock clock, Redactor redaction)
            throws KubernetesException {
        throw new UnsupportedOperationException();
    }

    public Optional<String> defaultNamespace() {
        throw new UnsupportedOperationException();
    }

    public boolean isInCluster() {
        throw new UnsupportedOperationException();
    }

    public void logIn(Duration deadline) throws KubernetesException {
        throw new UnsupportedOperationException();
    }

    @Override
    public JsonNode get(String path, Duration deadline) throws KubernetesException {
        throw new UnsupportedOperationException();
    }

    @Override
    public String getText(String path, Duration deadline) throws KubernetesException {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
}
