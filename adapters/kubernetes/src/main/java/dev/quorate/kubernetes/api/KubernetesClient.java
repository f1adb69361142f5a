package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/// Sends requests to one API server, and opens WebSockets through it. Thread-safe.
public final class KubernetesClient implements KubernetesReader, KubernetesWriter, AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    static final int MAX_ANSWER_BYTES = 16 << 20;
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
        failures = new ApiFailures(route.toString(), config.isInCluster(), redaction);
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

    /// Gets the credentials and opens a connection, so that this does not count against later deadlines. An exec
    /// plugin may take long, or ask the user.
    public void logIn(Duration deadline) throws KubernetesException {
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
        var until = Deadline.after(deadline);
        return request(call, until, (http, url, headers) -> {
            var request = call.newRequest(url);
            headers.forEach(header -> request.header(header.getKey(), header.getValue()));
            var body = HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8);
            var pending = http.sendAsync(request.build(), HttpResponse.BodyHandlers.limiting(body, MAX_ANSWER_BYTES));
            try {
                return Answer.of(until.await(pending));
            } finally {
                pending.cancel(true);
            }
        });
    }

    /// The listener must abort a WebSocket that opens after this call has failed.
    void openWebSocket(String path, String protocol, WebSocket.Listener listener, Deadline until)
            throws KubernetesException {
        var _ = request(ApiCall.get(path), until, (http, url, headers) -> {
            var request = http.newWebSocketBuilder().subprotocols(protocol).connectTimeout(until.remaining());
            headers.forEach(header -> request.header(header.getKey(), header.getValue()));
            try {
                var _ = until.await(
                        request.buildAsync(URI.create(url.toString().replaceFirst("http", "ws")), listener));
                return new Answer(true, 101, "", "");
            } catch (WebSocketHandshakeException e) {
                var answer = Answer.of(e.getResponse());
                return new Answer(false, answer.code(), answer.body(), answer.retryAfter());
            }
        });
    }

    /// As with kubectl, a server without TLS gets no credentials.
    ClientIdentity fetchIdentity(Deadline until) throws KubernetesException {
        return route.isTls() ? credentials.fetch(until) : ClientIdentity.NONE;
    }

    private interface Exchange {
        Answer run(HttpClient http, URI url, List<Map.Entry<String, String>> headers) throws IOException;
    }

    private record Answer(boolean isSuccess, int code, String body, String retryAfter) {
        static Answer of(HttpResponse<?> response) {
            return new Answer(
                    response.statusCode() / 100 == 2,
                    response.statusCode(),
                    response.body() instanceof String text ? text : "",
                    response.headers().firstValue("Retry-After").orElse(""));
        }
    }

    /// Tries a second time after a 429, and after a 401 if there are other credentials by then.
    private String request(ApiCall call, Deadline until, Exchange exchange) throws KubernetesException {
        var identity = fetchIdentity(until);
        var answer = send(call, identity, until, exchange);
        if (answer.code() == 401 || answer.code() == 429) {
            var next = fetchIdentity(until);
            if (answer.code() == 429 || !next.equals(identity)) {
                answer = send(call, next, until, exchange);
            }
        }
        if (!answer.isSuccess()) {
            throw failures.ofAnswer(answer.code(), answer.body(), call);
        }
        return answer.body();
    }

    private Answer send(ApiCall call, ClientIdentity identity, Deadline until, Exchange exchange)
            throws KubernetesException {
        awaitTurn(until);
        var headers = new ArrayList<>(credentials.listHeaders(identity));
        route.proxyLogin().ifPresent(login -> headers.add(Map.entry("Proxy-Authorization", login)));
        var node = askForNodeIfLate(call.path(), until);
        try {
            var answer = exchange.run(route.clientFor(identity), route.locate(call.path(), until), headers);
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
            var isLate = e instanceof SocketTimeoutException || e instanceof HttpTimeoutException;
            throw isLate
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
