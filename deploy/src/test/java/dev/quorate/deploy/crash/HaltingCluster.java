package dev.quorate.deploy.crash;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.LogRead;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.deploy.kept.KeptCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Both ports of a cluster whose actions take time. It halts after a change, before the bot learns of it.
record HaltingCluster(KeptCluster.Ports cluster, SettableClock clock, Halts halts) implements EtcdPort, HostPort {
    private static final Duration COST = Duration.ofMillis(300);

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
        clock.advance(COST);
        var outcome = cluster.call(call, via, deadline);
        halts.at("effect " + call.getClass().getSimpleName());
        return outcome;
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
        clock.advance(COST);
        var outcome = cluster.act(action, deadline);
        halts.at("effect " + action.getClass().getSimpleName());
        return outcome;
    }

    @Override
    public LogRead readLog(Address host, String dataDirectory, Duration deadline) {
        return cluster.readLog(host, dataDirectory, deadline);
    }

    @Override
    public Acted actAndLook(Action.OnHost action, HostFocus focus, Duration deadline) {
        clock.advance(COST);
        var acted = cluster.actAndLook(action, focus, deadline);
        halts.at("effect " + action.getClass().getSimpleName());
        return acted;
    }

    @Override
    public Following follow(Address host, String unit, Consumer<String> line) {
        return cluster.follow(host, unit, line);
    }
}
