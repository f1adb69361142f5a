package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// A simulated cluster in the pods of a StatefulSet, which the bot reaches through the API server. The methods that
/// it inherits count from 1, so their host 1 is `etcd-0`. [SimulatedPods] has the faults of pods.
public final class SimulatedStatefulSet extends SimulatedCluster {

    private static final Duration STEP = Duration.ofSeconds(1);

    /// Of a longer pause, only the end is played.
    private static final Duration LONGEST_REPLAY = Duration.ofMinutes(30);

    private static final Duration AGE = Duration.ofDays(1);
    private static final int FIRST_WRITES = 40;

    final SimulatedPodController set;

    private Instant played;

    /// `size` healthy voters in the pods `etcd-0` and up.
    public SimulatedStatefulSet(ClusterName name, int size, Version version, Clock clock) {
        this(name, new SimulationState(new Size(size, 0, 0).kinds(), installationOf(version), clock), clock);
    }

    SimulatedStatefulSet(ClusterName name, SimulationState world, Clock clock) {
        super(name, world, clock);
        set = new SimulatedPodController(world);
        played = clock.now();
        found(played.minus(AGE));
        IntStream.range(0, FIRST_WRITES).forEach(_ -> write());
        world.appliedActions.clear();
    }

    static SimulatedInstallation installationOf(Version version) {
        return new SimulatedInstallation("etcd", "/var/lib/etcd", version, number -> addressOf(number - 1));
    }

    /// Starts all members at once, so that the cluster is never seen without a quorum.
    private void found(Instant then) {
        for (var replica : set.replicas) {
            replica.host.shouldRun = false;
            replica.host.wipeData();
            SimulatedKubelet.configure(replica.host, set.settings(replica));
        }
        for (var replica : set.replicas) {
            world.start(replica.host);
            set.createPod(replica, then);
            var pod = replica.pod.orElseThrow();
            pod.node = Optional.of(replica.node());
            pod.runs.add(new SimulatedPod.Run(then));
            pod.etcd = Optional.of(pod.runs.getFirst());
        }
        world.runUntilStable();
        play(then);
    }

    public static Address addressOf(int ordinal) {
        return SimulatedPodController.addressOf(ordinal);
    }

    public SimulatedPods pods() {
        return new SimulatedPods(this);
    }

    @Override
    public Inventory inventory(List<String> rooms) {
        var own = super.inventory(rooms);
        return new Inventory(
                own.name(), own.endpoints(), List.of(), rooms, own.id(), Optional.empty(), Optional.empty(), true);
    }

    @Override
    synchronized void advanceSimulation() {
        super.advanceSimulation();
        var now = clock.now();
        played = Collections.max(List.of(played, now.minus(LONGEST_REPLAY)));
        while (played.plus(STEP).isBefore(now)) {
            played = played.plus(STEP);
            play(played);
        }
        played = now;
        play(now);
    }

    private void play(Instant now) {
        for (var replica : set.replicas) {
            replica.pod.ifPresent(pod -> new SimulatedKubelet(set, replica, pod, now).sync());
        }
        set.reconcile(now);
    }

    /// Says why no port-forward opens. A pod that is absent only refuses the connection.
    private Optional<String> findClosedWay(Url endpoint) {
        advanceSimulation();
        return set.isApiAway
                ? Optional.of(SimulatedPodActions.API_AWAY)
                : set.find(endpoint.address())
                        .filter(one -> one.nodeLost.isPresent()
                                && one.pod.flatMap(pod -> pod.node).isPresent())
                        .map(one -> "the API server cannot reach the node of " + one.name());
    }

    @Override
    public synchronized EndpointView observe(Url endpoint, Duration deadline) {
        var evidence = new Evidence(clock.now(), endpoint.toString(), Duration.ofMillis(1));
        return findClosedWay(endpoint)
                .<EndpointView>map(why -> EndpointView.Silent.of(endpoint, evidence, EndpointView.Silence.TUNNEL, why))
                .orElseGet(() -> super.observe(endpoint, deadline));
    }

    @Override
    public synchronized DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return findClosedWay(endpoint)
                .<DataHash>map(DataHash.Failed::new)
                .orElseGet(() -> super.readHash(endpoint, revision, deadline));
    }

    @Override
    public synchronized CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return findClosedWay(via)
                .<CallOutcome>map(why -> new CallOutcome.NotNow(via + ": " + why + "; nothing was sent."))
                .orElseGet(() -> super.call(call, via, deadline));
    }

    @Override
    public synchronized HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        advanceSimulation();
        var evidence = new Evidence(clock.now(), "Kubernetes", Duration.ofMillis(1));
        return findView(host)
                .<HostView>map(view ->
                        databases().measured(new HostView.Reached(host, evidence, view.facts(focus.isPresent()))))
                .orElseGet(() -> new HostView.Unreached(
                        host,
                        evidence,
                        HostView.Obstacle.KUBERNETES_API,
                        set.isApiAway ? SimulatedPodActions.API_AWAY : "its address names no pod",
                        "Check that kubectl shows the pod."));
    }

    private Optional<SimulatedPodView> findView(Address host) {
        return set.find(host).filter(_ -> !set.isApiAway).map(replica -> new SimulatedPodView(set, replica));
    }

    @Override
    public synchronized Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return findView(host.address()).map(view -> HostExam.ofLog(view.log(clock.now())));
    }

    @Override
    public synchronized CallOutcome execute(Action.OnHost action, Duration deadline) {
        advanceSimulation();
        return set.isApiAway
                ? new CallOutcome.NotNow(SimulatedPodActions.API_AWAY + "; nothing was sent.")
                : deliverAction(() -> apply(action), deadline);
    }

    private CallOutcome apply(Action.OnHost action) {
        var outcome = actionsOn(action.host()).act(action);
        if (outcome instanceof CallOutcome.Done) {
            world.appliedActions.add(action.getClass().getSimpleName() + " " + action.host());
        }
        return outcome;
    }

    private SimulatedPodActions actionsOn(Address host) {
        return new SimulatedPodActions(set, set.find(host).orElseThrow(), clock.now());
    }

    @Override
    public synchronized Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        var results = new HashMap<>(super.probe(host, probes, deadline));
        probes.forEach(probe -> actionsOn(host).probe(probe).ifPresent(result -> results.put(probe, result)));
        return results;
    }

    private boolean isVolumeInReach(Address host) {
        advanceSimulation();
        return findView(host).filter(SimulatedPodView::isVolumeInReach).isPresent();
    }

    @Override
    public synchronized WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return readLog(host, dataDirectory, () -> super.readWal(host, dataDirectory, deadline));
    }

    @Override
    public synchronized WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return readLog(host, dataDirectory, () -> super.readWalInUse(host, dataDirectory, deadline));
    }

    private WalResult readLog(Address host, String directory, Supplier<WalResult> reading) {
        if (!isVolumeInReach(host)) {
            return new WalResult.NotRead(host + ": no helper runs in the pod, so its files cannot be read.");
        }
        var replica = set.find(host).orElseThrow();
        var result = reading.get();
        if (result instanceof WalResult.Read(var end, var database, _)) {
            var data =
                    replica.host.dataIn(directory).or(() -> replica.host.data).orElseThrow();
            var readable = database.filter(_ -> !replica.damagedDatabases.contains(data));
            return replica.damagedLogs.contains(data)
                    ? new WalResult.Damaged(host + ": its write-ahead log is damaged.", readable, Optional.empty())
                    : new WalResult.Read(end, readable, Optional.empty());
        }
        return result;
    }

    @Override
    public synchronized Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return isVolumeInReach(host) ? super.hasWalEntry(host, dataDirectory, entry, deadline) : Shared.UNKNOWN;
    }

    @Override
    public synchronized Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        var replica = set.find(host).orElseThrow();
        var isDamaged = replica.host
                .dataIn(directory)
                .filter(replica.damagedDatabases::contains)
                .isPresent();
        return super.readSetAsideDatabase(host, directory, deadline).filter(_ -> isVolumeInReach(host) && !isDamaged);
    }
}
