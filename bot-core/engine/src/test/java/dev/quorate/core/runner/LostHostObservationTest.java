package dev.quorate.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.AbsentHostPoller;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.RemovedHostPoller;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Mark;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// When observations wait for a lost host, and that its return is noticed.
final class LostHostObservationTest {
    private static final Address LOST = new Address("10.0.1.3");
    private static final Mark STOP = Mark.forward(1);
    private static final Mark START = Mark.forward(2);
    private static final Mark POINT_OF_NO_RETURN = Mark.forward(3);

    private final SettableClock time = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, time);
    private final BlockingPorts ports = new BlockingPorts();
    private final ReadOnlyCluster clusterPorts = new ReadOnlyCluster(cluster.inventory(List.of()), ports, ports);
    private AbsentHostPoller poller =
            new AbsentHostPoller(clusterPorts, new PretendedRealTime(time), AbsentHostPoller.POLL_INTERVAL);

    private final RemovedHostPoller removedHosts = new RemovedHostPoller(clusterPorts, new PretendedRealTime(time));

    @Test
    void after_the_first_look_no_ordinary_one_waits_for_a_lost_host() throws Exception {
        try (var runObserver = afterFirstLook(Risk.DISASTER)) {
            var since = time.elapsed();
            time.advance(Duration.ofMinutes(2));

            assertThat(List.of(
                            runObserver.observeBefore(STOP),
                            runObserver.observeAgain(),
                            runObserver.observeDuringWait(since),
                            runObserver.observeAll()))
                    .allMatch(seen ->
                            seen.facts(LOST).isEmpty() && seen.endpoints().size() == 3);
            assertThat(ports.waitedFor).hasValue(0);
        }
    }

    @Test
    void a_lost_host_that_answers_a_poll_is_seen_before_a_step_on_another_host() throws Exception {
        try (var runObserver = afterFirstLook(Risk.DISASTER)) {
            cluster.powerOn(3);
            ports.answers.release(1000);

            Await.until("the host is seen", () -> isBack(runObserver.observeBefore(STOP)));
        }
    }

    @Test
    void a_start_without_quorum_does_not_rely_on_the_polls() throws Exception {
        assertSeesReturnBefore(START);
    }

    @Test
    void an_undo_that_starts_etcd_does_not_rely_on_the_polls() throws Exception {
        assertSeesReturnBefore(Mark.back(STOP.step()));
    }

    @Test
    void a_point_of_no_return_in_a_disaster_does_not_rely_on_the_polls() throws Exception {
        assertSeesReturnBefore(POINT_OF_NO_RETURN);
    }

    @Test
    void a_start_does_not_wait_again_for_a_host_whose_polls_have_just_timed_out() throws Exception {
        try (var runObserver = afterFirstLook(Risk.DISASTER)) {
            ports.letEachPollEndOnce();

            assertThat(runObserver.observeBefore(START).facts(LOST)).isEmpty();
            assertThat(ports.waitedFor).hasValue(0);
        }
    }

    @Test
    void a_start_does_not_rely_on_polls_that_timed_out_a_second_ago() throws Exception {
        try (var runObserver = afterFirstLook(Risk.DISASTER)) {
            ports.letEachPollEndOnce();
            time.advance(Duration.ofSeconds(1));
            cluster.powerOn(3);

            assertThat(isBack(runObserver.observeBefore(START))).isTrue();
        }
    }

    @Test
    void a_start_reads_a_lost_host_again_if_its_port_has_refused_a_poll() throws Exception {
        try (var runObserver = afterFirstLook(Risk.DISASTER)) {
            ports.silence = EndpointView.Silence.REFUSED;
            ports.letEachPollEndOnce();

            runObserver.observeBefore(START);

            assertThat(ports.waitedFor).hasPositiveValue();
        }
    }

    @Test
    void polls_with_a_limit_end_by_themselves() throws Exception {
        try (var _ = afterFirstLook(Risk.DISASTER)) {
            Await.until("the host and its endpoint are polled", () -> ports.blocked.get() == 2);
            poller.limitTo(Optional.of(Duration.ofMinutes(1)));
            time.advance(Duration.ofMinutes(2));
            ports.answers.release(2);

            Await.until("the polls have ended", () -> poller.hasAnyReturned() && ports.blocked.get() == 0);
        }
    }

    @Test
    void an_ordinary_repair_waits_for_a_host_that_is_away() throws Exception {
        try (var runObserver = afterFirstLook(Risk.CHANGING)) {
            cluster.powerOn(3);

            assertThat(isBack(runObserver.observeAll())).isTrue();
        }
    }

    @Test
    void the_polls_end_with_the_run() throws Exception {
        try (var _ = afterFirstLook(Risk.DISASTER)) {
            Await.until("the host and its endpoint are polled", () -> ports.blocked.get() == 2);
        }
        Await.until("no poll is left", () -> ports.blocked.get() == 0);
    }

    @Test
    void a_lost_host_that_is_no_member_any_more_delays_no_later_observation() throws Exception {
        var reader = afterRemoval();
        time.advance(Duration.ofDays(1));

        for (var purpose : List.of(Purpose.DECISION, new Purpose.Poll())) {
            var seen = new Observer(time).observe(reader, purpose);
            assertThat(seen.endpoints()).hasSize(3);
            assertThat(seen.answered()).hasSize(2);
        }
        assertThat(reader.etcd().poll(cluster.inventory(List.of()).endpoints().getLast(), Duration.ZERO))
                .isInstanceOf(EndpointView.Silent.class);
        assertThat(ports.waitedFor).hasValue(0);

        removedHosts.close();
        new Observer(time).observe(reader, Purpose.DECISION);
        Await.until("no poll is left", () -> ports.blocked.get() == 0);
    }

    @Test
    void a_removed_host_is_read_again_as_soon_as_its_port_refuses_a_poll() throws Exception {
        var reader = afterRemoval();
        ports.silence = EndpointView.Silence.REFUSED;
        ports.letEachPollEndOnce();
        cluster.powerOn(3);

        assertThat(new Observer(time).observe(reader, Purpose.DECISION).facts(LOST))
                .isPresent();
        Await.until("no poll is left", () -> ports.blocked.get() == 0);
    }

    @Test
    void without_a_quorum_a_removed_host_is_waited_for_again() throws Exception {
        var reader = afterRemoval();
        cluster.kill(2);
        new Observer(time).observe(reader, Purpose.DECISION);
        cluster.powerOn(3);

        assertThat(new Observer(time).observe(reader, Purpose.DECISION).facts(LOST))
                .isPresent();
    }

    @Test
    void the_host_of_a_member_is_waited_for_however_long_it_has_been_away() throws Exception {
        var reader = afterPowerOff();
        cluster.powerOn(3);

        assertThat(isBack(new Observer(time).observe(reader, Purpose.DECISION))).isTrue();
    }

    @Test
    void a_recovery_does_not_rely_on_the_polls_of_a_removed_host() throws Exception {
        afterRemoval();
        cluster.powerOn(3);

        var seen = new Observer(time).observe(removedHosts.directReader(), Purpose.DECISION);
        assertThat(seen.facts(LOST)).isPresent();
    }

    @Test
    void the_first_observation_after_a_recovery_does_not_wait_for_its_lost_host() throws Exception {
        poller = new AbsentHostPoller(
                removedHosts.directReader(), new PretendedRealTime(time), AbsentHostPoller.POLL_INTERVAL);
        try (var runObserver = afterFirstLook(Risk.DISASTER)) {
            cluster.revive(2);
            removeLostMember();
            runObserver.observeAgain();
        }

        new Observer(time).observe(removedHosts.reader(), Purpose.DECISION);
        assertThat(ports.waitedFor).hasValue(0);
    }

    private void removeLostMember() {
        var via = cluster.inventory(List.of()).endpoints().getFirst();
        cluster.call(new EtcdCall.Remove(cluster.memberOn(3)), via, Await.DEADLINE);
    }

    private ClusterReader afterRemoval() throws InterruptedException {
        removeLostMember();
        return afterPowerOff();
    }

    private ClusterReader afterPowerOff() throws InterruptedException {
        cluster.powerOff(3);
        var reader = removedHosts.reader();
        new Observer(time).observe(reader, Purpose.DECISION);
        ports.waitedFor.set(0);
        return reader;
    }

    private void assertSeesReturnBefore(Mark mark) throws InterruptedException {
        try (var runObserver = afterFirstLook(Risk.DISASTER)) {
            cluster.powerOn(3);

            assertThat(isBack(runObserver.observeBefore(mark))).isTrue();
        }
    }

    private static boolean isBack(ClusterState seen) {
        return seen.facts(LOST).isPresent()
                && seen.answered().stream()
                        .anyMatch(view -> view.endpoint().address().equals(LOST));
    }

    private RunObserver afterFirstLook(Risk risk) throws InterruptedException {
        cluster.powerOff(3);
        var plan = Plans.of(
                Plans.ask("alice", Optional.empty()),
                new Observer(time).observe(clusterPorts, Purpose.DECISION),
                List.of(
                        Plans.steps().get(1),
                        step(risk, new Action.StartAlone(Plans.HOST, Plans.UNIT, Plans.PEER)),
                        step(risk, new Action.Look()).sealing("clients have written")));
        cluster.kill(2);
        var runObserver = new RunObserver(
                plan,
                poller,
                (_, _) -> new CallOutcome.Done(List.of()),
                UnaryOperator.identity(),
                new PretendedRealTime(time));
        runObserver.observeBefore(STOP);
        ports.waitedFor.set(0);
        return runObserver;
    }

    private static Step step(Risk risk, Action action) {
        var anything = new Check.Anything();
        return new Step("A step", risk, Plans.HOST.value(), anything, action, anything, new Undo.NotNeeded(), 30);
    }

    private static boolean isPoll() {
        return Thread.currentThread().getName().equals("absent-host");
    }

    /// The polls' pauses take no time, so that only the test decides how old their results are.
    private record PretendedRealTime(Clock clock) implements Clock {
        @Override
        public Instant now() {
            return clock.now();
        }

        @Override
        public boolean isRealTime() {
            return true;
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            if (!isPoll()) {
                clock.pause(time);
            }
        }
    }

    /// Blocks each poll until `answers` has a permit, and counts the other reads of the lost host.
    private final class BlockingPorts implements ForwardingEtcd, ForwardingHosts {
        final Semaphore answers = new Semaphore(0, true);
        volatile EndpointView.Silence silence = EndpointView.Silence.TIMEOUT;
        final AtomicInteger begun = new AtomicInteger();
        final AtomicInteger blocked = new AtomicInteger();
        final AtomicInteger waitedFor = new AtomicInteger();

        @Override
        public EtcdPort etcd() {
            return cluster;
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }

        @Override
        public EndpointView observe(Url endpoint, Duration deadline) {
            dial(endpoint.address());
            var view = cluster.observe(endpoint, deadline);
            var waited = new Evidence(time.now(), view.evidence().source(), deadline);
            return view instanceof EndpointView.Silent && endpoint.address().equals(LOST)
                    ? EndpointView.Silent.of(endpoint, waited, silence, "no answer")
                    : view;
        }

        @Override
        public EndpointView poll(Url endpoint, Duration deadline) {
            return observe(endpoint, deadline);
        }

        @Override
        public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
            dial(host);
            return cluster.observe(host, focus, deadline);
        }

        void letEachPollEndOnce() {
            Await.until("both polls wait", () -> answers.getQueueLength() == 2);
            answers.release(2);
            Await.until("both polls wait again", () -> begun.get() == 4);
        }

        private void dial(Address host) {
            if (isPoll()) {
                begun.incrementAndGet();
                blocked.incrementAndGet();
                try {
                    answers.acquire();
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                blocked.decrementAndGet();
            } else if (host.equals(LOST)) {
                waitedFor.incrementAndGet();
            }
        }
    }
}
