package dev.quorate.deploy.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.PodHosts;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Serves the trimmed answers of a real Kubernetes 1.34, from one folder in the resources `statefulset`.
///
/// A document is named as its file, without the extension: `statefulset`, `service`, `events`, `pod-etcd-1`,
/// `claim-etcd-1`, `log-etcd-1` or `previous-etcd-1`. `PodHosts` keeps the first two for a second of its clock.
public final class RecordedKubernetes implements KubernetesReader {
    public static final StatefulSetName SET = new StatefulSetName("store", "etcd");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String EVENTS = "events?fieldSelector=involvedObject.uid%3D";

    private final String fault;
    private final Map<String, String> changed = new ConcurrentHashMap<>();
    private final Map<String, Kind> failures = new ConcurrentHashMap<>();

    public RecordedKubernetes(String fault) {
        this.fault = fault;
    }

    public static Address addressOf(String pod) {
        return new Address(pod + ".etcd.store.svc.cluster.local");
    }

    /// Returns the time just after the recording, for the clock of a test.
    public Instant recordedAt() {
        return Instant.parse(findText("recorded-at").orElseThrow().strip());
    }

    public PodHosts hosts(Clock clock) {
        return new PodHosts(this, Optional.empty(), SET, Optional.empty(), Optional.empty(), clock, new Redactor());
    }

    public String read(String document) {
        return findText(document).orElseThrow();
    }

    /// Changes a JSON document, as in `edit("statefulset", set -> set.withObject("/spec").put("replicas", 5))`.
    public RecordedKubernetes edit(String document, Consumer<ObjectNode> change) {
        var json = parse(read(document));
        change.accept(json);
        return replace(document, json.toString());
    }

    /// Each line of a log must begin with a timestamp.
    public RecordedKubernetes replace(String document, String text) {
        changed.put(document, text);
        return this;
    }

    /// Fails the requests for all documents whose names begin like this. `NOT_FOUND` makes an object disappear.
    public RecordedKubernetes fail(String prefix, Kind kind) {
        failures.put(prefix, kind);
        return this;
    }

    @Override
    public JsonNode get(String path, Duration deadline) throws KubernetesException {
        var json = parse(getText(path, deadline));
        if (path.contains(EVENTS)) {
            var uid = path.substring(path.indexOf(EVENTS) + EVENTS.length());
            var all = json.path("items");
            var selected = json.putArray("items");
            for (var event : all) {
                if (uid.equals(event.at("/involvedObject/uid").asText())) {
                    selected.add(event);
                }
            }
        }
        return json;
    }

    @Override
    public String getText(String path, Duration deadline) throws KubernetesException {
        var document = documentAt(path);
        for (var failure : failures.entrySet()) {
            if (document.startsWith(failure.getKey())) {
                throw refuse(document, failure.getValue());
            }
        }
        var isOnLostNode = fault.startsWith("lost-node") && document.endsWith("etcd-1");
        var missingLog = isOnLostNode ? Kind.NODE_UNREACHABLE : Kind.BAD_REQUEST;
        return findText(document)
                .orElseThrow(() -> refuse(document, path.contains("/log?") ? missingLog : Kind.NOT_FOUND));
    }

    private static String documentAt(String path) {
        return path.replaceFirst("^/(api|apis/apps)/v1/namespaces/store/", "")
                .replaceFirst("^statefulsets/etcd$", "statefulset")
                .replaceFirst("^services/etcd$", "service")
                .replaceFirst("^events\\?.*", "events")
                .replaceFirst("^persistentvolumeclaims/data-", "claim-")
                .replaceFirst("^pods/([^/]+)/log\\?.*previous=true.*", "previous-$1")
                .replaceFirst("^pods/([^/]+)/log\\?.*", "log-$1")
                .replaceFirst("^pods/", "pod-");
    }

    private static KubernetesException refuse(String document, Kind kind) {
        return new KubernetesException(
                kind, "Kubernetes answers " + kind + " for " + document, "Check the API server.");
    }

    private Optional<String> findText(String document) {
        return Optional.ofNullable(changed.get(document))
                .or(() -> readFile(document + ".json"))
                .or(() -> readFile(document + ".txt"));
    }

    private Optional<String> readFile(String name) {
        try (var file = RecordedKubernetes.class.getResourceAsStream("/statefulset/" + fault + "/" + name)) {
            return file == null
                    ? Optional.empty()
                    : Optional.of(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode parse(String text) {
        try {
            return JSON.readValue(text, ObjectNode.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
