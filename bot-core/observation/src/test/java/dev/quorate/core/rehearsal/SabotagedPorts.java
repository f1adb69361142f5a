package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The ports of a [ClusterShape]. They carry out one [Sabotage], and note what the bot does afterwards.
public final class SabotagedPorts implements ForwardingEtcd, ForwardingHosts {
    private static final int MOST_WRITES = 100;

    private final SimulatedCluster cluster;
    private final SimulationState world;
    private final Runnable beforeAction;
    private final List<String> laterChanges = new ArrayList<>();
    private final Set<SimulatedHost> started = new HashSet<>();
    private final Set<ClusterId> overwritten = new HashSet<>();
    private Sabotage sabotage = Sabotage.NONE;
    private int starts;
    private int stops;
    private Optional<Victim> victim = Optional.empty();

    /// The host that was hit, with the process and the data that it had then.
    private record Victim(SimulatedHost host, long pid, SimulatedRevision history, long revision) {
        static Optional<Victim> of(SimulatedHost host) {
            return host.data.map(data -> new Victim(host, host.pid, data.newestChange, data.revision));
        }
    }

    public SabotagedPorts(SimulatedCluster cluster, Runnable beforeAction) {
        this.cluster = cluster;
        this.beforeAction = beforeAction;
        world = cluster.world;
    }

    public void arm(Sabotage planned) {
        sabotage = planned;
        world.beforeStart = this::beforeStart;
        var usual = world.onSettled;
        world.onSettled = () -> {
            if (sabotage.kind() == Sabotage.Kind.EMPTY_DISK_AND_WRITES) {
                victim.ifPresent(hit -> writePast(hit.revision()));
            }
            usual.run();
        };
    }

    /// How many moments the run has had for a sabotage of this kind.
    public int countChances(Sabotage.Kind kind) {
        return kind.hitsStart() ? starts : stops;
    }

    public boolean hasHit() {
        return victim.isPresent();
    }

    /// Whether the emptied member still lacks its data, or the process that should have ended still runs.
    public boolean isInEffect() {
        return victim.stream()
                .anyMatch(hit -> sabotage.kind().hitsStart()
                        ? hit.host().data.stream().noneMatch(data -> data.newestChange.includes(hit.history()))
                        : hit.host().running && hit.host().pid == hit.pid());
    }

    /// What the bot has done to other members while the emptied one lacked its data.
    public List<String> listChangesAfterLoss() {
        return List.copyOf(laterChanges);
    }

    /// Only a start that the bot has asked for counts, and no further round of a crash loop.
    private void beforeStart(SimulatedHost host) {
        if (started.remove(host) && host.data.isPresent()) {
            starts++;
            if (sabotage.kind().hitsStart() && starts == sabotage.number()) {
                victim = Victim.of(host);
                host.data = Optional.empty();
            }
        }
    }

    private void writePast(long revision) {
        for (var leader : world.raft.leaders()) {
            if (overwritten.add(leader.data.cluster)) {
                world.raft.commit(leader, data -> {
                    // A restore may have moved the revision further than a test can write.
                    data.revision = Math.max(data.revision, revision - MOST_WRITES);
                    do {
                        data.appendChange(world.raft.nextChangeNumber(), cluster.clock.now());
                    } while (data.revision <= revision);
                    data.compactRevision = data.revision;
                });
            }
        }
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        synchronized (cluster) {
            beforeAction.run();
            var host = (ShapedHost) world.findHost(action.host()).orElseThrow();
            noteChange(action.getClass().getSimpleName() + " " + host.memberName, host.address);
            if (action.effects().mayStartEtcd()) {
                started.add(host);
            }
            if (action.effects().stops() && host.process.isPresent()) {
                stops++;
                if (!sabotage.kind().hitsStart() && stops == sabotage.number()) {
                    victim = Victim.of(host);
                    if (sabotage.kind() == Sabotage.Kind.IDLE_STOP) {
                        return new CallOutcome.Done(List.of());
                    }
                    host.isStray = true;
                }
            }
            return cluster.execute(action, deadline);
        }
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        synchronized (cluster) {
            if (!(call instanceof EtcdCall.TryWrite || call instanceof EtcdCall.Save)) {
                beforeAction.run();
                if (isDataLost()) {
                    laterChanges.add(call.getClass().getSimpleName());
                }
            }
            return cluster.call(call, via, deadline);
        }
    }

    private void noteChange(String change, Address host) {
        if (isDataLost() && !victim.orElseThrow().host().address.equals(host)) {
            laterChanges.add(change);
        }
    }

    private boolean isDataLost() {
        return sabotage.kind().hitsStart() && isInEffect();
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
