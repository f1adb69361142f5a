package dev.quorate.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Policy;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.rehearsal.MemoryJournal;
import dev.quorate.core.rehearsal.Roster;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/// The looks before a bot takes up its runs: nobody hears a word about an open run before they have ended.
final class WarmUpTest {
    private static final int SECONDS = 10;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));

    /// One after the other, four clusters that do not answer would take longer than the minute in which the bot
    /// promises its first word.
    @Test
    void clusters_that_do_not_answer_are_not_waited_for_one_after_the_other() throws Exception {
        var together = new CyclicBarrier(4);
        var clusters = List.of("a", "b", "c", "d").stream()
                .map(name -> new SimulatedCluster(new ClusterName(name), 1, clock))
                .map(cluster -> new Engine.Watched(
                        cluster.inventory(List.of("console:ops")), new Slow(cluster, together), cluster))
                .toList();
        var store = new MemoryJournal().store();
        try (var engine = new Engine(
                new Engine.Parts(clusters, List.of(), Policy.standard(), new Roster(Map.of()), store, clock))) {
            assertThat(engine.warmUp()).hasSize(4);
        }
        assertThat(together.isBroken()).isFalse();
    }

    /// Answers when all others are being asked as well.
    private record Slow(EtcdPort etcd, CyclicBarrier together) implements EtcdPort {
        @Override
        public EndpointView look(Url endpoint, Duration deadline) {
            try {
                together.await(SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
                throw new IllegalStateException("nobody else was being asked", e);
            }
            return etcd.look(endpoint, deadline);
        }

        @Override
        public DataHash hash(Url endpoint, long revision, Duration deadline) {
            return etcd.hash(endpoint, revision, deadline);
        }

        @Override
        public Shared has(StoredChange change, Url endpoint, Duration deadline) {
            return etcd.has(change, endpoint, deadline);
        }

        @Override
        public Outcome call(EtcdCall call, Url via, Duration deadline) {
            return etcd.call(call, via, deadline);
        }

        @Override
        public List<Snapshot> snapshots() {
            return etcd.snapshots();
        }
    }
}
