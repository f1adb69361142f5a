package dev.quorate.runbooks.simulation;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The network of the draws before [SeedVersion#PROBING], which keeps the stories of their seeds. It answers no probe
/// and no closer read, and draws no random number for them.
record EarlyNetwork(FaultyNetwork network) implements ForwardingEtcd, ForwardingHosts {
    @Override
    public EtcdPort etcd() {
        return network;
    }

    @Override
    public HostPort hosts() {
        return network;
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return network.etcd().readHash(endpoint, revision, deadline);
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return network.etcd().readKeys(endpoint, deadline, reading);
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return network.etcd().readLastChange(snapshot);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return new StoredMembers.Unread("its database cannot be read through the v2 API");
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return new Probe.Result.Untried("the v2 API cannot check this");
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return Vitals.NONE;
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return Map.of();
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        network.process().breathe();
        return network.world().isCutOff(host)
                ? new WalResult.NotRead(FaultyNetwork.CUT)
                : network.hosts().readWal(host, dataDirectory, deadline);
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return readWal(host, dataDirectory, deadline);
    }

    @Override
    public Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return Shared.UNKNOWN;
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        return ActionResult.withoutView(execute(action, deadline));
    }
}
