package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// A bot that has lost the lead can still look, but cannot act.
final class LeaderOnlyTest {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final Url ENDPOINT = new Url("http", "10.0.1.1", 2379);

    private final AtomicBoolean leads = new AtomicBoolean(true);
    private final SimulatedCluster cluster =
            new SimulatedCluster(new ClusterName("lab"), 3, new SettableClock(Instant.EPOCH));
    private final LeaderOnlyEtcd etcd = new LeaderOnlyEtcd(cluster, leads::get);
    private final LeaderOnlyHosts hosts = new LeaderOnlyHosts(cluster, leads::get);

    private CallOutcome removes() {
        return etcd.call(new EtcdCall.Remove(cluster.memberOn(2)), ENDPOINT, DEADLINE);
    }

    private static Action.OnHost fence() {
        return new Action.Fence(new Address("10.0.1.2"), "etcd2.service");
    }

    private static HostFocus focus() {
        return new HostFocus(new Address("10.0.1.2"), "etcd2.service", "/var/lib/etcd2", "");
    }

    @Test
    void a_bot_that_leads_acts() {
        assertThat(removes()).isInstanceOf(CallOutcome.Done.class);
        assertThat(hosts.execute(fence(), DEADLINE)).isInstanceOf(CallOutcome.Done.class);
        assertThat(hosts.executeAndObserve(
                                new Action.Fence(new Address("10.0.1.3"), "etcd2.service"), focus(), DEADLINE)
                        .outcome())
                .isInstanceOf(CallOutcome.Done.class);
        assertThat(cluster.acts()).hasSize(3);
    }

    @Test
    void the_watch_of_the_change_log_reaches_etcd() {
        record Reached(EtcdPort etcd) implements ForwardingEtcd {
            @Override
            public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
                throw new IOException("reached " + endpoint);
            }
        }

        assertThatThrownBy(() -> new LeaderOnlyEtcd(new Reached(cluster), leads::get).openChangeWatch(ENDPOINT))
                .hasMessage("reached " + ENDPOINT);
    }

    @Test
    void a_bot_that_leads_no_more_changes_nothing_and_says_why() {
        leads.set(false);
        assertThat(List.of(
                        removes(),
                        hosts.execute(fence(), DEADLINE),
                        hosts.executeAndObserve(fence(), focus(), DEADLINE).outcome()))
                .allSatisfy(outcome -> assertThat(outcome)
                        .isEqualTo(new CallOutcome.Refused(
                                "this bot is no longer the active bot, so it did nothing; the active"
                                        + " bot will check the cluster")));
        assertThat(hosts.executeAndObserve(fence(), focus(), DEADLINE).view()).isEmpty();
        assertThat(cluster.acts()).isEmpty();
    }

    /// One check at the start is not enough, because a lease can be lost between actions.
    @Test
    void it_is_asked_before_each_act() {
        assertThat(hosts.execute(fence(), DEADLINE)).isInstanceOf(CallOutcome.Done.class);
        leads.set(false);
        assertThat(removes()).isInstanceOf(CallOutcome.Refused.class);
        leads.set(true);
        assertThat(removes()).isInstanceOf(CallOutcome.Done.class);
    }

    @Test
    void looking_is_free() {
        leads.set(false);
        assertThat(etcd.observe(ENDPOINT, DEADLINE)).isEqualTo(cluster.observe(ENDPOINT, DEADLINE));
        assertThat(etcd.listSnapshots()).isEqualTo(cluster.listSnapshots());
        assertThat(hosts.observe(new Address("10.0.1.2"), Optional.of(focus()), DEADLINE))
                .isEqualTo(cluster.observe(new Address("10.0.1.2"), Optional.of(focus()), DEADLINE));
        cluster.kill(2);
        assertThat(hosts.readWal(new Address("10.0.1.2"), "/var/lib/etcd2", DEADLINE))
                .isEqualTo(cluster.readWal(new Address("10.0.1.2"), "/var/lib/etcd2", DEADLINE));
    }
}
