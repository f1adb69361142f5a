package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the looks before a bot resumes its runs. Nothing is posted about an open run until these looks end.
final class StartupObservationTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));

    /// Checked in sequence, four silent clusters would exceed the minute within which the bot promises its first
    /// message.
    @Test
    void clusters_that_do_not_answer_are_not_waited_for_one_after_the_other() throws Exception {
        var together = new CyclicBarrier(4);
        var clusters = List.of("a", "b", "c", "d").stream()
                .map(name -> new SimulatedCluster(new ClusterName(name), 1, clock))
                .map(cluster -> new TestCluster(
                        cluster.inventory(List.of("console:ops")),
                        new Slow(cluster, view -> after(together, view)),
                        cluster))
                .toList();
        var store = new MemoryAuditRecord().toStore();
        try (var engine = TestBot.builder(clock, store).clusters(clusters).build()) {
            assertThat(engine.observeAtStart()).hasSize(4);
        }
        assertThat(together.isBroken()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void a_read_that_was_late_at_the_start_is_no_lost_quorum(int count) throws Exception {
        var clusters = IntStream.range(0, count)
                .mapToObj(number -> {
                    var cluster = new SimulatedCluster(new ClusterName("c" + number), 3, clock);
                    var asked = ConcurrentHashMap.<Url>newKeySet();
                    var cold = new Slow(
                            cluster,
                            view -> view instanceof EndpointView.Answered one && asked.add(one.endpoint())
                                    ? late(one)
                                    : view);
                    return new TestCluster(cluster.inventory(List.of("console:ops")), cold, cluster);
                })
                .toList();
        try (var engine = TestBot.builder(clock, new MemoryAuditRecord().toStore())
                .clusters(clusters)
                .build()) {
            assertThat(engine.observeAtStart()).hasSize(count).allMatch(line -> line.contains(" is healthy"));
        }
    }

    private EndpointView late(EndpointView.Answered one) {
        clock.advance(Duration.ofSeconds(2));
        return new EndpointView.Answered(
                one.endpoint(), one.evidence(), one.status(), EndpointView.NotCurrent.of("no answer in time"));
    }

    /// Answers only once all other clusters are being queried too.
    private static EndpointView after(CyclicBarrier together, EndpointView view) {
        try {
            together.await(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS);
            return view;
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new IllegalStateException("nobody else was being asked", e);
        }
    }

    private record Slow(EtcdPort etcd, UnaryOperator<EndpointView> delay) implements ForwardingEtcd {
        @Override
        public EndpointView observe(Url endpoint, Duration deadline) {
            return delay.apply(etcd.observe(endpoint, deadline));
        }
    }
}
