package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.cluster.pods.StatefulSetFacts;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.testing.Await;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PodHostsTest {
    private final InMemoryKubernetes api = new InMemoryKubernetes();

    @Test
    void readsAHealthyPodWithoutItsEvents() {
        api.putPod(InMemoryKubernetes.READY);

        var view = api.observe();

        var facts = view.seen().orElseThrow();
        assertThat(List.of(facts.machineId(), facts.bootId(), facts.hostName()))
                .containsExactly("claim-uid", "pod-uid", "etcd-1");
        var pod = view.pod().orElseThrow();
        assertThat(pod.set())
                .isEqualTo(new StatefulSetFacts(
                        InMemoryKubernetes.SET,
                        Optional.of("prod"),
                        0,
                        3,
                        Optional.empty(),
                        true,
                        Optional.of(0),
                        "etcd-a",
                        "etcd-b",
                        "peers",
                        Optional.of(true)));
        assertThat(pod.claim())
                .contains(new PodFacts.Claim(
                        "data-etcd-1", "claim-uid", "Bound", Optional.of("disk-2"), false, Optional.empty()));
        assertThat(pod.status().orElseThrow().state()).isEqualTo(new PodFacts.Running(at("10:00:05")));
        assertThat(api.asked)
                .containsExactlyInAnyOrder(
                        "statefulsets/etcd",
                        "pods/etcd-1",
                        "services/peers",
                        "persistentvolumeclaims/data-etcd-1",
                        "/api/v1/persistentvolumes/disk-2");
    }

    @Test
    void readsTheCrashLoopOfEtcdAndNotThatOfASidecar() {
        api.putPod(InMemoryKubernetes.CRASHING);

        assertThat(api.pod().status())
                .contains(new PodFacts.Status(
                        "pod-uid",
                        Optional.of("node2"),
                        "etcd-a",
                        at("10:00:00"),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        false,
                        new PodFacts.Waiting("CrashLoopBackOff", "back-off 20s"),
                        Optional.of(new PodFacts.Exited(137, "OOMKilled", at("10:04:00"), at("10:05:00"))),
                        2));
    }

    @Test
    void namesTheInitContainerThatKeepsEtcdFromStarting() {
        api.putPod("""
            containerStatuses:[{name:'etcd', state:{waiting:{reason:'PodInitializing'}}}],
            initContainerStatuses:[{name:'first', state:{terminated:{exitCode:0, reason:'Completed'}}},
              {name:'chown', state:{terminated:{exitCode:1, reason:'Error'}}},
              {name:'last', state:{waiting:{reason:'PodInitializing'}}}]\
            """);

        assertThat(api.pod().status().orElseThrow().state())
                .isEqualTo(new PodFacts.Waiting("Error", "init container chown: exit code 1"));
    }

    @Test
    void describesAMissingPodByTheTemplateAndTheEventsOfTheStatefulSet() {
        api.putEvents("set-uid", "{type:'Warning', reason:'FailedCreate', message:'exceeded quota'}");

        var pod = api.pod();

        assertThat(pod.status()).isEmpty();
        assertThat(pod.claim().map(PodFacts.Claim::name)).contains("data-etcd-1");
        assertThat(pod.events()).extracting(PodFacts.Event::reason).containsExactly("FailedCreate");
    }

    @Test
    void blamesKubernetesIfThePodOrTheStatefulSetCannotBeRead() {
        api.fail("pods/etcd-1", Kind.THROTTLED);
        assertUnreached(api.observe(), "THROTTLED for pods");

        api.putPod(InMemoryKubernetes.READY);
        api.fail("statefulsets/etcd", Kind.NOT_FOUND);
        assertUnreached(api.observe(), "NOT_FOUND for statefulsets");
    }

    @Test
    void asksNothingAboutAHostThatIsNoPodUntilItHasAnAlias() {
        var hosts = api.hosts();
        var address = new Address("10.244.2.2");

        assertUnreached(
                hosts.observe(address, Optional.empty(), InMemoryKubernetes.DEADLINE),
                "its address names no pod of the StatefulSet store/etcd");
        assertThat(api.asked).isEmpty();

        hosts.addAlias(address, new Address("etcd-1.peers"));
        assertThat(hosts.observe(address, Optional.empty(), InMemoryKubernetes.DEADLINE)
                        .pod()
                        .map(PodFacts::name))
                .contains("etcd-1");
    }

    @Test
    void listsThePartsThatWereNotHandedOut() {
        api.putPod(InMemoryKubernetes.CRASHING);
        List.of("persistentvolumeclaims/data-etcd-1", "services/peers", InMemoryKubernetes.eventsOf("pod-uid"))
                .forEach(resource -> api.fail(resource, Kind.FORBIDDEN));

        var pod = api.pod();

        assertThat(pod.unread())
                .containsExactly(
                        "FORBIDDEN for persistentvolumeclaims", "FORBIDDEN for events", "FORBIDDEN for services");
        assertThat(pod.claim()).isEmpty();
        assertThat(pod.set().publishesUnready()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ""                                           | ""                                 | true
        'pv.kubernetes.io/bound-by-controller':'yes' | volumeName:'disk-2'                | true
        'pv.kubernetes.io/bind-completed':'yes'      | volumeName:'disk-2'                | false
        'pv.kubernetes.io/bound-by-controller':'yes' | volumeName:'pvc-0d5c2f0e-6f0b-4c57-9d5e-3a1b7c9e2f41' | false
        ""                                           | dataSource:{kind:'VolumeSnapshot'} | false
        """)
    void datesAClaimOnlyIfItTakesOverNoData(String annotation, String spec, boolean isDated) {
        api.put(
                "persistentvolumeclaims/data-etcd-1",
                "{metadata:{uid:'own', creationTimestamp:'2026-03-01T10:00:00Z', annotations:{" + annotation
                        + "}}, spec:{" + spec + "}}");

        assertThat(api.pod().storageCreated().isPresent()).isEqualTo(isDated);
    }

    @Test
    void tellsAMissingClaimFromOneThatWasNotRead() {
        api.fail("persistentvolumeclaims/data-etcd-1", Kind.NOT_FOUND);

        assertThat(api.pod().claim().map(PodFacts.Claim::phase)).contains("Missing");
    }

    @Test
    void seesAtOnceThatAVolumeWasTiedToItsNode() {
        var hosts = api.hosts();
        var affinity = "nodeAffinity:{required:{nodeSelectorTerms:[{matchExpressions:"
                + "[{key:'kubernetes.io/hostname', operator:'In', values:['node2']}]}]}}";
        api.put("/api/v1/persistentvolumes/disk-2", "{spec:{hostPath:{path:'/data'}}}");
        assertThat(InMemoryKubernetes.observe(hosts, "etcd-1").pod().map(PodFacts::storage))
                .contains(PodStorage.CLAIM_ON_HOST_PATH);

        api.put("/api/v1/persistentvolumes/disk-2", "{spec:{hostPath:{path:'/data'}, " + affinity + "}}");

        assertThat(InMemoryKubernetes.observe(hosts, "etcd-1").pod().map(PodFacts::storage))
                .contains(PodStorage.CLAIM);
    }

    @Test
    void sharesTheStatefulSetAndTheServiceForASecond() {
        var hosts = api.hosts();
        List.of("etcd-0", "etcd-1", "etcd-2").forEach(pod -> InMemoryKubernetes.observe(hosts, pod));
        assertThat(api.asked).containsOnlyOnce("statefulsets/etcd", "services/peers");

        api.putSet("replicas:5,", InMemoryKubernetes.PLAIN, "");
        api.clock.advance(Duration.ofSeconds(1));
        assertThat(InMemoryKubernetes.observe(hosts, "etcd-1")
                        .pod()
                        .map(pod -> pod.set().replicas()))
                .contains(5);
    }

    @Test
    void asksForThePodAndTheStatefulSetAtTheSameTime() {
        var both = new CountDownLatch(2);
        api.answer("pods/etcd-1", _ -> meet(both, "{spec:{containers:[{name:'etcd'}]}}"));
        api.answer("statefulsets/etcd", _ -> meet(both, "{}"));

        assertThat(api.observe()).isInstanceOf(HostView.Reached.class);
    }

    private static String meet(CountDownLatch both, String answer) throws KubernetesException {
        both.countDown();
        try {
            if (both.await(Await.DEADLINE.toMillis(), TimeUnit.MILLISECONDS)) {
                return answer;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new KubernetesException(Kind.UNAVAILABLE, "the other request never came", "");
    }

    @Test
    void keepsTheTellingEventsOfThePodAndItsClaimInBothFormats() {
        api.putPod(InMemoryKubernetes.CRASHING);
        api.putEvents("pod-uid", """
            {type:'Warning', reason:'FailedScheduling', message:'no\\nnode\\u001b[2J', lastTimestamp:null,
             eventTime:'2026-03-01T10:00:00.000001Z', series:{count:4, lastObservedTime:'2026-03-01T10:03:00.000000Z'}},
            {type:'Normal', reason:'Killing', message:'Container etcd failed liveness probe', count:2,
             lastTimestamp:'2026-03-01T10:02:00Z', involvedObject:{fieldPath:'spec.containers{etcd}'}},
            {type:'Warning', reason:'Unhealthy', involvedObject:{fieldPath:'spec.containers{proxy}'}},
            {type:'Normal', reason:'Killing', message:'Stopping container etcd'},
            {type:'Normal', reason:'Pulled'}\
            """);
        api.putEvents(
                "claim-uid",
                "{type:'Normal', reason:'FailedBinding', message:'token=hunter2', eventTime:'2026-03-01T10:01:00Z'}");

        var events = api.pod().events();

        assertThat(events)
                .extracting(PodFacts.Event::at, PodFacts.Event::reason, PodFacts.Event::count)
                .containsExactly(
                        tuple(at("10:01:00"), "FailedBinding", 1),
                        tuple(at("10:02:00"), "Killing", 2),
                        tuple(at("10:03:00"), "FailedScheduling", 4));
        assertThat(events.getFirst().message()).startsWith("token=[redacted");
        assertThat(events.getLast().message()).isEqualTo("no node\\u{1b}[2J");
    }

    @Test
    void keepsTheNewestTwentyEvents() {
        api.putPod(InMemoryKubernetes.CRASHING);
        api.putEvents(
                "pod-uid",
                IntStream.range(0, 30)
                        .mapToObj(age -> "{type:'Warning', lastTimestamp:'"
                                + at("10:00:59").minusSeconds(age) + "'}")
                        .collect(Collectors.joining(",")));

        assertThat(api.pod().events())
                .hasSize(20)
                .first()
                .extracting(PodFacts.Event::at)
                .isEqualTo(at("10:00:40"));
    }

    @Test
    void readsTheOwnerAndCountsThePartitionFromTheFirstOrdinal() {
        api.put("statefulsets/etcd", """
            {metadata:{ownerReferences:[{kind:'Application', name:'shop'}, {kind:'EtcdCluster', name:'main', controller:true}]},
             spec:{ordinals:{start:1}, podManagementPolicy:'Parallel', updateStrategy:{rollingUpdate:{partition:2}},
              template:{spec:{containers:[{name:'etcd'}]}}}}\
            """);
        assertThat(api.pod().set())
                .extracting(StatefulSetFacts::owner, StatefulSetFacts::isOrdered, StatefulSetFacts::partition)
                .containsExactly(Optional.of("EtcdCluster main"), false, Optional.of(3));

        api.putSet("updateStrategy:{type:'OnDelete'},", InMemoryKubernetes.PLAIN, "");
        assertThat(api.pod().set().partition()).isEmpty();
    }

    @Test
    void leavesOutNamesThatKubernetesCannotHaveGiven() {
        api.putPod(InMemoryKubernetes.PLAIN, "node2; reboot", InMemoryKubernetes.CRASHING);
        api.put("persistentvolumeclaims/data-etcd-1", "{metadata:{uid:'$(reboot)'}, spec:{volumeName:'`reboot`'}}");
        api.putSet("serviceName:'../reboot',", InMemoryKubernetes.PLAIN, "");

        assertThat(api.pod().toString()).doesNotContain("reboot");
        assertThat(api.asked).noneMatch(resource -> resource.contains("reboot"));
    }

    @Test
    void takesTheVersionFromTheTagOfTheImage() {
        assertThat(versionOf("registry:5000/bitnami/etcd:3.5.16-debian-12-r3")).contains(new Version(3, 5, 16));
        assertThat(versionOf("etcd:v3.6.4@sha256:ab12")).contains(new Version(3, 6, 4));
        assertThat(versionOf("etcd:3.5")).isEmpty();
        assertThat(versionOf("etcd-wrapper:v0.4.1")).isEmpty();
    }

    private Optional<Version> versionOf(String image) {
        api.putSet("", "{name:'etcd', image:'" + image + "'}", "");
        return api.observe().seen().orElseThrow().etcdVersion();
    }

    @Test
    void knowsThatAPortForwardMissesAnEtcdThatListensOnThePodsAddressOnly() {
        assertThat(obstacleFor("http://$(IP):2379"))
                .contains("etcd listens only on 10.244.2.2, and a port-forward arrives at 127.0.0.1");
        assertThat(obstacleFor("http://$(IP):2379,http://127.0.0.1:2379")).isEmpty();
        assertThat(obstacleFor("http://[::]:2379")).isEmpty();
    }

    private Optional<String> obstacleFor(String urls) {
        api.putPod(
                "{name:'etcd', args:['--listen-client-urls=" + urls
                        + "'], env:[{name:'IP', valueFrom:{fieldRef:{fieldPath:'status.podIP'}}}]}",
                "node2",
                InMemoryKubernetes.READY);
        var hosts = api.hosts();
        InMemoryKubernetes.observe(hosts, "etcd-1");
        return hosts.findPortForwardObstacle(new Url("http", "etcd-1.peers", 2379));
    }

    private static void assertUnreached(HostView view, String why) {
        assertThat(view).isInstanceOfSatisfying(HostView.Unreached.class, unreached -> {
            assertThat(unreached.obstacle()).isEqualTo(HostView.Obstacle.KUBERNETES_API);
            assertThat(unreached.why()).isEqualTo(why);
        });
    }

    private static Instant at(String time) {
        return Instant.parse("2026-03-01T" + time + "Z");
    }
}
