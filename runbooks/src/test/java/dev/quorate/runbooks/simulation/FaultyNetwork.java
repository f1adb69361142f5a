package dev.quorate.runbooks.simulation;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The cluster and its hosts as one process of the bot reaches them: through a network that is cut at times,
/// with answers that get lost, and with a witness beside each act.
record FaultyNetwork(World world, SimulatedProcess process) implements ForwardingEtcd, ForwardingHosts {
    static final String CUT = "no answer: the network is cut";

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        process.breathe();
        process.takes(world.latencies.look());
        world.checker.looked(endpoint);
        return world.isCutOff(endpoint.address())
                ? EndpointView.Silent.of(
                        endpoint,
                        new Evidence(world.time.wall(), endpoint.toString(), deadline),
                        EndpointView.Silence.TIMEOUT,
                        CUT)
                : world.cluster.observe(endpoint, deadline);
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return call instanceof EtcdCall.Save
                ? made(call.toString(), Optional.of(via.address()), () -> world.cluster.call(call, via, deadline))
                : made(call.toString(), Optional.of(via.address()), () -> {
                    world.keeps(() -> world.checker.calls(call));
                    return world.cluster.call(call, via, deadline);
                });
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        return made(action.toString(), Optional.of(action.host()), () -> {
            world.keeps(() -> world.checker.acts(action));
            return world.cluster.execute(action, deadline);
        });
    }

    private CallOutcome made(String what, Optional<Address> where, Supplier<CallOutcome> act) {
        world.keeps(() -> process.beginsAct(what));
        try {
            return onTheWay(what, where, act);
        } finally {
            process.endsAct();
        }
    }

    private CallOutcome onTheWay(String what, Optional<Address> where, Supplier<CallOutcome> act) {
        process.breathe();
        process.takes(world.latencies.there());
        var death = world.isCalm() ? null : world.odds.deathAtAct();
        if (death != null && death) {
            world.kill();
            process.blockIfDead();
        }
        if (where.filter(world::isCutOff).isPresent()) {
            return new CallOutcome.Unknown(CUT);
        }
        var mishap = world.expectMishap();
        world.checker.before();
        var outcome = act.get();
        world.note(what.split("\\[", 2)[0] + " -> " + outcome.getClass().getSimpleName());
        world.keeps(world.checker::after);
        if (mishap == Failure.LATE && outcome instanceof CallOutcome.Unknown) {
            world.checker.isOnItsWay();
            world.clockMayJump();
        }
        if (death != null) {
            world.kill();
        }
        process.breathe();
        process.takes(world.latencies.back());
        return outcome;
    }

    @Override
    public List<Snapshot> listSnapshots() {
        return world.cluster.listSnapshots();
    }

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        process.breathe();
        process.takes(world.latencies.look());
        return world.isCutOff(host)
                ? new HostView.Unreached(
                        host,
                        new Evidence(world.time.wall(), "ssh " + host, deadline),
                        HostView.Obstacle.UNREACHABLE,
                        CUT,
                        "Mend the network.")
                : world.cluster.observe(host, focus, deadline);
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return read(
                "hash",
                endpoint.address(),
                new DataHash.Failed(CUT),
                () -> world.cluster.readHash(endpoint, revision, deadline));
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return read(
                "has",
                endpoint.address(),
                Optional.<T>empty(),
                () -> world.cluster.readKeys(endpoint, deadline, reading));
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return world.cluster.readLastChange(snapshot);
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return read(
                "members",
                endpoint.address(),
                new StoredMembers.Unread(CUT),
                () -> world.cluster.readStoredMembers(endpoint, deadline));
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return read(
                "mayAdminister",
                endpoint.address(),
                new Probe.Result.Untried(CUT),
                () -> world.cluster.probeAdminRights(endpoint, deadline));
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return read(
                "vitals", endpoint.address(), Vitals.NONE, () -> world.cluster.readVitals(endpoint, parts, deadline));
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return read("examine", host.address(), Optional.empty(), () -> world.cluster.readDiagnostics(host, deadline));
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        Map<Probe, Probe.Result> unreached = probes.stream()
                .distinct()
                .collect(Collectors.toMap(probe -> probe, _ -> new Probe.Result.Unreached(CUT)));
        return read("probe", host, unreached, () -> world.cluster.probe(host, probes, deadline));
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return read(
                "readLog",
                host,
                new WalResult.NotRead(CUT),
                () -> world.cluster.readWal(host, dataDirectory, deadline));
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return read(
                "readLogInUse",
                host,
                new WalResult.NotRead(CUT),
                () -> world.cluster.readWalInUse(host, dataDirectory, deadline));
    }

    @Override
    public Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return read(
                "hasLogged",
                host,
                Shared.UNKNOWN,
                () -> world.cluster.hasWalEntry(host, dataDirectory, entry, deadline));
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return read(
                "readSetAside",
                host,
                Optional.empty(),
                () -> world.cluster.readSetAsideDatabase(host, directory, deadline));
    }

    /// The action may be done and the look after it lost.
    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        var outcome = execute(action, deadline);
        return new ActionResult(
                outcome,
                outcome instanceof CallOutcome.Done
                        ? read(
                                "actAndLook",
                                action.host(),
                                Optional.empty(),
                                () -> Optional.of(world.cluster.observe(action.host(), Optional.of(focus), deadline)))
                        : Optional.empty());
    }

    /// A read takes time, in which the bot may die. Its answer may be lost even while the network is whole.
    private <T> T read(String what, Address host, T unanswered, Supplier<T> answer) {
        process.breathe();
        process.takes(world.latencies.look());
        if (!world.isCalm() && world.odds.diesAtRead()) {
            world.note("read " + what + " -> death");
            world.kill();
            process.blockIfDead();
        }
        var isLost = world.isCutOff(host) || (!world.isCalm() && world.odds.losesRead());
        world.note("read " + what + " -> " + (isLost ? "lost" : "answered"));
        return isLost ? unanswered : answer.get();
    }

    @Override
    public EtcdPort etcd() {
        return world.cluster;
    }

    @Override
    public HostPort hosts() {
        return world.cluster;
    }
}
