package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Requests to one namespace that run side by side, and share one deadline.
final class Requests {
    private final KubernetesReader api;
    private final String namespace;
    private final Clock clock;
    private final Duration end;

    /// A tenth of the deadline is kept back, to answer with what has arrived.
    Requests(KubernetesReader api, String namespace, Clock clock, Duration deadline) {
        this.api = api;
        this.namespace = namespace;
        this.clock = clock;
        var within = NetworkDeadline.of(deadline);
        this.end = clock.elapsed().plus(within).minus(within.dividedBy(10));
    }

    /// For requests that may fail, and must leave time for the later ones.
    Requests withHalfTheTime() {
        return new Requests(api, namespace, clock, timeLeft().dividedBy(2));
    }

    /// For a request whose answer is still of use after this deadline.
    Requests withDeadline(Duration deadline) {
        return new Requests(api, namespace, clock, deadline);
    }

    static String pathOf(StatefulSetName set) {
        return "/apis/apps/v1/namespaces/" + set.namespace() + "/statefulsets/" + set.name();
    }

    static String pathOf(String namespace, String resource) {
        return "/api/v1/namespaces/" + namespace + "/" + resource;
    }

    Future<JsonNode> start(StatefulSetName set) {
        return Deadline.start(() -> api.get(pathOf(set), timeLeft()));
    }

    Future<JsonNode> start(String resource) {
        return Deadline.start(() -> api.get(pathOf(namespace, resource), timeLeft()));
    }

    Future<String> startText(String resource) {
        return Deadline.start(() -> api.getText(pathOf(namespace, resource), timeLeft()));
    }

    /// A request that ends within its deadline.
    @FunctionalInterface
    interface Call<T> {
        T send(Duration deadline) throws KubernetesException;
    }

    <T> Future<T> startCall(Call<T> call) {
        return Deadline.start(() -> call.send(timeLeft()));
    }

    JsonNode readVolume(String name) throws KubernetesException {
        return api.get("/api/v1/persistentvolumes/" + name, timeLeft());
    }

    /// Returns empty if there is no such object.
    Optional<JsonNode> find(Future<JsonNode> request) throws KubernetesException {
        try {
            return Optional.of(await(request));
        } catch (KubernetesException e) {
            if (e.kind() == Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    <T> T await(Future<T> request) throws KubernetesException {
        try {
            return request.get(timeLeft().toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof KubernetesException failure) {
                throw failure;
            }
            throw new IllegalStateException("a request to Kubernetes failed unexpectedly", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw noAnswer();
        } catch (TimeoutException _) {
            throw noAnswer();
        }
    }

    private static KubernetesException noAnswer() {
        return new KubernetesException(
                Kind.UNAVAILABLE,
                "the API server of Kubernetes did not answer in time",
                "Check it with `kubectl get --raw /readyz`.");
    }

    Duration timeLeft() {
        var left = end.minus(clock.elapsed());
        return left.isPositive() ? left : Duration.ofMillis(1);
    }
}
