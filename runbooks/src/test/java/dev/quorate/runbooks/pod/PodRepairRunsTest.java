package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.rehearsal.SimulatedPods;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.PodBot;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Repairs of `etcd-1` while a client writes.
class PodRepairRunsTest {

    private static final String REPLACE = "replace member etcd-1";

    private final PodBot bot = new PodBot(3);
    private final SimulatedPods pods = bot.pods;
    private final SimulatedMachines machines = new SimulatedMachines(bot.cluster, bot.clock);
    private final MemberId old = bot.cluster.memberOn(2);
    private final List<Integer> acknowledged = new CopyOnWriteArrayList<>();

    @BeforeEach
    void writeBeforeEachAction() {
        write();
        IntStream.rangeClosed(1, 20).forEach(number -> bot.interceptor.beforeAct(number, this::write));
    }

    @AfterEach
    void close() {
        bot.close();
        assertThat(bot.told("console"))
                .extracting(told -> told.notice().text())
                .noneMatch(Pattern.compile("(?i)\\b(systemctl|ssh|(un)?mask\\w*)\\b")
                        .asPredicate());
    }

    static Stream<Arguments> causes() {
        return Stream.of(
                cause("a damaged database", pods -> pods.damageDatabase(1)),
                cause("a damaged log", pods -> pods.damageLog(1)),
                cause("a removed member", pods -> pods.removeMember(1)),
                cause("a lost node", pods -> pods.loseNode(1)));
    }

    private static Arguments cause(String name, Consumer<SimulatedPods> fault) {
        return Arguments.of(name, fault);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("causes")
    void a_replacement_keeps_the_old_data_and_the_other_pods(String name, Consumer<SimulatedPods> fault)
            throws InterruptedException {
        var others = List.of(pods.uid(0), pods.uid(2));
        fault.accept(pods);
        bot.waitAWhile();

        run(REPLACE, RunState.DONE);

        assertWhole();
        assertThat(pods.membersWithData(1)).as(name).containsExactlyInAnyOrder(old, bot.cluster.memberOn(2));
        assertThat(List.of(pods.uid(0), pods.uid(2))).isEqualTo(others);
    }

    @Test
    void the_old_data_of_a_lost_node_is_said_to_be_on_its_volume() throws InterruptedException {
        pods.loseNode(1);
        bot.waitAWhile();

        assertThat(run(REPLACE, RunState.DONE))
                .contains("stays on the volume disk-1-1")
                .doesNotContain("kept as a backup");
    }

    @Test
    void a_second_empty_volume_of_the_same_pod_is_not_called_a_removed_member() throws InterruptedException {
        pods.wipe(1);
        bot.waitAWhile();
        run(REPLACE, RunState.DONE);
        pods.wipe(1);
        bot.waitAWhile();

        assertThat(bot.reply("alice", "diagnose").text())
                .contains("its volume is empty")
                .doesNotContain("was removed");
        run(REPLACE, RunState.DONE);
        assertWhole();
    }

    @Test
    void a_follower_adds_the_learner_that_the_leader_keeps_deferring() throws InterruptedException {
        pods.wipe(1);
        bot.waitAWhile();
        var asked = new CopyOnWriteArrayList<Url>();
        bot.interceptor.defers = (call, via) -> {
            if (call instanceof EtcdCall.Add) {
                asked.addIfAbsent(via);
            }
            return call instanceof EtcdCall.Add && via.equals(asked.getFirst());
        };

        run(REPLACE, RunState.DONE);

        assertThat(asked).hasSize(2);
        assertWhole();
    }

    @Test
    void a_pod_with_an_empty_volume_becomes_a_new_member() throws InterruptedException {
        pods.wipe(1);
        bot.waitAWhile();

        run(REPLACE, RunState.DONE);

        assertWhole();
        assertThat(bot.cluster.memberOn(2)).isNotEqualTo(old);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_restart_gives_the_same_member_a_new_pod(boolean isDown) throws InterruptedException {
        var uid = pods.uid(1);
        if (isDown) {
            pods.hold(1);
            bot.waitAWhile();
        }

        run("restart member etcd-1", RunState.DONE);

        assertWhole();
        assertThat(pods.uid(1)).isNotEqualTo(uid);
        assertThat(bot.cluster.memberOn(2)).isEqualTo(old);
    }

    @Test
    void a_rolling_restart_renews_each_pod() throws InterruptedException {
        var uids = IntStream.range(0, 3).mapToObj(pods::uid).toList();

        run("restart members", RunState.DONE);

        assertWhole();
        assertThat(IntStream.range(0, 3).mapToObj(pods::uid)).doesNotContainAnyElementsOf(uids);
    }

    @Test
    void a_held_pod_with_data_that_the_cluster_lacks_is_not_removed() throws InterruptedException {
        machines.copyDisks();
        IntStream.range(0, 50).forEach(_ -> write());
        pods.hold(1);
        bot.waitAWhile();
        machines.putOldDiskBack(1);
        machines.putOldDiskBack(3);
        bot.waitAWhile();

        run(REPLACE, RunState.NEEDS_PERSON);

        assertThat(bot.kinds()).contains("AddShellContainer").doesNotContain("RemoveMember", "SetAside");
        assertThat(bot.cluster.memberOn(2)).isEqualTo(old);
    }

    @ParameterizedTest
    @ValueSource(strings = {"AddShellContainer", "HoldPod", "SetAside", "StartInPod"})
    void a_pod_that_is_replaced_right_before_an_action_is_left_alone(String action) throws InterruptedException {
        pods.damageDatabase(1);
        bot.waitAWhile();
        bot.interceptor.before(action, () -> {
            pods.evict(1);
            bot.waitAWhile();
        });

        run(REPLACE, RunState.NEEDS_PERSON);

        assertThat(bot.kinds()).doesNotContain(action);
        assertThat(pods.isHeld(1)).isFalse();
        assertThat(pods.membersWithData(1)).contains(old);
    }

    @Test
    void a_run_does_not_offer_a_retry_after_the_node_of_its_pod_has_rebooted() throws InterruptedException {
        pods.damageDatabase(1);
        bot.waitAWhile();
        bot.interceptor.before("SetAside", () -> {
            pods.loseNode(1);
            pods.bringNodeBack(1);
            bot.waitAWhile();
        });

        var outcome = run(REPLACE, RunState.NEEDS_PERSON);

        assertThat(outcome).contains("My helper container in etcd-1 has ended", "Retrying will not help.");
    }

    @Test
    void a_run_whose_helper_has_ended_does_not_wait_for_another_member() throws InterruptedException {
        pods.damageDatabase(1);
        bot.waitAWhile();
        bot.interceptor.before("SetAside", () -> {
            pods.loseNode(1);
            pods.bringNodeBack(1);
            pods.loseNode(2);
            bot.waitAWhile();
        });

        var outcome = run(REPLACE, RunState.NEEDS_PERSON);

        assertThat(outcome).contains("My helper container in etcd-1 has ended");
        assertThat(bot.told("console"))
                .extracting(told -> told.notice().text())
                .noneMatch(text -> text.contains("waiting up to"));
    }

    static Stream<Arguments> obstacles() {
        return Stream.of(
                cause("Role", pods -> pods.setRepairRole(false)),
                cause("admission policy", SimulatedPods::denyAdmission),
                cause("API server", pods -> pods.setApiAway(true)),
                cause("Retain", pods -> {
                    pods.setVolumesRetained(false);
                    pods.loseNode(1);
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("obstacles")
    void an_obstacle_is_named_before_any_change(String words, Consumer<SimulatedPods> obstacle)
            throws InterruptedException {
        pods.damageDatabase(1);
        obstacle.accept(pods);
        bot.waitAWhile();

        assertThat(bot.refusal("alice", REPLACE + " because it is down")).contains(words);
        assertThat(bot.cluster.acts()).isEmpty();
    }

    private void write() {
        acknowledged.addAll(machines.write());
    }

    private String run(String ask, RunState end) throws InterruptedException {
        var told = bot.told("console").size();
        bot.runs(ask);
        var outcome = bot.outcomeAfter(told);
        assertThat(((Notice.RunChanged) outcome).state()).as(outcome.text()).isEqualTo(end);
        return outcome.text();
    }

    private void assertWhole() {
        assertThat(pods.areAllReady()).isTrue();
        assertThat(pods.ephemeralContainers(1)).isEmpty();
        assertThat(machines.hostsIfAllServe()).hasSize(3);
        assertThat(bot.cluster.leastTolerance()).isNotNegative();
        assertThat(machines.served())
                .singleElement()
                .satisfies(writes -> assertThat(Arrays.stream(writes).boxed()).containsAll(acknowledged));
    }
}
