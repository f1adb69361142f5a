package dev.quorate.runbooks.stage;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedStatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Stands between the engine and its cluster, and lets a test do something at a certain moment: right before an
/// act, or after so many looks at endpoints. The bot waits meanwhile, so that no test races with it.
public final class PortInterceptor implements ForwardingEtcd, ForwardingHosts {
    /// What a test does at its moment.
    public interface Interference {
        void now() throws InterruptedException;
    }

    private record Late(AtomicInteger looks, Interference effect) {}

    private final SimulatedCluster cluster;
    private volatile boolean showsLogs;
    private volatile boolean showsVitals;
    private final Map<String, Interference> effects = new ConcurrentHashMap<>();
    private final Map<String, Late> later = new ConcurrentHashMap<>();
    private final AtomicInteger acts = new AtomicInteger();
    private final AtomicInteger visits = new AtomicInteger();
    /// By how many entries each learner is behind what the cluster says of it.
    public volatile long learnersLag;

    public volatile boolean snapshotsIntact = true;
    public final AtomicInteger snapshotsRead = new AtomicInteger();

    /// What the hosts answer to these probes. Others get no answer. If it is empty, pods answer by themselves.
    public final Map<Probe, Probe.Result> answers = new ConcurrentHashMap<>();
    /// What they answer instead, once.
    public final Map<Probe, Probe.Result> firstAnswers = new ConcurrentHashMap<>();
    /// The disks of hosts, in the place of the simulated ones.
    public final Map<String, HostExam.FileSystem> disks = new ConcurrentHashMap<>();

    /// What etcd says about the bot's rights.
    public volatile Probe.Result rights = new Probe.Result.Met();
    /// The cluster's database, if the test needs a large one.
    public volatile Optional<LargeDatabase> database = Optional.empty();

    /// The hosts whose client port the bot cannot reach. Their members go on as before.
    public final Set<String> hidden = ConcurrentHashMap.newKeySet();

    /// The hosts that refuse their next action.
    public final Set<String> refusesOnce = ConcurrentHashMap.newKeySet();

    /// What the data of an undone lone start holds, if the test needs more than the simulation keeps.
    public volatile Optional<DatabaseEnd> setAside = Optional.empty();

    /// Whether the logs of stopped members show that they have every entry that was applied.
    public volatile boolean logsAreWhole;

    /// What happens right before the files of a running member are read, each time.
    public volatile Interference beforeReading = () -> {};

    /// What every snapshot says about the bot's login.
    /// `logFault` changes what is read of the log in `HOST:DIRECTORY`.
    public volatile String faultyLog = "";

    public volatile Function<WalResult.Read, WalResult> logFault =
            read -> new WalResult.Damaged("a checksum is wrong", read.database(), read.v2());
    public volatile boolean backupsLackLogin;
    public volatile Optional<Boolean> loginRequired = Optional.empty();
    public volatile Optional<Clients> protectedClients = Optional.empty();
    public volatile SnapshotLogin snapshotLogin = new SnapshotLogin.Unknown();

    /// Which of the members that answer turn the bot away.
    public volatile Predicate<EndpointView.Answered> denies = _ -> false;

    /// How the member list of a cluster with a quorum shows each member.
    public volatile UnaryOperator<Member> listsAs = UnaryOperator.identity();

    /// Which calls the member at an endpoint answers with "not now".
    public volatile BiPredicate<EtcdCall, Url> defers = (_, _) -> false;

    /// What the bot gets of a look at an endpoint.
    public volatile UnaryOperator<EndpointView> answersAs = UnaryOperator.identity();

    /// What the bot gets of a look at a host, and of its diagnostics.
    public volatile UnaryOperator<HostView> viewsAs = UnaryOperator.identity();

    public volatile UnaryOperator<HostExam> examinesAs = UnaryOperator.identity();

    /// Whether the data of stopped members cannot be read.
    public volatile boolean failsToReadWal;

    /// What the leader's Raft says of the members, in place of the truth.
    public volatile Optional<Contents.Followers> followers = Optional.empty();

    public PortInterceptor(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /// Once, before the next act of this kind: `Fence`, `Remove`, `Add`, `Start`, `Promote`, ...
    public void before(String kind, Interference effect) {
        effects.put(kind, effect);
    }

    /// Once, before the act with this number, counted from 1 over all kinds.
    public void beforeAct(int number, Interference effect) {
        effects.put("act " + number, effect);
    }

    /// How often a host was looked at.
    public int visits() {
        return visits.get();
    }

    /// How many acts there were so far, over all kinds.
    public int acts() {
        return acts.get();
    }

    /// Runs the effect once, at the `looks`-th look at an endpoint after this call.
    public void afterLooks(int looks, Interference effect) {
        later.put("look", new Late(new AtomicInteger(looks), effect));
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        var late = later.get("look");
        if (late != null && late.looks().decrementAndGet() == 0) {
            meddle(late.effect());
        }
        var view = answersAs.apply(relisted(lagging(cluster.observe(endpoint, deadline))));
        if (view instanceof EndpointView.Answered answered && denies.test(answered)) {
            return EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.DENIED, "permission denied");
        }
        if (hidden.contains(endpoint.host())) {
            return EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.TIMEOUT, "no answer");
        }
        return database.map(large -> large.seen(view)).orElse(view);
    }

    private EndpointView relisted(EndpointView view) {
        if (view instanceof EndpointView.Answered(var endpoint, var evidence, var status, EndpointView.Current now)) {
            var members = now.members().stream().map(listsAs).toList();
            return new EndpointView.Answered(
                    endpoint, evidence, status, new EndpointView.Current(now.revision(), members, now.alarms()));
        }
        return view;
    }

    private EndpointView lagging(EndpointView view) {
        if (view instanceof EndpointView.Answered(var endpoint, var evidence, var status, var reading)
                && status.learner()) {
            var late = status.withAppliedIndex(status.appliedIndex() - learnersLag)
                    .withLearner(true)
                    .withRevision(0)
                    .withV2(V2Store.OFF);
            return new EndpointView.Answered(endpoint, evidence, late, reading);
        }
        return view;
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        beforeAct(call.getClass().getSimpleName());
        return defers.test(call, via) ? new CallOutcome.NotNow("unhealthy cluster") : cluster.call(call, via, deadline);
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        try {
            return database.isEmpty() || database.get().saves(still, transfer)
                    ? call(call, via, still)
                    : new CallOutcome.NotNow("No snapshot was kept.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new CallOutcome.NotNow("No snapshot was kept.");
        }
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return rights;
    }

    @Override
    public Snapshot prepareRestore(Snapshot snapshot, Clients clients) {
        protectedClients = Optional.of(clients);
        var copy = snapshot.path().replaceFirst("[^/]+$", Snapshot.RESTORE_COPY_PREFIX + "1/$0");
        return clients.mustLogIn() ? snapshot.copiedTo(copy, snapshot.sha256()) : snapshot;
    }

    @Override
    public Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return loginRequired;
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        snapshotsRead.incrementAndGet();
        return snapshotsIntact;
    }

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        visits.incrementAndGet();
        var view = viewsAs.apply(cluster.observe(host, focus, deadline));
        return database.map(large -> large.seen(view)).orElse(view);
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        beforeAct(action.getClass().getSimpleName());
        if (refusesOnce.remove(action.host().value())) {
            return new CallOutcome.Refused("systemd cannot be reloaded.");
        }
        if (action instanceof Action.Start start) {
            database.ifPresent(large -> large.startsOn(start.host()));
        }
        return cluster.execute(action, deadline);
    }

    /// Leaves the look to the bot, because tests find their moment by counting its looks.
    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        return ActionResult.withoutView(execute(action, deadline));
    }

    /// From now on the members show their metrics, and what their databases hold.
    public void showVitals() {
        showsVitals = true;
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        if (followers.isPresent() && parts.contains(Vitals.Part.FOLLOWERS)) {
            return Vitals.NONE.withContents(Contents.UNKNOWN.withFollowers(followers.get()));
        }
        return showsVitals || parts.equals(Set.of(Vitals.Part.FOLLOWERS))
                ? cluster.readVitals(endpoint, parts, deadline)
                : Vitals.NONE;
    }

    /// From now on the hosts show their logs. Most tests are about plans, and keep their texts free of them.
    public void showLogs() {
        showsLogs = true;
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        var disk = disks.get(host.address().value());
        return showsLogs
                ? cluster.readDiagnostics(host, deadline)
                        .map(exam -> disk == null ? exam : exam.withDisks(List.of(disk)))
                        .map(examinesAs)
                : Optional.empty();
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        if (cluster instanceof SimulatedStatefulSet && answers.isEmpty()) {
            return cluster.probe(host, probes, deadline);
        }
        return probes.stream()
                .filter(answers::containsKey)
                .distinct()
                .collect(Collectors.toMap(
                        probe -> probe,
                        probe -> Objects.requireNonNullElse(firstAnswers.remove(probe), answers.get(probe))));
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return failsToReadWal
                ? new WalResult.NotRead("timed out")
                : withFaults(host, dataDirectory, withWholeness(cluster.readWal(host, dataDirectory, deadline)));
    }

    private WalResult withFaults(Address host, String directory, WalResult result) {
        return result instanceof WalResult.Read read && faultyLog.equals(host + ":" + directory)
                ? logFault.apply(read)
                : result;
    }

    private WalResult withWholeness(WalResult read) {
        return read instanceof WalResult.Read(var end, var database, var v2)
                ? new WalResult.Read(end, database.map(stored -> stored.withReproducible(logsAreWhole)), v2)
                : read;
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        meddle(beforeReading);
        return withFaults(host, dataDirectory, withWholeness(cluster.readWalInUse(host, dataDirectory, deadline)));
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return cluster.readSetAsideDatabase(host, directory, deadline)
                .map(found -> found.withLacksLogin(backupsLackLogin))
                .map(found -> directory.endsWith(KeptCopies.LONE) ? setAside.orElse(found) : found);
    }

    private void beforeAct(String kind) {
        Optional.ofNullable(effects.remove(kind)).ifPresent(PortInterceptor::meddle);
        Optional.ofNullable(effects.remove("act " + acts.incrementAndGet())).ifPresent(PortInterceptor::meddle);
    }

    private static void meddle(Interference effect) {
        try {
            effect.now();
        } catch (InterruptedException e) {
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

    @Override
    public List<Snapshot> listSnapshots() {
        return cluster.listSnapshots().stream()
                .map(one -> one.withLogin(snapshotLogin))
                .toList();
    }
}
