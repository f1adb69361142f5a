package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.kubernetes.api.KubernetesException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StatefulSetLayoutTest {
    private static final String POD = "{name:'POD', valueFrom:{fieldRef:{fieldPath:'metadata.name'}}}";

    private final InMemoryKubernetes api = new InMemoryKubernetes();

    @Test
    void readsVariablesAsBitnamiAndMilvusSetThem() throws KubernetesException {
        var layout = read("""
            {name:'etcd', volumeMounts:[{name:'data', mountPath:'/bitnami/etcd'}], env:[%s,
             {name:'ETCD_DATA_DIR', value:'/bitnami/etcd/data'},
             {name:'ETCD_ROOT_PASSWORD', valueFrom:{secretKeyRef:{name:'login', key:'root'}}},
             {name:'ETCD_ADVERTISE_CLIENT_URLS', value:'http://etcd.store.svc.corp:80,http://$(POD).peers.store.svc.corp:2379'},
             {name:'ETCD_INITIAL_ADVERTISE_PEER_URLS', value:'https://$(POD).peers.store.svc.corp:2380'}]}\
            """.formatted(POD), "");

        var pods = List.of("etcd-0", "etcd-1", "etcd-2");
        assertThat(layout)
                .isEqualTo(new StatefulSetLayout(
                        InMemoryKubernetes.SET,
                        pods.stream()
                                .map(pod -> new Url("http", pod + ".peers.store.svc.corp", 2379))
                                .toList(),
                        pods,
                        List.of("data-etcd-0", "data-etcd-1", "data-etcd-2"),
                        List.of(),
                        "peers",
                        "etcd",
                        false,
                        new MountedCertificates(List.of(), Optional.empty(), Optional.empty(), Optional.empty()),
                        Optional.of(new SecretKey("login", "root"))));
    }

    @Test
    void findsAPasswordThatIsMountedAsAFile() throws KubernetesException {
        var container = "{name:'etcd', env:[{name:'ETCD_ROOT_PASSWORD_FILE', value:'/secrets/password'}],"
                + " volumeMounts:[{name:'s', mountPath:'/secrets'}]}";

        assertThat(read(container, "{name:'s', projected:{sources:[{secret:{name:'login'}}]}}")
                        .passwordHint())
                .contains(new SecretKey("login", "password"));
        assertThat(read(container, "{name:'s', secret:{secretName:'login', items:[{key:'root', path:'password'}]}}")
                        .passwordHint())
                .contains(new SecretKey("login", "root"));
    }

    @Test
    void readsFlagsWithTlsAsKamajiAndVclusterSetThem() throws KubernetesException {
        var layout = read(
                """
                {name:'etcd', env:[%s], volumeMounts:[{name:'certs', mountPath:'/pki'}], command:['etcd', '--client-cert-auth',
                 '--listen-client-urls=http://127.0.0.1:2379,https://0.0.0.0:12379',
                 '--initial-advertise-peer-urls=https://$(POD).peers.store:2380']}\
                """.formatted(POD),
                "{name:'certs', secret:{secretName:'pki'}}, {name:'unmounted', secret:{secretName:'other'}}");

        assertThat(layout.endpoints().getLast()).hasToString("https://etcd-2.peers.store:12379");
        assertThat(layout.wantsClientCertificate()).isTrue();
        assertThat(layout.certificates().secrets()).containsExactly("pki");
    }

    @Test
    void prefersTheInitialClusterToABareAdvertisedNameAsKcpHasIt() throws KubernetesException {
        var command = "env:[" + POD + "], command:['etcd', '--initial-advertise-peer-urls=http://$(POD):2380'%s]";

        assertThat(firstEndpoint(command.formatted(", '--initial-cluster=etcd-0=http://etcd-0.peers:2380'")))
                .hasToString("http://etcd-0.peers:2379");
        assertThat(firstEndpoint(command.formatted("")))
                .hasToString("http://etcd-0.peers.store.svc.cluster.local:2379");
    }

    @Test
    void takesTheServiceFromAnAnnotationAsEtcdsManualDoes() throws KubernetesException {
        assertThat(firstEndpoint("""
            env:[%s, {name:'SERVICE', valueFrom:{fieldRef:{fieldPath:"metadata.annotations['service']"}}}],
            args:['--initial-advertise-peer-urls=http://$(POD).$(SERVICE):2380']\
            """.formatted(POD))).isEqualTo("http://etcd-0.peers:2379");
    }

    @Test
    void findsTheHostInAScript() throws KubernetesException {
        for (var name : List.of("${HOSTNAME}", "$HOSTNAME", "$(hostname)")) {
            assertThat(firstEndpoint("command:['sh', '-c', 'set -e\\nexec etcd --initial-advertise-peer-urls http://"
                            + name + ".peers:2380']"))
                    .isEqualTo("http://etcd-0.peers:2379");
        }
    }

    @Test
    void findsTheHostInTheInitialCluster() throws KubernetesException {
        assertThat(firstEndpoint(
                        "args:['--initial-cluster=a=http://etcd-01.peers:2380,b=http://etcd-0.peers.store:2380']"))
                .isEqualTo("http://etcd-0.peers.store:2379");
    }

    @Test
    void fallsBackToTheUsualNameForAddressesAndOtherNames() throws KubernetesException {
        assertThat(firstEndpoint("""
            env:[{name:'IP', valueFrom:{fieldRef:{fieldPath:'status.podIP'}}}],
            args:['--initial-advertise-peer-urls=http://$(IP):2380', '--initial-cluster=etcd-0=http://db0.example.com:2380',
             '--advertise-client-urls=https://$(IP):4001']\
            """)).isEqualTo("https://etcd-0.peers.store.svc.cluster.local:4001");
    }

    @Test
    void takesSchemeAndPortFromTheCertificateAndTheContainer() throws KubernetesException {
        assertThat(firstEndpoint("args:['--cert-file=/a.crt'], ports:[{name:'peer', containerPort:7001},"
                        + " {name:'client', containerPort:4001}]"))
                .isEqualTo("https://etcd-0.peers.store.svc.cluster.local:4001");
    }

    @Test
    void takesSchemeAndPortFromAConfigMapIfTheRoleAllowsIt() throws KubernetesException {
        var fields = "envFrom:[{configMapRef:{name:'settings'}}, {secretRef:{name:'login'}}]";

        api.put("configmaps/settings", "{data:{ETCD_LISTEN_CLIENT_URLS:'https://0.0.0.0:4001'}}");
        assertThat(firstEndpoint(fields)).isEqualTo("https://etcd-0.peers.store.svc.cluster.local:4001");
        assertThat(api.asked).containsExactly("statefulsets/etcd", "configmaps/settings");

        api.fail("configmaps/settings", KubernetesException.Kind.FORBIDDEN);
        assertThat(firstEndpoint(fields)).isEqualTo("http://etcd-0.peers.store.svc.cluster.local:2379");
        assertThat(read(Optional.empty()).configMaps()).containsExactly("settings");

        api.fail("configmaps/settings", KubernetesException.Kind.UNAVAILABLE);
        assertThatThrownBy(() -> firstEndpoint(fields)).hasMessage("UNAVAILABLE for configmaps");
    }

    @Test
    void wantsAClientCertificateOnceAnAuthorityIsTrusted() throws KubernetesException {
        assertThat(read("{name:'etcd', args:['--cert-file=/a', '--client-cert-auth=false']}", "")
                        .wantsClientCertificate())
                .isFalse();
        assertThat(read("{name:'etcd', args:['--cert-file=/a', '--trusted-ca-file=/ca']}", "")
                        .wantsClientCertificate())
                .isTrue();
    }

    @Test
    void beginsAtTheFirstOrdinalAndTakesTheNamedContainer() throws KubernetesException {
        api.putSet("ordinals:{start:4},", "{name:'etcd'}, {name:'db'}", "");

        var layout = read(Optional.of("db"));

        assertThat(layout.pods()).containsExactly("etcd-4", "etcd-5", "etcd-6");
        assertThat(layout.container()).isEqualTo("db");
    }

    @Test
    void refusesAStatefulSetWithoutReplicasOrEtcd() {
        assertThatThrownBy(() -> read("{name:'web', image:'nginx:1'}", ""))
                .hasMessage("the StatefulSet store/etcd has no container that runs etcd");
        assertThatThrownBy(() -> read(Optional.of("db"))).hasMessage("the StatefulSet store/etcd has no container db");

        api.putSet("replicas:0,", InMemoryKubernetes.PLAIN, "");
        assertThatThrownBy(() -> read(Optional.empty()))
                .hasMessage("the StatefulSet store/etcd is scaled to 0 replicas");
    }

    private String firstEndpoint(String fields) throws KubernetesException {
        return read("{name:'etcd', " + fields + "}", "").endpoints().getFirst().toString();
    }

    private StatefulSetLayout read(String containers, String volumes) throws KubernetesException {
        api.putSet("", containers, volumes);
        return read(Optional.empty());
    }

    private StatefulSetLayout read(Optional<String> container) throws KubernetesException {
        return StatefulSetLayout.read(api, InMemoryKubernetes.SET, container, InMemoryKubernetes.DEADLINE);
    }
}
