package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.pods.PodTemplate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EtcdContainerTest {
    private static final String DATA_MOUNT =
            "volumeMounts:[{name:'data', mountPath:'/data'}, {name:'scratch', mountPath:'/tmp'}]";

    private final InMemoryKubernetes api = new InMemoryKubernetes();

    @Test
    void expandsVariablesAsKubeletDoes() {
        api.putPod("""
            {name:'etcd', command:['etcd'], args:['$(A)', '$$(POD)', '$$$(NODE)', '$(HOSTNAME)', '$(FROM_MAP)', '$(date +%s)'],
             env:[{name:'POD', valueFrom:{fieldRef:{fieldPath:'metadata.name'}}},
              {name:'SPACE', valueFrom:{fieldRef:{fieldPath:'metadata.namespace'}}},
              {name:'A', value:'$(POD).$(SPACE).$(NODE)'},
              {name:'NODE', valueFrom:{fieldRef:{fieldPath:'spec.nodeName'}}},
              {name:'FROM_MAP', valueFrom:{configMapKeyRef:{name:'map', key:'key'}}}]}\
            """, "node2", InMemoryKubernetes.READY);

        var template = api.pod().template();

        assertThat(template.command())
                .containsExactly(
                        "etcd",
                        "etcd-1.store.$(NODE)",
                        "$(POD)",
                        "$node2",
                        "$(HOSTNAME)",
                        "$(FROM_MAP)",
                        "$(date +%s)");
        assertThat(template.environment()).containsEntry("HOSTNAME", "etcd-1").containsEntry("FROM_MAP", "");
    }

    @Test
    void hidesAllOfALiteralPassword() {
        var template = templateOf("""
            {name:'etcd', args:['--password', 'open sesame', '--root-password=,sesame', '--user=root:sesame', '$(ETCD_ROOT_PASSWORD)'],
             env:[{name:'ETCD_ROOT_PASSWORD', value:'open, sesame'}, {name:'ETCDCTL_USER', value:'root:sesame'},
              {name:'DB_PASS', value:'sesame'}, {name:'HTTPS_PROXY', value:'http://me:sesame@proxy:3128'}],
             lifecycle:{preStop:{exec:{command:['sh', '-c', 'export PASSWORD=sesame\\netcdctl --user root:sesame member remove 1']}}}}\
            """);

        assertThat(template.toString()).doesNotContain("sesame");
        assertThat(template.preStop().getLast()).containsPattern("\netcdctl --user root:\\S+ member remove 1$");
    }

    @Test
    void keepsSettingsWholeThatOnlyLookLikeSecrets() {
        var members = IntStream.range(0, 7)
                .mapToObj(at ->
                        "token-store-" + at + "=https://token-store-" + at + ".peers.store.svc.cluster.local:2380")
                .collect(Collectors.joining(","));
        var token = "q8Zk3LmP0vXr7TbN2cYw5HdJ9sFg4AeU";
        var template = templateOf("{name:'etcd', args:['--initial-cluster=" + members
                + "', '--initial-cluster-token', '" + token
                + "', '--key-file=/tls/tls.key'], env:[{name:'ETCD_INITIAL_CLUSTER', value:'" + members + "'}]}");

        assertThat(template.command())
                .containsExactly(
                        "--initial-cluster=" + members, "--initial-cluster-token", token, "--key-file=/tls/tls.key");
        assertThat(template.environment()).containsEntry("ETCD_INITIAL_CLUSTER", members);
    }

    @Test
    void readsTheLimitAndThePatienceOfTheProbe() {
        var template = templateOf("{name:'etcd', resources:{limits:{memory:'512Mi'}}, livenessProbe:{periodSeconds:30,"
                + " failureThreshold:5}}");

        assertThat(template.memoryLimit()).contains("512Mi");
        assertThat(template.liveness()).contains(Duration.ofSeconds(150));
        assertThat(templateOf("{name:'etcd'}").liveness()).isEmpty();
    }

    @Test
    void findsEtcdAmongSidecars() {
        var backup = "{name:'backup', image:'coreos/etcd:v3.5.9', command:['sh']}, ";

        assertThat(templateOf(backup + "{name:'db', command:['/bin/etcd']}").container())
                .isEqualTo("db");
        assertThat(templateOf(backup + "{name:'db', ports:[{containerPort:2379}]}")
                        .container())
                .isEqualTo("db");
        assertThat(templateOf("{name:'etcd-exporter', image:'etcd-exporter:1'}, {name:'db', image:'a/etcd:3'}")
                        .container())
                .isEqualTo("db");
    }

    @Test
    void takesTheInnermostMountThatHoldsTheDataDirectory() {
        var mounts = "volumeMounts:[{name:'scratch', mountPath:'/var/lib/etcd/', subPath:'db'}, {name:'data',"
                + " mountPath:'/var/lib'}]";

        assertThat(volumeOf("command:['etcd', '--data-dir', '/var/lib/etcd'], " + mounts))
                .contains(new PodTemplate.Volume("scratch", "/var/lib/etcd/", Optional.empty(), true, true));
        assertThat(volumeOf("command:['etcd', '--data-dir=/var/lib/etcd2'], " + mounts))
                .contains(new PodTemplate.Volume("data", "/var/lib", Optional.of("data-etcd-1"), false, false));
    }

    @Test
    void findsTheDefaultDirectoryInTheWorkingDirectory() {
        assertThat(volumeOf("command:['etcd'], workingDir:'/tmp', " + DATA_MOUNT)
                        .map(PodTemplate.Volume::name))
                .contains("scratch");
        assertThat(volumeOf("command:['etcd'], " + DATA_MOUNT)).isEmpty();
    }

    @Test
    void takesTheOnlyClaimIfTheDirectoryIsUnknown() {
        var starts = List.of(
                "command:['etcd', '--config-file=/etc/etcd.yaml', '--data-dir=/tmp']",
                "command:['/start.sh']",
                "command:['etcd'], envFrom:[{configMapRef:{name:'state'}}]");

        assertThat(starts)
                .allSatisfy(
                        start -> assertThat(volumeOf(start + ", " + DATA_MOUNT).map(PodTemplate.Volume::name))
                                .contains("data"));
        assertThat(volumeOf("volumeMounts:[{name:'data', mountPath:'/a'}, {name:'backups', mountPath:'/b'}]"))
                .isEmpty();
    }

    private Optional<PodTemplate.Volume> volumeOf(String fields) {
        return templateOf("{name:'etcd', " + fields + "}").dataVolume();
    }

    private PodTemplate templateOf(String containers) {
        api.putSet(
                "",
                containers,
                "{name:'scratch', emptyDir:{}}, {name:'backups', persistentVolumeClaim:{claimName:'nfs'}}");
        return api.pod().template();
    }
}
