package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.planning.RepairPreflight;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A pod is deleted only if its data is known to follow it.
@Tag("programs")
final class PodStorageTest {
    private static final String NOT_DURABLE = "pod-data-not-durable";
    private static final String HOST_PATH = "hostPath:{path:'/srv/etcd'}";
    private static final String VOLUME = "/api/v1/persistentvolumes/disk-2";
    private static final String BY_LABEL =
            ", nodeAffinity:{required:{nodeSelectorTerms:[{matchExpressions:[{operator:'In', key:";
    private static final String ON_NODE =
            "{matchExpressions:[{key:'kubernetes.io/hostname', operator:'In', values:['node2']}]}";

    private final RecordedCluster cluster = new RecordedCluster("healthy");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        hostPath:{path:'/srv'}                  | HOST_PATH
        emptyDir:{}                             | EMPTY_DIR
        ephemeral:{volumeClaimTemplate:{}}      | EPHEMERAL_VOLUME
        csi:{driver:'inline'}                   | UNKNOWN_KIND
        futureKind:{}                           | UNKNOWN_KIND
        nfs:{server:'files', path:'/etcd'}      | NETWORK_VOLUME
        """)
    void trustsOnlyTheListedKindsOfVolume(String source, PodStorage expected) {
        mount(cluster, source, "/var/lib/etcd/data");
        assertStorage(expected);
    }

    @Test
    void restartsNoPodWithoutAVolume() {
        cluster.editContainers(container -> container.remove("volumeMounts"));
        assertStorage(PodStorage.NO_VOLUME);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nodeName:'node2'                                | PINNED_HOST_PATH
        nodeName:'node3'                                | HOST_PATH
        nodeSelector:{'kubernetes.io/hostname':'node2'} | PINNED_HOST_PATH
        nodeSelector:{'kubernetes.io/hostname':'node3'} | HOST_PATH
        nodeSelector:{pool:'node2'}                     | HOST_PATH
        """)
    void trustsAHostPathIfTheTemplateNamesThePodsNode(String pin, PodStorage expected) {
        mount(cluster, HOST_PATH, "/var/lib/etcd/data");
        editTemplate("", pin);
        assertStorage(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ON_NODE + " | PINNED_HOST_PATH",
                ON_NODE + ", {matchExpressions:[{key:'pool', operator:'Exists'}]} | HOST_PATH",
                "{matchFields:[{key:'metadata.name', operator:'In', values:['node2']}]} | PINNED_HOST_PATH",
                "{matchFields:[{key:'metadata.name', operator:'NotIn', values:['node2']}]} | HOST_PATH",
                "{matchExpressions:[{key:'kubernetes.io/hostname', operator:'In', values:['alias']}]} |"
                        + " PINNED_HOST_PATH",
                "{matchExpressions:[{key:'kubernetes.io/hostname', operator:'In', values:['node2','node3']}]} |"
                        + " HOST_PATH"
            })
    void trustsAHostPathIfItsAffinityAllowsOneNode(String terms, PodStorage expected) {
        mount(cluster, HOST_PATH, "/var/lib/etcd/data")
                .editSpecs(spec -> spec.withObject("/affinity/nodeAffinity")
                        .set(
                                "requiredDuringSchedulingIgnoredDuringExecution",
                                parse("nodeSelectorTerms:[" + terms + "]")));
        assertStorage(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "csi:{driver:'disks'} | CLAIM",
                HOST_PATH + " | CLAIM_ON_HOST_PATH",
                HOST_PATH + ", nodeAffinity:{required:{nodeSelectorTerms:[" + ON_NODE + "]}} | CLAIM",
                HOST_PATH + BY_LABEL + "'example.com/node-id', values:['a']}]}]}} | CLAIM",
                HOST_PATH + BY_LABEL + "'example.com/node-id', values:['a', 'b']}]}]}} | UNKNOWN_KIND",
                HOST_PATH + BY_LABEL + "'disktype', values:['ssd']}]}]}} | UNKNOWN_KIND",
                HOST_PATH + BY_LABEL + "'topology.kubernetes.io/zone', values:['a']}]}]}} | UNKNOWN_KIND"
            })
    void looksAtTheVolumeBehindAClaim(String spec, PodStorage expected) {
        cluster.api.replace(VOLUME, parse("spec:{" + spec + "}").toString());
        assertStorage(expected);
    }

    @Test
    void saysThatTyingAVolumeCannotBeUndone() {
        cluster.api.replace(VOLUME, parse("spec:{" + HOST_PATH + "}").toString());

        assertThat(cluster.diagnose().text()).containsSubsequence("cannot be undone", "patch pv disk-2");
    }

    @Test
    void leadsAPodThatHasMovedBackToTheNodeWithItsData() {
        mount(cluster, HOST_PATH, "/var/lib/etcd/data")
                .scaleToOne()
                .loseWrites()
                .rememberPlace("etcd-0", "node/node3");

        var answer = cluster.diagnose();

        assertThat(answer.finding("revision-went-back").plainCures().get(1).lines())
                .asString()
                .contains("[\"node3\"]", "delete pod etcd-0");
        assertThat(answer.text()).containsSubsequence("If so:", "Tie the pod to node3", "If not:");
    }

    @Test
    void asksForAnotherNodeBeforeItTiesAPodThatLacksItsData() {
        mount(cluster, HOST_PATH, "/var/lib/etcd/data").scaleToOne().loseWrites();

        assertThat(cluster.allowRepairs().refuse("restart members").text())
                .containsSubsequence("on another node?", "NODE", "If not:", "node1");
    }

    @Test
    void asksForTheEarlierVolumeBeforeAnyRestore() {
        cluster.scaleToOne().loseWrites().rememberPlace("etcd-0", "pv/old");

        assertThat(cluster.diagnose().text())
                .containsSubsequence("kubectl get pv/old", "If so:", "patch pv old", "If not:");
        assertThat(cluster.rememberPlace("etcd-0", "pv/disk-1").diagnose().script())
                .doesNotContain("patch pv");
    }

    @Test
    void takesNoPodForMovedBecauseTheBotMayNowReadItsVolume() {
        cluster.api.replace(VOLUME, parse("spec:{" + HOST_PATH + "}").toString());

        assertThat(cluster.rememberPlace(MIDDLE, "pv/disk-2").diagnose().script())
                .contains("patch pv disk-2")
                .doesNotContain("delete");
    }

    @Test
    void needsNoRightToReadTheVolumeOfAClaim() {
        cluster.forbid(VOLUME);
        assertStorage(PodStorage.UNCHECKED_CLAIM);
    }

    @ParameterizedTest
    @ValueSource(strings = {VOLUME, "claim-etcd-1"})
    void takesAFailedReadNeitherForAYesNorForAFault(String document) {
        cluster.api.fail(document, Kind.UNAVAILABLE);

        assertThat(cluster.diagnose().codes()).doesNotContain(NOT_DURABLE);
        assertThat(cluster.allowRepairs().refuse("restart member etcd-1").text())
                .contains("could not read");
    }

    @ParameterizedTest
    @CsvSource({
        "metadata.name, CLAIM",
        "metadata.uid, ELSEWHERE_IN_NEXT_POD",
        "spec.nodeName, ELSEWHERE_IN_NEXT_POD",
        "status.unread, ELSEWHERE_IN_NEXT_POD"
    })
    void trustsASubPathOnlyIfTheNextPodGetsTheSame(String field, PodStorage expected) {
        cluster.editContainers(container -> {
            container.withArray("/env").add(parse("name:'PART', valueFrom:{fieldRef:{fieldPath:'" + field + "'}}"));
            container.withObject("/volumeMounts/0").put("subPathExpr", "$(PART)");
        });
        assertThat(readStorage()).isEqualTo(expected);
    }

    @Test
    void restartsNoPodThatWouldLoseItsWal() {
        mount(cluster, "emptyDir:{}", "/wal").addFlag("--wal-dir=/wal/log");
        assertStorage(PodStorage.WAL_LEFT_BEHIND);
    }

    @Test
    void doesNotGuessBetweenTwoVolumesForAScript() {
        cluster.setCommand("/start.sh");
        assertThat(readStorage()).isEqualTo(PodStorage.CLAIM);

        mount(cluster, "emptyDir:{}", "/scratch");
        assertStorage(PodStorage.UNKNOWN_PLACE);
    }

    @Test
    void restartsNoPodWhoseTemplateHasMovedTheDataUnlessTheRolloutIsPaused() {
        editTemplate("/containers/0/volumeMounts/0", "mountPath:'/elsewhere'");
        cluster.editDocument("statefulset", set -> set.withObject("/status").put("updateRevision", "newer"));
        assertStorage(PodStorage.ELSEWHERE_IN_NEXT_POD);

        cluster.editDocument(
                "statefulset",
                set -> set.withObject("/spec/updateStrategy/rollingUpdate").put("partition", 3));
        assertThat(readStorage()).isEqualTo(PodStorage.CLAIM);
    }

    @Test
    void promisesNoRepairOfALonePodOnAHostPathAndTiesItToItsNode() throws InterruptedException {
        mount(cluster, HOST_PATH, "/var/lib/etcd/data").scaleToOne().allowRepairs();

        assertThat(((RepairPreflight.Checked) cluster.runPreflight().result()).cases())
                .isNotEmpty()
                .allSatisfy(one -> assertThat(one.readiness().obstacles())
                        .anyMatch(found -> found.cause().contains("hostPath")));
        var answer = cluster.diagnose();
        assertThat(answer.text()).contains("hostPath");

        var patch = parse("patch:" + answer.script().split(" -p '|'\n", -1)[1]).withObject("/patch/spec/template/spec");
        cluster.editSpecs(spec -> spec.setAll(patch));
        assertThat(cluster.plan("restart members")).isInstanceOf(Plan.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wiped", "removed", "damaged", "lost-node", "liveness", "image", "stuck-rollout"})
    void endsNoPodOnAHostPathForAnyFault(String fault) {
        var broken = mount(new RecordedCluster(fault), HOST_PATH, "/var/lib/etcd/data");

        assertEndsNoPod(broken.diagnose());
        assertEndsNoPod(broken.refuse("replace member etcd-1"));
        assertEndsNoPod(broken.allowRepairs().refuse("replace member etcd-1"));
    }

    @Test
    void warnsWhoeverIsToldToEditASettingOfSuchPods() {
        assertThat(describeEdit()).doesNotContain("lose");

        mount(cluster, HOST_PATH, "/var/lib/etcd/data");
        assertThat(describeEdit()).contains("may lose their data");
    }

    private String describeEdit() {
        return HostSettings.of(RecordedKubernetes.addressOf(MIDDLE), cluster.observe())
                .setNamed("quota-backend-bytes", "1")
                .describe();
    }

    private void assertStorage(PodStorage expected) {
        assertThat(readStorage()).isEqualTo(expected);
        var diagnosis = cluster.diagnose();
        if (List.of(
                        PodStorage.CLAIM,
                        PodStorage.UNCHECKED_CLAIM,
                        PodStorage.NETWORK_VOLUME,
                        PodStorage.PINNED_HOST_PATH)
                .contains(expected)) {
            assertThat(diagnosis.findings())
                    .noneMatch(finding -> finding.summary().contains(MIDDLE));
            assertThat(cluster.allowRepairs().plan("restart member etcd-1")).isInstanceOf(Plan.class);
            return;
        }
        assertThat(diagnosis.codes()).contains(NOT_DURABLE);
        assertEndsNoPod(diagnosis);
        assertEndsNoPod(cluster.refuse("restart members"));
        assertEndsNoPod(cluster.allowRepairs().refuse("restart member etcd-1"));
    }

    private static void assertEndsNoPod(Answer answer) {
        assertThat(answer.script()).doesNotContain("delete pod", "rollout restart", "rollout undo", "template");
    }

    private PodStorage readStorage() {
        return cluster.observe()
                .pod(RecordedKubernetes.addressOf(MIDDLE))
                .orElseThrow()
                .storage();
    }

    private void editTemplate(String path, String fields) {
        cluster.editDocument(
                "statefulset",
                set -> set.withObject("/spec/template/spec" + path).setAll(parse(fields)));
    }

    private static RecordedCluster mount(RecordedCluster cluster, String source, String path) {
        return cluster.editSpecs(spec -> spec.withArray("/volumes").add(parse("name:'other', " + source)))
                .editContainers(container ->
                        container.withArray("/volumeMounts").add(parse("name:'other', mountPath:'" + path + "'")));
    }

    private static ObjectNode parse(String fields) {
        try {
            return JsonMapper.builder()
                    .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
                    .build()
                    .readValue("{" + fields + "}", ObjectNode.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
