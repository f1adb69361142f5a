package dev.quorate.deploy.forgery;

import dev.quorate.chat.slack.fake.Waiting;
import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.LogRead;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.rehearsal.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Both ports of a cluster whose actions can be blocked, so that a test can send commands to a run in the middle of a
/// step.
public record HeldCluster(SimulatedCluster cluster, AtomicInteger heldFrom) implements EtcdPort, HostPort {
    private static final Duration LONGEST = Duration.ofMinutes(5);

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
        Waiting.until(
                "the release of the cluster", LONGEST, () -> cluster.acts().size() < heldFrom.get());
    }

    @Override
    public EndpointView look(Url endpoint, Duration deadline) {
        return cluster.look(endpoint, deadline);
    }

    @Override
    public DataHash hash(Url endpoint, long revision, Duration deadline) {
        return cluster.hash(endpoint, revision, deadline);
    }

    @Override
    public Shared has(StoredChange change, Url endpoint, Duration deadline) {
        return cluster.has(change, endpoint, deadline);
    }

    @Override
    public Outcome call(EtcdCall call, Url via, Duration deadline) {
        await();
        return cluster.call(call, via, deadline);
    }

    @Override
    public Vitals vitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return cluster.vitals(endpoint, parts, deadline);
    }

    @Override
    public Probe.Result mayAdminister(Url endpoint, Duration deadline) {
        return cluster.mayAdminister(endpoint, deadline);
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return cluster.probe(host, probes, deadline);
    }

    @Override
    public Optional<HostExam> examine(HostView.Reached host, Duration deadline) {
        return cluster.examine(host, deadline);
    }

    @Override
    public List<Snapshot> snapshots() {
        return cluster.snapshots();
    }

    @Override
    public HostView look(Address host, Optional<HostFocus> focus, Duration deadline) {
        return cluster.look(host, focus, deadline);
    }

    @Override
    public Outcome act(Action.OnHost action, Duration deadline) {
        await();
        return cluster.act(action, deadline);
    }

    @Override
    public LogRead readLog(Address host, String dataDirectory, Duration deadline) {
        return cluster.readLog(host, dataDirectory, deadline);
    }

    @Override
    public Following follow(Address host, String unit, Consumer<String> line) {
        return cluster.follow(host, unit, line);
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
            Waiting.until("act " + acts, LONGEST, () -> cluster.acts().size() >= acts);
            awaitTold.run();
            advance.accept(Duration.ofSeconds(acts == 1 ? 6 : 7));
        }
        release();
    }
}
