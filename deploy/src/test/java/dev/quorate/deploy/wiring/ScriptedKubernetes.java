package dev.quorate.deploy.wiring;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// An API server with the StatefulSet store/etcd and its first pod. It forbids whatever it was not given.
public final class ScriptedKubernetes implements KubernetesReader {
    private static final String SPEC = """
        {"containers": [{"name": "etcd", "image": "etcd:v3.6.1",
          "command": ["etcd", "--listen-client-urls=https://0.0.0.0:2379", "--cert-file=/tls/tls.crt"],
          "volumeMounts": [{"name": "tls", "mountPath": "/tls"}]}],
         "volumes": [{"name": "tls", "secret": {"secretName": "etcd-server"}}], "nodeName": "node1"}
        """;
    public static final String STATEFULSET = """
        {"metadata": {"name": "etcd"}, "spec": {"replicas": 1, "serviceName": "etcd", "template": {"spec": %s}}}
        """.formatted(SPEC);

    private final Map<String, String> answers = new ConcurrentHashMap<>();

    public ScriptedKubernetes() {
        put("statefulsets/etcd", STATEFULSET);
        put("pods/etcd-0", """
            {"metadata": {"name": "etcd-0", "uid": "u0"}, "spec": %s,
             "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
            """.formatted(SPEC));
    }

    public void put(String resource, String answer) {
        answers.put(resource, answer);
    }

    @Override
    public JsonNode get(String path, Duration deadline) throws KubernetesException {
        try {
            return new ObjectMapper().readTree(getText(path, deadline));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String getText(String path, Duration deadline) throws KubernetesException {
        var resource = path.replaceFirst(".*/namespaces/store/", "").replaceFirst("\\?.*", "");
        var answer = answers.get(resource);
        if (answer == null) {
            throw new KubernetesException(KubernetesException.Kind.FORBIDDEN, "no right to " + resource, "Grant it.");
        }
        return answer;
    }
}
