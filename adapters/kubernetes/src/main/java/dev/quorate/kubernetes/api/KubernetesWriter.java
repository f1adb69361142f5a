package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.port.ContainerShell;
import java.time.Duration;

/// Changes objects through an API server. A `path` begins with a slash, and has no query. A request is sent again
/// only after a 401 or a 429. After any failure, see [KubernetesException#mayHaveActed]. Thread-safe.
public interface KubernetesWriter {
    /// Returns the object as admission has left it. If the patch has a `metadata.uid` that is not the object's, it
    /// fails as `INVALID` or `CONFLICT`.
    JsonNode patch(String path, JsonNode strategicMergePatch, boolean dryRun, Duration deadline)
            throws KubernetesException;

    /// Fails as `CONFLICT` if the object has another UID. `force` does not wait for the kubelet.
    void delete(String path, String uid, boolean force, boolean dryRun, Duration deadline) throws KubernetesException;

    boolean isAllowed(Right right, Duration deadline) throws KubernetesException;

    /// Sends nothing yet. A command needs `get` on `pods/exec`, and from Kubernetes 1.35 on also `create`.
    ContainerShell shell(String namespace, String pod, String container);
}
