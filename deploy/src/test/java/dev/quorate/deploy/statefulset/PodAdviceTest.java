package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.StorageCures;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.planning.RepairPreflight;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Work by hand on a StatefulSet, and the command that follows it.
@Tag("programs")
final class PodAdviceTest {
    private static final String ADDED = "pods-not-members";
    private static final String REPLACE = "replace member etcd-1";

    private final RecordedCluster healthy = new RecordedCluster("healthy").allowRepairs();
    private final RecordedCluster wiped = new RecordedCluster("wiped").allowRepairs();

    @Test
    void holdsThePodsThatWereAddedToALoneMember() {
        var answer = setReplicas(healthy.scaleToOne(), 3).diagnose();

        assertThat(answer.finding(ADDED).cures())
                .satisfiesExactly(
                        hold -> assertThat(hold.podEffect()).contains(PodWork.HOLD.on(List.of("etcd-1", "etcd-2"))),
                        back -> assertThat(String.join("\n", back.lines()))
                                .containsSubsequence("--replicas=1", "delete pod etcd-1 etcd-2"));
    }

    @Test
    void removesOnlyAddedPodsThatAreHeld() {
        var finding = setReplicas(healthy.scaleToOne(), 3).diagnose().finding(ADDED);
        var script = String.join("\n", finding.cures().getLast().lines());
        var uid = ObservedPod.all(healthy.observe())
                .findFirst()
                .orElseThrow()
                .facts()
                .liveUid()
                .orElseThrow();
        var kubectl = "kubectl() { case \"$*\" in *uid}*) echo " + uid
                + " ;; *image}*) echo %s ;; *) echo \"$*\" ;; esac; }\n";

        assertThat(paste(kubectl.formatted("etcd:3.6") + script))
                .contains("is not held")
                .doesNotContain("scale");
        assertThat(paste(kubectl.formatted("HELD-FOR-REPAIR") + script)).containsSubsequence("scale", "delete", "Done");
    }

    @Test
    void asksBeforeItHoldsUnknownPodsThatMayBeTheQuorum() {
        setReplicas(healthy.scaleToOne(), 3).etcd.silence(Silence.REFUSED, "etcd-0");

        assertThat(healthy.diagnose().finding(ADDED).cures()).singleElement().isInstanceOf(Cure.Choice.class);
    }

    @Test
    void holdsNoAddedPodThatCannotFoundACluster() {
        assertThat(setReplicas(wiped, 5).diagnose().codes()).doesNotContain(ADDED);

        setReplicas(healthy.scaleToOne(), 3).addFlag("--initial-cluster-state=existing");

        assertThat(healthy.diagnose().codes()).doesNotContain(ADDED);
    }

    @Test
    void holdsNoPodThatOnlyTheConfigurationLacks() {
        setReplicas(healthy.scaleToOne(), 3);
        Stream.of("etcd-1", "etcd-2").forEach(pod -> healthy.etcd.list(pod, false));

        assertThat(healthy.diagnose().codes()).doesNotContain(ADDED);
    }

    @Test
    void keepsTheCommandAfterWorkThatClearsItsWay() {
        assertThat(useOrderedPolicy(wiped).diagnose().text()).containsSubsequence("--cascade=orphan", REPLACE);
    }

    @Test
    void plansTheCommandAfterAHoldOnTheStateThatFollowsIt() {
        var seen = healthy.observe();
        var pods = ObservedPod.all(seen).toList();
        var restart = new Cure.Command(
                "Restart it.", BotCommand.restart(pods.getFirst().host().address()));
        var advisor = new Advisor(healthy.createPlanner(), seen);
        var finding = wiped.diagnose().finding("data-wiped");
        var look = finding.withCures(List.of(pods.get(1).describe("Look:"), restart));
        var hold = finding.withCures(List.of(pods.get(1).hold("Hold it:"), restart));

        assertThat(advisor.adviseOn(List.of(look)).nextStep()).contains(restart);
        assertThat(advisor.adviseOn(List.of(hold)).nextStep())
                .doesNotContain(restart)
                .anyMatch(PodWork.HOLD::isIn);
    }

    @Test
    void namesAnOldVersionFirstAndAdvisesNoCureInVain() {
        useOrderedPolicy(wiped).etcd.run(new Version(3, 3, 11));

        var refusal = wiped.refuse(REPLACE);

        assertThat(refusal.text()).containsSubsequence("3.3.11 has no learners", "OrderedReady", "new StatefulSet");
        assertThat(refusal.shell()).isEmpty();
    }

    @Test
    void takesAStuckRolloutBackBeforeItChangesThePolicy() {
        useOrderedPolicy(wiped)
                .editDocument("statefulset", set -> set.withObject("/status").put("updateRevision", "newer"));
        assertThat(wiped.refuse(REPLACE).script()).contains("rollout undo").doesNotContain("--cascade=orphan");
    }

    @Test
    void letsASoundRolloutFinishBeforeItChangesThePolicy() throws InterruptedException {
        useOrderedPolicy(healthy)
                .editDocument("statefulset", set -> set.withObject("/status").put("updateRevision", "newer"));

        assertThat(listObstacles(healthy)).contains("rollout status").doesNotContain("rollout undo", "--cascade");
    }

    @Test
    void checkDoesNotWaitForARolloutThatACrashingPodBlocks() throws InterruptedException {
        var damaged = useOrderedPolicy(new RecordedCluster("damaged").allowRepairs())
                .editDocument("statefulset", set -> set.withObject("/status").put("updateRevision", "newer"));

        assertThat(listObstacles(damaged)).contains("rollout undo").doesNotContain("rollout status");
    }

    @Test
    void checkAdvisesForThePodsAsTheyAreAndNotForTheFailuresThatItSupposes() throws InterruptedException {
        healthy.editDocument("statefulset", set -> set.withObject("/status").put("updateRevision", "newer"));

        assertThat(listObstacles(healthy)).contains("rollout status").doesNotContain("partition", "delete pod");
    }

    @Test
    void emptiesNoSecondPodWhileAnotherIsNoMember() {
        assertThat(healthy.deleteClaim().diagnose().script()).contains("delete pod etcd-1");

        healthy.etcd.remove("etcd-2");
        healthy.etcd.silence(Silence.REFUSED, "etcd-2");

        assertThat(healthy.diagnose().script()).contains("Retain").doesNotContain("delete pod etcd-1");
    }

    @Test
    void printsABlockOnceIfTheRefusalAndTheDiagnosisBothHaveIt() {
        wiped.deleteClaim().spreadFault().rememberQuorum();

        assertThat(wiped.adviseAfter("recover cluster from etcd-0").script()).containsOnlyOnce("delete pod etcd-1");
    }

    @Test
    void aBlockThatFailsSaysWhy() {
        var script = useOrderedPolicy(wiped).refuse(REPLACE).script();
        var uid = wiped.observe()
                .pod(RecordedKubernetes.addressOf("etcd-1"))
                .orElseThrow()
                .liveUid()
                .orElseThrow();
        var kubectl = "kubectl() { case \"$*\" in *' get pod '*) echo " + uid + " ;; *) %s ;; esac; }\n";
        var rolling = kubectl.formatted("echo '{\"status\": {\"updateRevision\": \"b\"}}'");

        assertThat(paste(rolling + script)).contains("A rollout has begun");
        assertThat(paste(kubectl.formatted("return 4") + script)).contains("NOT done");
    }

    @Test
    void anOutdatedBlockTakesNoVolumeFromAPodThatHasBecomeReady() {
        var pod = ObservedPod.at(RecordedKubernetes.addressOf("etcd-1"), wiped.observe())
                .orElseThrow();
        var script =
                String.join("\n", new StorageCures(pod).adviseReturn("pv/old").lines());
        var uid = pod.facts().liveUid().orElseThrow();
        var kubectl = "kubectl() { case \"$*\" in *uid}*) echo " + uid + " ;; *Ready*) echo %s ;; esac; }\n";

        assertThat(paste(kubectl.formatted("True") + script)).contains("has become ready");
        assertThat(paste(kubectl.formatted("False") + script)).contains("is gone, or belongs to another claim");
        assertThat(paste(kubectl.formatted("; return 1") + script))
                .contains("NOT done")
                .doesNotContain("is gone");
    }

    @Test
    void joinsUnderTheListedNameAndNotTheAdvertisedOne() {
        wiped.addFlag("--initial-advertise-peer-urls=https://$(POD):2380");
        wiped.etcd.listAt("etcd-1", "etcd-1.etcd");

        assertThat(findJoinHost()).isEqualTo("etcd-1.etcd");
    }

    @Test
    void rebuildsUnderNoBareName() {
        wiped.addFlag("--initial-advertise-peer-urls=https://$(POD):2380")
                .spreadFault()
                .rememberQuorum();
        wiped.etcd.listAt("etcd-0", "etcd-0");

        var plan = (Plan) wiped.plan("recover cluster from etcd-0");

        assertThat(plan.steps().stream().flatMap(step -> step.effects().starts().stream()))
                .isNotEmpty()
                .allMatch(start -> start.peerUrl().host().contains(".etcd."));
    }

    @Test
    void refusesAJoinWhileAnotherMemberIsListedUnderANameThatNoPodResolves() {
        wiped.etcd.listAt("etcd-0", "etcd-0");

        var refusal = wiped.refuse(REPLACE);

        assertThat(refusal.text()).contains("https://etcd-0:2380, which no other pod can resolve");
        assertThat(refusal.script())
                .contains("--peer-urls=https://etcd-0.etcd.store.svc.cluster.local:2380")
                .doesNotContain(PodTemplate.HELD_IMAGE);
    }

    @Test
    void believesBareNamesUnderWhichTheClusterWasFounded() {
        wiped.addFlag(
                "--initial-cluster=etcd-0=https://etcd-0:2380,etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380");
        ScriptedEtcd.PODS.forEach(pod -> wiped.etcd.listAt(pod, pod));

        assertThat(findJoinHost()).isEqualTo("etcd-1");
    }

    private static String listObstacles(RecordedCluster cluster) throws InterruptedException {
        var cases = ((RepairPreflight.Checked) cluster.runPreflight().result()).cases();
        return RepairPreflight.ScenarioResult.combine(cases).obstacles().toString();
    }

    private String findJoinHost() {
        return ObservedPod.at(RecordedKubernetes.addressOf("etcd-1"), wiped.observe())
                .orElseThrow()
                .peerUrl()
                .host();
    }

    private static String paste(String script) {
        return Bash.run(new ProcessBuilder("bash", "-c", script + "\necho status $?"));
    }

    private static RecordedCluster setReplicas(RecordedCluster cluster, int replicas) {
        return cluster.editDocument(
                "statefulset", set -> set.withObject("/spec").put("replicas", replicas));
    }

    private static RecordedCluster useOrderedPolicy(RecordedCluster cluster) {
        return cluster.editDocument(
                "statefulset", set -> set.withObject("/spec").put("podManagementPolicy", "OrderedReady"));
    }
}
