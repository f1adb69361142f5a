package dev.quorate.kubernetes.api;

import java.io.IOException;
import java.time.Instant;

/// A way to get credentials that expire. `CachedLogin` calls it, from one thread at a time.
sealed interface Login extends AutoCloseable permits ExecPlugin, OidcLogin {
    String ADVICE = "Log in until `kubectl get pods` works with the same kubeconfig and user.";

    record Grant(ClientIdentity identity, Instant expiry) {}

    Grant run() throws IOException, InterruptedException;

    /// Whether the run that is under way has said something to a person, who may have to act on it.
    boolean isPrompting();

    /// `what` continues a sentence that begins with the login's name.
    KubernetesException fail(String what, String instead);

    /// Ends the run that is under way.
    @Override
    void close();
}
