package dev.quorate.core.gate;

import static dev.quorate.core.plan.Plans.DATA;
import static dev.quorate.core.plan.Plans.HOST;
import static dev.quorate.core.plan.Plans.PEER;
import static dev.quorate.core.plan.Plans.UNIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.approval.Permits;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.runner.ManagedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A permit opens the ports for its own plan, and for nothing else.
final class ClusterPortsTest {
    private static final Action START = new Action.Start(HOST, UNIT, PEER);
    private static final Action DEPENDENTS =
            new Action.StartDependents(HOST, List.of("patroni.service"), List.of("backup.service"));
    private static final Action DEFRAGMENT = new Action.Defragment(Scene.id(1), Scene.client(1), Scene.id(3), 100);
    private static final Action SET_ASIDE = new Action.SetAside(HOST, DATA, "quorate-1");
    private static final Action ADD = new Action.AddLearner(PEER);
    private static final Action HOLD =
            new PodAction.HoldPod(new PodTarget(HOST, "store", "etcd-1", "etcd", "helper"), Optional.empty());

    private final SimulatedCluster cluster = new SimulatedCluster(Scene.NAME, 3, new SettableClock(Scene.AT));
    private final Recording ports = new Recording();
    private ClusterPorts door =
            ManagedCluster.of(cluster.inventory(List.of()), ports, ports).ports();

    /// `action` is tried with the permit for a plan whose only step is `planned`.
    record Attempt(Action planned, Action action) {}

    static Stream<Attempt> safeguards() {
        return Stream.of(
                new Attempt(START, new Action.UnmaskAndReload(HOST, UNIT)),
                new Attempt(new Action.UnmaskAndStart(HOST, UNIT), new Action.UnmaskAndReload(HOST, UNIT)),
                new Attempt(START, new Action.LockStart(HOST, UNIT, StartLock.Reason.UNSAFE)),
                new Attempt(new Action.Fence(HOST, UNIT), new Action.LockStart(HOST, UNIT, StartLock.Reason.UNSAFE)),
                new Attempt(
                        DEPENDENTS,
                        new Action.StartDependents(HOST, List.of("patroni.service", "backup.service"), List.of())),
                new Attempt(SET_ASIDE, new Action.SetAside(HOST, DATA, "quorate-1-boot-0a1b2c3d")),
                new Attempt(DEFRAGMENT, new Action.MoveLeader(Scene.id(1), Scene.id(3))));
    }

    static Stream<Attempt> nearMisses() {
        return Stream.of(
                new Attempt(new Action.RemoveMember(Scene.id(2)), new Action.RemoveMember(Scene.id(3))),
                new Attempt(START, new Action.StartAlone(HOST, UNIT, PEER)),
                new Attempt(START, new Action.UnmaskAndReload(HOST, "sshd.service")),
                new Attempt(START, new Action.UnmaskAndReload(Scene.address(3), UNIT)),
                new Attempt(START, new Action.Fence(HOST, UNIT)),
                new Attempt(DEPENDENTS, new Action.Fence(HOST, UNIT)),
                new Attempt(SET_ASIDE, new Action.LockStart(HOST, UNIT, StartLock.Reason.UNSAFE)),
                new Attempt(START, new Action.LockStart(HOST, "patroni.service", StartLock.Reason.UNSAFE)),
                new Attempt(START, new Action.LockStart(Scene.address(3), UNIT, StartLock.Reason.UNSAFE)),
                new Attempt(DEPENDENTS, new Action.StartDependents(HOST, List.of("patroni.service", UNIT), List.of())),
                new Attempt(SET_ASIDE, new Action.SetAside(HOST, "/var/lib/other", "quorate-1-boot-0a1b2c3d")),
                new Attempt(SET_ASIDE, new Action.SetAside(Scene.address(3), DATA, "quorate-1-boot-0a1b2c3d")),
                new Attempt(SET_ASIDE, new Action.SetAside(HOST, DATA, "quorate-2")),
                new Attempt(DEFRAGMENT, new Action.MoveLeader(Scene.id(1), Scene.id(2))));
    }

    @Test
    void a_step_and_its_undo_are_sent() {
        var permit = Permits.of(Plans.replace());

        execute(permit, new Action.RemoveMember(Scene.id(2)));
        execute(permit, new Action.PutBack(HOST, DATA, "quorate-1"));

        assertThat(ports.sent)
                .containsExactly(new EtcdCall.Remove(Scene.id(2)), new Action.PutBack(HOST, DATA, "quorate-1"));
    }

    @ParameterizedTest
    @MethodSource("safeguards")
    void a_safeguard_is_sent(Attempt attempt) {
        execute(permitFor(attempt.planned()), attempt.action());

        assertThat(ports.sent).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("nearMisses")
    void any_other_action_is_refused_before_it_is_sent(Attempt attempt) {
        assertRefused(() -> execute(permitFor(attempt.planned()), attempt.action()));
    }

    @Test
    void the_permit_of_another_cluster_is_refused() {
        var other = new SimulatedCluster(new ClusterName("prod-us"), 3, new SettableClock(Scene.AT));
        door = ManagedCluster.of(other.inventory(List.of()), ports, ports).ports();

        assertRefused(() -> execute(permitFor(START), START));
    }

    @Test
    void a_plan_without_such_a_check_tests_no_write() {
        assertRefused(() -> door.tryWrite(permitFor(START), Scene.client(1), Await.DEADLINE));
    }

    @Test
    void a_learner_in_a_pod_is_added_at_another_voter_if_the_leader_defers() {
        ports.deferring.add(Scene.client(1));

        var outcome = execute(permitFor(HOLD, ADD), ADD);

        assertThat(outcome).isInstanceOf(CallOutcome.Done.class);
        assertThat(ports.asked).containsExactly(Scene.client(1), Scene.client(2));
    }

    @Test
    void an_add_that_every_voter_defers_stays_deferred() {
        ports.deferring.addAll(List.of(Scene.client(1), Scene.client(2), Scene.client(3)));

        assertThat(execute(permitFor(HOLD, ADD), ADD)).isInstanceOf(CallOutcome.NotNow.class);
        assertThat(ports.asked).hasSize(3);
    }

    @Test
    void a_learner_on_a_host_is_added_at_the_leader_alone() {
        ports.deferring.add(Scene.client(1));

        assertThat(execute(permitFor(ADD), ADD)).isInstanceOf(CallOutcome.NotNow.class);
        assertThat(ports.asked).containsExactly(Scene.client(1));
    }

    @Test
    void the_manual_names_every_safeguard() throws IOException {
        assertThat(Files.readString(Path.of("../../docs/operating/security.md")))
                .contains(Stream.of(Safeguard.values())
                        .map(one -> "`" + one + "`")
                        .toList());
    }

    private void assertRefused(Runnable attempt) {
        assertThatThrownBy(attempt::run).isInstanceOf(ClusterPorts.ActionNotPermittedException.class);
        assertThat(ports.sent).isEmpty();
    }

    private CallOutcome execute(Permit permit, Action action) {
        return door.execute(permit, action, Scene.of(3).state(), Await.DEADLINE, _ -> true)
                .outcome();
    }

    private static Permit permitFor(Action... actions) {
        var steps = Stream.of(actions)
                .map(action -> new Step(
                        "The step",
                        Risk.CHANGING,
                        "",
                        new Check.Anything(),
                        action,
                        new Check.Anything(),
                        new Undo.NotNeeded(),
                        30))
                .toList();
        return Permits.of(
                Plans.of(Plans.ask("alice", Optional.of("a test")), Scene.of(3).state(), steps));
    }

    private final class Recording implements ForwardingEtcd, ForwardingHosts {
        private final List<Object> sent = new ArrayList<>();
        private final List<Url> asked = new ArrayList<>();
        private final List<Url> deferring = new ArrayList<>();

        @Override
        public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
            sent.add(call);
            asked.add(via);
            return deferring.contains(via)
                    ? new CallOutcome.NotNow("etcdserver: unhealthy cluster")
                    : new CallOutcome.Done(List.of());
        }

        @Override
        public CallOutcome execute(Action.OnHost action, Duration deadline) {
            sent.add(action);
            return new CallOutcome.Done(List.of());
        }

        @Override
        public EtcdPort etcd() {
            return cluster;
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }
    }
}
