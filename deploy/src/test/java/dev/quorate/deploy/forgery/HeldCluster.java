package dev.quorate.deploy.forgery;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Both ports of a cluster whose actions can be blocked, so that a test can send commands to a run in the middle of a
/// step.
public record HeldCluster(SimulatedCluster cluster, AtomicInteger heldFrom) implements ForwardingEtcd, ForwardingHosts {
    /// A test may hold a run during all of its forged attempts.
    private static final Duration LONGEST_HOLD = Duration.ofMinutes(5);

    public HeldCluster(SimulatedCluster cluster) {
        this(cluster, new AtomicInteger(Integer.MAX_VALUE));
    }

    public void hold() {
        heldFrom.set(0);
    }

    public void release() {
        heldFrom.set(Integer.MAX_VALUE);
    }

    private void await() {
        Await.untilAfter(
                LONGEST_HOLD, "the release of the cluster", () -> cluster.acts().size() < heldFrom.get());
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        await();
        return cluster.call(call, via, deadline);
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        await();
        return cluster.execute(action, deadline);
    }

    /// Before its first change a run ends as void if the chat cannot vouch for the approval.
    public void holdAfterFirstChange() {
        heldFrom.set(1);
    }

    /// Lets `replace member` take 20 seconds of the scene's time. It stands still after each change that a thread is
    /// told
    /// of, until the chat has that: no two lines share a message.
    public void replaceSlowly(Consumer<Duration> advance, Runnable awaitTold) {
        for (var acts : List.of(1, 3, 8)) {
            heldFrom.set(acts);
            Await.until("act " + acts, () -> cluster.acts().size() >= acts);
            awaitTold.run();
            advance.accept(Duration.ofSeconds(acts == 1 ? 6 : 7));
        }
        release();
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
