package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;

/// Reads from an API server. A `path` begins with a slash, and may have a query. Each call ends within its deadline.
/// Thread-safe.
public interface KubernetesReader {
    JsonNode get(String path, Duration deadline) throws KubernetesException;

    /// Reads a pod's log.
    String getText(String path, Duration deadline) throws KubernetesException;
}
