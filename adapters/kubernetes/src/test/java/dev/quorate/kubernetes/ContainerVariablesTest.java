package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ContainerVariablesTest {
    private static final String FROM_SETTINGS = "envFrom:[{configMapRef:{name:'settings'}}]";

    private final InMemoryKubernetes api = new InMemoryKubernetes();
    private final PodHosts hosts = api.hosts();

    @Test
    void resolvesSourcesInKubeletsOrder() {
        api.put("configmaps/first", "{data:{A:'1', B:'1', C:'1', D:'1', RAW:'$(A)'}}");
        api.put("configmaps/second", "{data:{B:'2', C:'2'}}");
        var pod = podWith("""
            args:['$(B)$(X_B)$(RAW)'],
            envFrom:[{configMapRef:{name:'first'}}, {configMapRef:{name:'second'}},
             {prefix:'X_', configMapRef:{name:'second'}}, {configMapRef:{name:'absent', optional:true}}],
            env:[{name:'C', value:'3$(C)'}, {name:'E', valueFrom:{configMapKeyRef:{name:'second', key:'B'}}},
             {name:'D', valueFrom:{configMapKeyRef:{name:'second', key:'D', optional:true}}}]\
            """);

        assertThat(pod.template().environment())
                .containsAllEntriesOf(Map.of("A", "1", "B", "2", "C", "32", "D", "1", "E", "2", "X_C", "2"));
        assertThat(pod.template().command()).containsExactly("22$(A)");
        assertThat(pod.unreadConfigMaps()).isEmpty();
    }

    @Test
    void findsTheDataOfAnImageThatStartsEtcdByItself() {
        api.put("configmaps/settings", "{data:{ETCD_DATA_DIR:'/tmp/etcd'}}");
        var template = podWith(FROM_SETTINGS).template();

        assertThat(template.setting("ETCD_DATA_DIR")).contains("/tmp/etcd");
        assertThat(template.dataVolume().map(PodTemplate.Volume::name)).contains("scratch");
    }

    @Test
    void hidesAPasswordInAConfigMapAndReadsNoSecret() {
        api.put("configmaps/settings", "{data:{ETCD_ROOT_PASSWORD:'sesame', ETCDCTL_USER:'root:sesame'}}");
        var pod = podWith("args:['$(ETCD_ROOT_PASSWORD)'],"
                + " envFrom:[{configMapRef:{name:'settings'}}, {secretRef:{name:'login'}}]");

        assertThat(pod.template().environment()).containsKey("ETCD_ROOT_PASSWORD");
        assertThat(pod.toString()).doesNotContain("sesame");
        assertThat(api.asked).noneMatch(resource -> resource.startsWith("secrets"));
    }

    @Test
    void aConfigMapThatTheRoleForbidsIsNoFaultButMayOverrideEarlierOnes() {
        api.put("configmaps/first", "{data:{ETCD_DATA_DIR:'/tmp/etcd'}}");
        api.fail("configmaps/settings", Kind.FORBIDDEN);
        var pod = podWith("envFrom:[{configMapRef:{name:'first'}}, {configMapRef:{name:'settings', optional:true}}],"
                + " env:[{name:'A', valueFrom:{configMapKeyRef:{name:'absent', key:'A'}}}]");

        assertThat(pod.unreadConfigMaps()).containsExactly("settings", "absent");
        assertThat(pod.unread()).isEmpty();
        assertThat(pod.configMapDigest()).isEmpty();
        assertThat(pod.template().setting("ETCD_DATA_DIR")).isEmpty();
        assertThat(pod.template().dataVolume().map(PodTemplate.Volume::name)).contains("data");
    }

    @Test
    void keepsTheLastValueWhileKubernetesFailsButNotOnceItForbids() {
        api.put("configmaps/settings", "{data:{ETCD_DATA_DIR:'/data/etcd'}}");
        var first = podWith(FROM_SETTINGS);

        api.fail("configmaps/settings", Kind.THROTTLED);
        assertThat(observeLater()).isEqualTo(first);

        api.fail("configmaps/settings", Kind.FORBIDDEN);
        assertThat(observeLater().unreadConfigMaps()).containsExactly("settings");
    }

    @Test
    void theDigestChangesOnlyWithAVariableThatIsUsed() {
        api.put("configmaps/settings", "{data:{dir:'/data/a', other:'1'}}");
        var first = podWith("env:[{name:'ETCD_DATA_DIR', valueFrom:{configMapKeyRef:{name:'settings', key:'dir'}}}]")
                .configMapDigest();

        api.put("configmaps/settings", "{data:{dir:'/data/a', other:'2'}}");
        assertThat(observeLater().configMapDigest()).isEqualTo(first);

        api.put("configmaps/settings", "{data:{dir:'/data/b', other:'2'}}");
        assertThat(observeLater().configMapDigest()).isPresent().isNotEqualTo(first);
    }

    @Test
    void thePodsOfOneObservationShareTheRequest() {
        api.put("configmaps/settings", "{data:{}}");
        podWith(FROM_SETTINGS);
        InMemoryKubernetes.observe(hosts, "etcd-2");

        assertThat(api.asked).containsOnlyOnce("configmaps/settings");
    }

    private PodFacts podWith(String fields) {
        api.putSet(
                "",
                "{name:'etcd', volumeMounts:[{name:'data', mountPath:'/data'}, {name:'scratch', mountPath:'/tmp'}], "
                        + fields + "}",
                "{name:'scratch', emptyDir:{}}");
        return observeLater();
    }

    private PodFacts observeLater() {
        api.clock.advance(Duration.ofSeconds(2));
        return InMemoryKubernetes.observe(hosts, "etcd-1").pod().orElseThrow();
    }
}
