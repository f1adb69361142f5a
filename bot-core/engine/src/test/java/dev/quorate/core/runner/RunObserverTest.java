package dev.quorate.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.observe.AbsentHostPoller;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Mark;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Which hosts are visited before a step.
final class RunObserverTest {
    private static final Mark FIRST = Mark.forward(1);
    private static final Mark POINT_OF_NO_RETURN = Mark.forward(Plans.POINT_OF_NO_RETURN);
    private static final String ALL = "10.0.1.1 10.0.1.2 10.0.1.3";

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);
    private final Visitors visitors = new Visitors(cluster);

    @Test
    void every_host_is_visited_before_the_first_step() throws Exception {
        assertThat(visitsBefore(looks(Plans.replace()), FIRST)).isEqualTo(ALL);
    }

    @Test
    void before_a_point_of_no_return_the_others_are_not_visited_again_if_all_were_seen_just_now() throws Exception {
        var runObserver = looks(Plans.replace());
        visitsBefore(runObserver, FIRST);
        clock.advance(Duration.ofMillis(2_999));
        assertThat(visitsBefore(runObserver, POINT_OF_NO_RETURN)).isEqualTo("10.0.1.2");
    }

    @Test
    void before_a_point_of_no_return_every_host_is_visited_if_one_was_not_seen_within_three_seconds() throws Exception {
        var runObserver = looks(Plans.replace());
        visitsBefore(runObserver, FIRST);
        clock.advance(Duration.ofSeconds(2));
        visitsBefore(runObserver, POINT_OF_NO_RETURN);
        clock.advance(Duration.ofSeconds(1));
        assertThat(visitsBefore(runObserver, POINT_OF_NO_RETURN)).isEqualTo(ALL);
    }

    @Test
    void before_another_step_the_others_are_not_visited_however_long_ago_that_was() throws Exception {
        var runObserver = looks(Plans.replace());
        visitsBefore(runObserver, FIRST);
        clock.advance(Duration.ofMinutes(1));
        assertThat(visitsBefore(runObserver, Mark.forward(2))).isEqualTo("10.0.1.2");
    }

    @Test
    void in_a_disaster_every_host_is_visited_before_a_point_of_no_return_even_if_all_were_seen_just_now()
            throws Exception {
        var runObserver = looks(disaster());
        visitsBefore(runObserver, FIRST);
        assertThat(visitsBefore(runObserver, POINT_OF_NO_RETURN)).isEqualTo(ALL);
        assertThat(visitsBefore(runObserver, POINT_OF_NO_RETURN)).isEqualTo(ALL);
    }

    /// The look that verified the previous step is recent, but it visited that step's host.
    @Test
    void before_the_first_step_on_another_host_that_host_is_visited() throws Exception {
        var plan = alsoOnTheThird();
        var runObserver = looks(plan);
        visitsBefore(runObserver, FIRST);
        clock.advance(Duration.ofMinutes(1));
        assertThat(visitsBefore(runObserver, Mark.forward(2))).isEqualTo("10.0.1.2");
        var last = Mark.forward(plan.steps().size());
        runObserver.moveToStep(plan.step(last.step()));
        assertThat(visitsBefore(runObserver, last)).isEqualTo("10.0.1.3");
        assertThat(visitsBefore(runObserver, last)).isEmpty();
    }

    @Test
    void a_wall_clock_that_is_set_back_makes_no_look_young() throws Exception {
        var setBack = new AtomicReference<>(Duration.ZERO);
        var runObserver = looks(Plans.replace(), new Clock() {
            @Override
            public Instant now() {
                return clock.now().minus(setBack.get());
            }

            @Override
            public Duration elapsed() {
                return clock.elapsed();
            }

            @Override
            public void pause(Duration time) throws InterruptedException {
                clock.pause(time);
            }
        });
        visitsBefore(runObserver, FIRST);
        setBack.set(Duration.ofHours(1));
        clock.advance(Duration.ofMinutes(1));
        assertThat(visitsBefore(runObserver, Mark.forward(2))).isEqualTo("10.0.1.2");
        clock.advance(Duration.ofMinutes(1));
        assertThat(visitsBefore(runObserver, POINT_OF_NO_RETURN)).isEqualTo(ALL);
    }

    private static Plan alsoOnTheThird() {
        var third = new Address("10.0.1.3");
        var plan = Plans.replace();
        var fence = plan.step(2);
        var steps = new ArrayList<>(plan.steps());
        steps.add(new Step(
                fence.title(),
                fence.risk(),
                "10.0.1.3",
                fence.before(),
                new Action.Fence(third, Plans.UNIT),
                fence.after(),
                fence.undo(),
                fence.waitSeconds()));
        return new Plan(
                plan.title(),
                plan.ask(),
                plan.clusterId(),
                plan.versions(),
                plan.observedAt(),
                plan.fingerprint(),
                plan.start(),
                List.of(plan.focus().getFirst(), new HostFocus(third, Plans.UNIT, Plans.DATA, "")),
                plan.remarks(),
                steps);
    }

    private static Plan disaster() {
        var steps = Plans.steps().stream()
                .map(step -> step.pointOfNoReturn()
                        ? new Step(
                                step.title(),
                                Risk.DISASTER,
                                step.target(),
                                step.before(),
                                step.action(),
                                step.after(),
                                step.undo(),
                                step.waitSeconds())
                        : step)
                .toList();
        return Plans.of(
                Plans.ask("alice", Optional.of("it burns")), Plans.scene().state(), steps);
    }

    private RunObserver looks(Plan plan) {
        return looks(plan, clock);
    }

    private RunObserver looks(Plan plan, Clock watch) {
        var clusterPorts = new ReadOnlyCluster(cluster.inventory(List.of("console:ops")), cluster, visitors);
        return new RunObserver(
                plan,
                new AbsentHostPoller(clusterPorts, watch, AbsentHostPoller.POLL_INTERVAL),
                (_, _) -> new CallOutcome.Done(List.of()),
                UnaryOperator.identity(),
                watch);
    }

    private String visitsBefore(RunObserver runObserver, Mark mark) throws InterruptedException {
        visitors.visited.clear();
        runObserver.observeBefore(mark);
        return String.join(
                " ", visitors.visited.stream().map(Address::value).sorted().toList());
    }

    /// Records which hosts were visited.
    private record Visitors(HostPort hosts, Queue<Address> visited) implements ForwardingHosts {
        Visitors(HostPort hosts) {
            this(hosts, new ConcurrentLinkedQueue<>());
        }

        @Override
        public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
            visited.add(host);
            return hosts.observe(host, focus, deadline);
        }
    }
}
