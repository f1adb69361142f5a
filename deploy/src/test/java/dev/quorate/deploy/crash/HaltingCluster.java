package dev.quorate.deploy.crash;

import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.kept.KeptCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Both ports of a cluster whose actions take time. It halts after a change, before the bot learns of it, and
/// in each probe and closer read.
record HaltingCluster(KeptCluster.Ports cluster, SettableClock clock, Halts halts)
        implements ForwardingEtcd, ForwardingHosts {
    private static final Duration COST = Duration.ofMillis(300);

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        clock.advance(COST);
        var outcome = cluster.call(call, via, deadline);
        halts.at("effect " + call.getClass().getSimpleName());
        return outcome;
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        clock.advance(COST);
        var outcome = cluster.execute(action, deadline);
        halts.at("effect " + action.getClass().getSimpleName());
        return outcome;
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        halts.at("read probe");
        return cluster.probe(host, probes, deadline);
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        halts.at("read examine");
        return cluster.readDiagnostics(host, deadline);
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        halts.at("read vitals");
        return cluster.readVitals(endpoint, parts, deadline);
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        halts.at("read readLogInUse");
        return cluster.readWalInUse(host, dataDirectory, deadline);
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
