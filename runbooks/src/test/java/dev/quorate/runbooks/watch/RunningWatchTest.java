package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.RealDeadlines;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// The watch on its own threads, in real time.
final class RunningWatchTest {
    private static final ClusterName PROD = new ClusterName("prod");

    private final Clock clock = new RealClock();
    private final SimulatedCluster cluster = new SimulatedCluster(PROD, 3, clock);
    private final ScriptedChat chat = new ScriptedChat("console");
    private final CountDownLatch hostsAnswer = new CountDownLatch(1);
    private final CountDownLatch hostsAsked = new CountDownLatch(1);
    private volatile Runnable disconnect = () -> {};

    private record RealClock() implements Clock {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public boolean isRealTime() {
            return true;
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            var _ = new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private final class Ports implements ForwardingEtcd, ForwardingHosts {
        @Override
        public EtcdPort etcd() {
            return cluster;
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }

        @Override
        public void onDisconnect(Runnable listener) {
            disconnect = listener;
        }

        @Override
        public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
            hostsAsked.countDown();
            try {
                hostsAnswer.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return cluster.observe(host, focus, deadline);
        }
    }

    private Engine watchEvery(Duration every) {
        var clusterPorts = new TestCluster(cluster.inventory(List.of("console:ops")), new Ports(), new Ports());
        var engine = TestBot.builder(clock, new MemoryAuditRecord().toStore())
                .clusters(List.of(clusterPorts))
                .onCall()
                .watch(WatchSettings.of(Map.of(PROD, Set.of()), false, every))
                .build();
        engine.connect(List.of(chat));
        engine.watch().start();
        return engine;
    }

    private Notice.Incident awaitMessage(String words) {
        return Await.value(
                words,
                () -> chat.told().stream()
                        .map(told -> (Notice.Incident) told.notice())
                        .filter(told -> told.text().contains(words))
                        .findFirst());
    }

    @Test
    void a_broken_connection_makes_it_look_at_once() {
        try (var engine = watchEvery(Duration.ofDays(1))) {
            Await.until(
                    "the first look",
                    () -> engine.watch().clusters().getFirst().state() == ClusterStatus.State.HEALTHY);
            cluster.kill(2);
            disconnect.run();

            Await.until(
                    "a second look",
                    () -> engine.watch().clusters().getFirst().state() == ClusterStatus.State.DEGRADED);
            assertThat(chat.told()).isEmpty();
        }
    }

    @Test
    @RealDeadlines
    void hosts_that_hang_hold_back_no_call_and_their_cause_follows_as_an_edit() {
        try (var _ = watchEvery(Duration.ofMillis(300))) {
            cluster.kill(2);
            Await.latch("a look at the hosts", hostsAsked);
            cluster.kill(3);
            var call = awaitMessage("without quorum");
            assertThat(call.stage()).isEqualTo(Notice.Incident.Stage.BEGUN);
            assertThat(call.report().buttons()).startsWith("diagnose").hasSize(2);

            hostsAnswer.countDown();
            assertThat(awaitMessage("on 10.0.1.3 is stopped").id()).isEqualTo(call.id());
        }
    }
}
