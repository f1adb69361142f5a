package dev.quorate.kubernetes;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// An API server with the StatefulSet `store/etcd`. Documents are JSON, with single quotes and bare names allowed.
final class InMemoryKubernetes implements KubernetesReader {
    static final StatefulSetName SET = new StatefulSetName("store", "etcd");
    static final Duration DEADLINE = Duration.ofSeconds(30);
    static final String PLAIN = "{name:'etcd', image:'etcd:v3.6.4', command:['etcd','--data-dir=/data/db'],"
            + " volumeMounts:[{name:'data', mountPath:'/data'}]}";
    static final String READY = """
        conditions:[{type:'Ready', status:'True'}, {type:'ContainersReady', status:'True'}],
        containerStatuses:[{name:'etcd', state:{running:{startedAt:'2026-03-01T10:00:05Z'}}}]\
        """;
    static final String CRASHING = """
        conditions:[{type:'Ready', status:'False', lastTransitionTime:'2026-03-01T10:05:00Z'}],
        containerStatuses:[{name:'proxy', restartCount:9}, {name:'etcd', restartCount:2,
          state:{waiting:{reason:'CrashLoopBackOff', message:'back-off 20s'}},
          lastState:{terminated:{exitCode:137, reason:'OOMKilled',
            startedAt:'2026-03-01T10:04:00Z', finishedAt:'2026-03-01T10:05:00Z'}}}]\
        """;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    final SettableClock clock = new SettableClock(Instant.parse("2026-03-01T11:00:00Z"));
    final List<String> asked = new CopyOnWriteArrayList<>();
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();

    @FunctionalInterface
    interface Answer {
        String give(Duration deadline) throws KubernetesException;
    }

    InMemoryKubernetes() {
        putSet("", PLAIN, "");
        put("services/peers", "{spec:{publishNotReadyAddresses:true}}");
        put(
                "persistentvolumeclaims/data-etcd-1",
                "{metadata:{uid:'claim-uid'}, spec:{volumeName:'disk-2'}, status:{phase:'Bound'}}");
        List.of("set-uid", "pod-uid", "claim-uid").forEach(uid -> putEvents(uid, ""));
    }

    /// `more` are further fields of its `spec`, each with a comma after it. They override the usual ones.
    void putSet(String more, String containers, String volumes) {
        put("statefulsets/etcd", """
            {metadata:{uid:'set-uid'}, status:{currentRevision:'etcd-a', updateRevision:'etcd-b'},
             spec:{replicas:3, serviceName:'peers', %s volumeClaimTemplates:[{metadata:{name:'data'}}],
              template:{metadata:{annotations:{service:'peers'}}, spec:{containers:[%s], volumes:[%s]}}}}\
            """.formatted(more, containers, volumes));
    }

    void putPod(String status) {
        putPod(PLAIN, "node2", status);
    }

    void putPod(String containers, String node, String status) {
        put("pods/etcd-1", """
            {metadata:{name:'etcd-1', namespace:'store', uid:'pod-uid', creationTimestamp:'2026-03-01T10:00:00Z',
              labels:{'controller-revision-hash':'etcd-a'}},
             spec:{nodeName:'%s', containers:[%s],
              volumes:[{name:'data', persistentVolumeClaim:{claimName:'data-etcd-1'}}]},
             status:{podIP:'10.244.2.2', %s}}\
            """.formatted(node, containers, status));
    }

    void putEvents(String uid, String events) {
        put(eventsOf(uid), "{items:[" + events + "]}");
    }

    static String eventsOf(String uid) {
        return "events?fieldSelector=involvedObject.uid%3D" + uid;
    }

    void put(String resource, String text) {
        answer(resource, _ -> text);
    }

    void fail(String resource, Kind kind) {
        answer(resource, _ -> {
            throw new KubernetesException(kind, kind + " for " + resource.split("[/?]", 2)[0], "Ask the admin.");
        });
    }

    void answer(String resource, Answer answer) {
        answers.put(resource, answer);
    }

    PodHosts hosts() {
        return new PodHosts(this, Optional.empty(), SET, Optional.empty(), Optional.of("prod"), clock, new Redactor());
    }

    HostView observe() {
        return observe(hosts(), "etcd-1");
    }

    static HostView observe(PodHosts hosts, String pod) {
        return hosts.observe(new Address(pod + ".peers.store.svc"), Optional.empty(), DEADLINE);
    }

    PodFacts pod() {
        return observe().pod().orElseThrow();
    }

    @Override
    public JsonNode get(String path, Duration deadline) throws KubernetesException {
        var text = getText(path, deadline);
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String getText(String path, Duration deadline) throws KubernetesException {
        var group = path.contains("/statefulsets/") ? "/apis/apps/v1" : "/api/v1";
        var resource = path.replace(group + "/namespaces/store/", "");
        asked.add(resource);
        var answer = answers.get(resource);
        if (answer == null) {
            throw new KubernetesException(Kind.NOT_FOUND, "there is no " + resource, "Check the name.");
        }
        return answer.give(deadline);
    }
}
