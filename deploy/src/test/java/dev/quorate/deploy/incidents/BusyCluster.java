package dev.quorate.deploy.incidents;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Both ports of a cluster in memory. Its actions wait for a gate, each takes a while, and the journals of its hosts
/// emit five lines a second.
record BusyCluster(
        Incident incident, SimulatedCluster cluster, Clock clock, CountDownLatch gate, Duration act, AtomicInteger said)
        implements ForwardingEtcd, ForwardingHosts {
    private static final Duration BETWEEN_LINES = Duration.ofMillis(200);

    private void work() {
        try {
            gate.await();
            clock.pause(act);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        work();
        return cluster.call(call, via, deadline);
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        work();
        return cluster.execute(action, deadline);
    }

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        var journalTail = cluster.followJournal(host, unit, line);
        var talking = Thread.ofVirtual().start(() -> talk(host, line));
        return new JournalTail() {
            @Override
            public boolean catchUp() {
                return false;
            }

            @Override
            public void close() {
                talking.interrupt();
                journalTail.close();
            }
        };
    }

    private void talk(Address host, Consumer<String> line) {
        try {
            while (true) {
                line.accept(incident.name() + " etcd on " + host + " says line " + said.incrementAndGet());
                clock.pause(BETWEEN_LINES);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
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
