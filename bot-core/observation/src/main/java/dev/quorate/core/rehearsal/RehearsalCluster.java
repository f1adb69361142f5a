package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.WalResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Simulates a whole cluster without a network: n hosts with as much of systemd and etcd as a member replacement
/// needs. It implements both ports and passes their contracts. This class itself only provides the lock around the
/// other parts. Tests extend it to inject faults.
public class RehearsalCluster implements EtcdPort, HostPort {
    private static final SimulatedInstallation INSTALLATION = new SimulatedInstallation("etcd", new Version(3, 6, 17));

    final SimulationState world;
    final Clock clock;

    private final ClusterName name;
    private final SimulatedDatabaseFiles databases;
    final SimulatedEtcdApi etcd;
    private final SimulatedSshHosts hosts;

    /// `size` healthy voters on 10.0.1.1 and up.
    public RehearsalCluster(ClusterName name, int size, Clock clock) {
        this(
                name,
                new SimulatedDatabaseFiles(
                        new SimulationState(Collections.nCopies(size, SimulatedHost.Kind.MEMBER), INSTALLATION, clock),
                        clock));
    }

    RehearsalCluster(ClusterName name, SimulatedDatabaseFiles databases) {
        this.name = name;
        this.databases = databases;
        clock = databases.clock;
        world = databases.world;
        etcd = new SimulatedEtcdApi(world, databases, clock);
        hosts = new SimulatedSshHosts(world, clock);
    }

    public Inventory inventory(List<String> rooms) {
        return Inventory.of(name, world.endpoints(), world.nonMemberHosts(), rooms);
    }

    /// etcd dies and its data is gone; systemd restarts it in vain.
    public synchronized void wipeMemberData(int number) {
        world.host(number).wipeData();
        world.runUntilStable();
        databases.finishPendingWork();
    }

    /// A client writes one key, if there is a quorum.
    public synchronized void write() {
        world.leader().ifPresent(leader -> {
            world.raft.propose(new Change.None(), leader);
            world.runUntilStable();
        });
    }

    @Override
    public synchronized EndpointView observe(Url endpoint, Duration deadline) {
        advanceSimulation();
        return etcd.observe(endpoint, deadline);
    }

    @Override
    public synchronized DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        advanceSimulation();
        return etcd.hashV2(endpoint, upToIndex, deadline);
    }

    @Override
    public synchronized DataHash readHash(Url endpoint, long revision, Duration deadline) {
        advanceSimulation();
        return etcd.hash(endpoint, revision, deadline);
    }

    @Override
    public synchronized Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        advanceSimulation();
        return SimulatedVitals.read(endpoint, parts, world, databases, clock.now());
    }

    @Override
    public synchronized CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        advanceSimulation();
        return etcd.call(call, via, deadline, made -> deliverCall(made, deadline));
    }

    @Override
    public synchronized StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return etcd.members(endpoint, deadline);
    }

    @Override
    public synchronized <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return etcd.readKeys(endpoint, reading);
    }

    @Override
    public synchronized Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return etcd.readLastChange(snapshot);
    }

    @Override
    public synchronized List<Snapshot> listSnapshots() {
        return etcd.snapshots();
    }

    @Override
    public synchronized HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        advanceSimulation();
        return hosts.observe(host, focus);
    }

    @Override
    public synchronized ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        var outcome = execute(action, deadline);
        return outcome instanceof CallOutcome.Done
                ? new ActionResult(outcome, Optional.of(observe(action.host(), Optional.of(focus), deadline)))
                : ActionResult.withoutView(outcome);
    }

    @Override
    public synchronized CallOutcome execute(Action.OnHost action, Duration deadline) {
        advanceSimulation();
        return hosts.act(action, made -> deliverAction(made, deadline));
    }

    /// The simulated members use no TLS.
    @Override
    public Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public synchronized WalResult readWal(Address address, String dataDirectory, Duration deadline) {
        advanceSimulation();
        return hosts.readWal(address, host -> host.readWal(dataDirectory, databases.fileBytes(address)));
    }

    @Override
    public synchronized WalResult readWalInUse(Address address, String dataDirectory, Duration deadline) {
        advanceSimulation();
        return hosts.readWal(address, host -> host.readWalInUse(dataDirectory, databases.fileBytes(address)));
    }

    @Override
    public Optional<WarningLog> readWarnings(HostView.Reached host, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public synchronized Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return hosts.readDetails(host.address());
    }

    @Override
    public synchronized Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return hosts.readSetAside(host, directory);
    }

    @Override
    public synchronized Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return probes.stream().distinct().collect(Collectors.toMap(probe -> probe, hosts::probe));
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return new Probe.Result.Met();
    }

    @Override
    public synchronized JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        return hosts.followJournal(host, unit, line);
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return observe(endpoint, deadline);
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return call(call, via, still);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        throw new IOException("a simulated cluster does not send its changes");
    }

    /// Simulated snapshots are not files, so nothing can damage them.
    @Override
    public Snapshot prepareRestore(Snapshot snapshot, Clients clients) {
        return snapshot;
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return true;
    }

    @Override
    public synchronized Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return hosts.hasWalEntry(host, entry);
    }

    @Override
    public void addAlias(Address name, Address configured) {}

    @Override
    public void prefetchDatabase(Address host, String dataDirectory, Duration deadline) {}

    synchronized long readRevision() {
        return world.lastLeaderData.revision;
    }

    synchronized void advanceSimulation() {
        databases.finishPendingWork();
        world.restartFailedUnits();
    }

    /// Makes a changing call that has reached a member.
    CallOutcome deliverCall(Supplier<CallOutcome> call, Duration deadline) {
        return call.get();
    }

    /// Carries out an action that has reached a host.
    CallOutcome deliverAction(Supplier<CallOutcome> action, Duration deadline) {
        return action.get();
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        throw new IOException("the simulated cluster has no values");
    }
}
