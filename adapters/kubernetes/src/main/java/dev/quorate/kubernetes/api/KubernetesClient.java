package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.ApiServerRoute.Answer;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import okhttp3.Request;

/// Sends requests to one API server, and opens WebSockets through it. Thread-safe.
public final class KubernetesClient implements KubernetesReader, KubernetesWriter, AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long MAX_RETRY_AFTER_SECONDS = 60;

    /// The API server passes these requests on to a kubelet. The group is the pod's own path.
    private static final Pattern KUBELET_PATH = Pattern.compile("(.*/pods/[^/?]+)/(?:log|portforward|exec)\\b.*");

    private final Kubeconfig config;
    private final ApiServerRoute route;
    private final UserCredentials credentials;
    private final ApiFailures failures;
    private final Clock clock;

    /// After a 429, no request is sent before the clock's `elapsed` has reached this.
    private volatile Duration quietUntil;

    KubernetesClient(Kubeconfig config, Map<String, String> environment, Clock clock, Redactor redaction)
            throws KubernetesException {
        this.config = config;
        this.clock = clock;
        route = new ApiServerRoute(config.cluster(), environment);
        credentials = new UserCredentials(config, environment, clock, redaction);
        failures = new ApiFailures("the Kubernetes API server " + route, config.isInCluster(), redaction);
        quietUntil = clock.elapsed();
    }

    /// Reads files only, and opens no connection. As kubectl, it takes the named file, else those in `$KUBECONFIG`,
    /// else `~/.kube/config`, else the pod's service account.
    public static KubernetesClient of(
            KubeconfigChoice choice, Map<String, String> environment, Clock clock, Redactor redaction)
            throws KubernetesException {
        return new KubernetesClient(
                Kubeconfig.read(choice, environment, Kubeconfig.SERVICE_ACCOUNT), environment, clock, redaction);
    }

    /// The namespace of the context, or of the service account.
    public Optional<String> defaultNamespace() {
        return config.namespace();
    }

    /// Whether it uses the pod's service account.
    public boolean isInCluster() {
        return config.isInCluster();
    }

    /// A plugin that has printed something, such as a device code, gets more time than `deadline`.
    void awaitCredentials(Duration deadline) throws KubernetesException {
        try {
            var _ = fetchIdentity(Deadline.after(deadline));
        } catch (KubernetesException e) {
            if (!credentials.isPrompting()) {
                throw e;
            }
            var _ = fetchIdentity(Deadline.after(ExecPlugin.LONGEST_RUN));
        }
    }

    /// Gets the credentials and opens a connection, so that this does not count against later deadlines. An exec
    /// plugin may take long, or ask the user.
    public void logIn(Duration deadline) throws KubernetesException {
        awaitCredentials(deadline);
        try {
            var _ = getText("/version", deadline);
        } catch (KubernetesException e) {
            if (e.kind() != Kind.FORBIDDEN) {
                throw e;
            }
        }
    }

    @Override
    public JsonNode get(String path, Duration deadline) throws KubernetesException {
        return fetchJson(ApiCall.get(path), deadline);
    }

    @Override
    public JsonNode patch(String path, JsonNode strategicMergePatch, boolean dryRun, Duration deadline)
            throws KubernetesException {
        return fetchJson(ApiCall.patch(path, strategicMergePatch, dryRun), deadline);
    }

    @Override
    public void delete(String path, String uid, boolean force, boolean dryRun, Duration deadline)
            throws KubernetesException {
        var _ = fetchJson(ApiCall.delete(path, uid, force, dryRun), deadline);
    }

    @Override
    public boolean isAllowed(Right right, Duration deadline) throws KubernetesException {
        return fetchJson(ApiCall.review(right), deadline).at("/status/allowed").booleanValue();
    }

    @Override
    public ContainerShell shell(String namespace, String pod, String container) {
        return new ExecShell(this, failures, namespace, pod, container);
    }

    private JsonNode fetchJson(ApiCall call, Duration deadline) throws KubernetesException {
        var text = fetchText(call, deadline);
        try {
            return JSON.readValue(text, JsonNode.class);
        } catch (JsonProcessingException _) {
            throw call.leaveInDoubt(failures.unavailable("does not answer with JSON"));
        }
    }

    @Override
    public String getText(String path, Duration deadline) throws KubernetesException {
        return fetchText(ApiCall.get(path), deadline);
    }

    private String fetchText(ApiCall call, Duration deadline) throws KubernetesException {
        var answer = request(call, Deadline.after(deadline), call::addTo);
        if (answer.code() / 100 != 2) {
            throw failures.ofAnswer(answer.code(), answer.body(), call);
        }
        return answer.body();
    }

    ChannelSocket openWebSocket(String path, String protocol, Deadline until) throws KubernetesException {
        var call = ApiCall.get(path);
        var answer = request(call, until, request -> ChannelSocket.askForUpgrade(request, protocol));
        return answer.socket().orElseThrow(() -> failures.ofAnswer(answer.code(), answer.body(), call));
    }

    /// As with kubectl, a server without TLS gets no credentials.
    ClientIdentity fetchIdentity(Deadline until) throws KubernetesException {
        return route.isTls() ? credentials.fetch(until) : ClientIdentity.NONE;
    }

    /// Tries a second time after a 429, and after a 401 if there are other credentials by then.
    private Answer request(ApiCall call, Deadline until, Consumer<Request.Builder> content) throws KubernetesException {
        var identity = fetchIdentity(until);
        var answer = send(call, identity, until, content);
        if (answer.code() == 401 || answer.code() == 429) {
            var next = fetchIdentity(until);
            if (answer.code() == 429 || !next.equals(identity)) {
                answer = send(call, next, until, content);
            }
        }
        return answer;
    }

    private Answer send(ApiCall call, ClientIdentity identity, Deadline until, Consumer<Request.Builder> content)
            throws KubernetesException {
        awaitTurn(until);
        var request = route.newRequest(call.path());
        credentials.listHeaders(identity).forEach(header -> request.addHeader(header.getKey(), header.getValue()));
        content.accept(request);
        var node = askForNodeIfLate(call.path(), until);
        try {
            var answer = route.send(request.build(), identity, until);
            if (answer.code() == 401) {
                credentials.reject(identity);
            } else if (answer.code() == 429) {
                var seconds = answer.retryAfter().matches("[0-9]{1,9}") ? Long.parseLong(answer.retryAfter()) : 1;
                quietUntil = clock.elapsed().plusSeconds(Math.clamp(seconds, 1, MAX_RETRY_AFTER_SECONDS));
            }
            return answer;
        } catch (KubernetesException e) {
            throw e;
        } catch (IOException e) {
            throw e instanceof SocketTimeoutException
                            && node.state() == Future.State.SUCCESS
                            && !node.resultNow().isEmpty()
                    ? failures.ofSilentKubelet(node.resultNow(), until)
                    : failures.ofConnection(e, until, call);
        } finally {
            node.cancel(true);
        }
    }

    /// A kubelet that hangs looks like an API server that hangs. So after half of the time this asks for the pod,
    /// which the API server answers by itself.
    private Future<String> askForNodeIfLate(String path, Deadline until) {
        var pod = KUBELET_PATH.matcher(path);
        if (!pod.matches()) {
            return CompletableFuture.completedFuture("");
        }
        return Deadline.start(() -> {
            Thread.sleep(until.remaining().dividedBy(2));
            return get(pod.group(1), until.remaining()).at("/spec/nodeName").asText();
        });
    }

    private void awaitTurn(Deadline until) throws KubernetesException {
        var wait = quietUntil.minus(clock.elapsed());
        // The request itself needs time too, and a timeout would hide the 429.
        if (wait.multipliedBy(3).dividedBy(2).compareTo(until.remaining()) > 0) {
            throw failures.throttled();
        }
        try {
            if (wait.isPositive()) {
                clock.pause(wait);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failures.throttled();
        }
    }

    @Override
    public void close() {
        credentials.close();
        route.close();
    }
}
