package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.KeyWorkQueue;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The one entry for observing a cluster. It decides what each [Purpose] and each [Detail] reads, and in which
/// order.
public final class Observer {
    private static final int MAX_ROUNDS_AT_START = 4;
    private static final int FEW_CLUSTERS = 3;
    private static final Duration MIN_STALL_DURING_READ = TimeoutPolicy.ENDPOINT_DEADLINE.dividedBy(2);
    private static final Set<Detail> COSTLY_DETAILS = Set.of(Detail.RESTART, Detail.ELECTION);
    private static final Set<Detail> DIAGNOSIS_DETAILS = Set.of(Detail.CAUSES, Detail.VITALS, Detail.NEXT_START);

    /// Without a quorum, each port takes seconds. They decide which steps a renewal has, and hardly whether it
    /// runs.
    private static final Set<Detail> PORT_PROBE_DETAILS = Set.of(Detail.CERTIFICATES, Detail.RENEWAL_PORTS);

    private final Clock clock;
    private final HashCache hashCache;
    private final KeyWorkQueue.Asker keyWork;

    public Observer(Clock clock) {
        this(clock, new HashCache(clock), new KeyWorkQueue(clock).ifIdle());
    }

    private Observer(Clock clock, HashCache hashCache, KeyWorkQueue.Asker keyWork) {
        this.clock = clock;
        this.hashCache = hashCache;
        this.keyWork = keyWork;
    }

    /// A bot needs this for [Detail#USAGE], which reads all keys.
    public Observer queuedAs(KeyWorkQueue.Asker asker) {
        return new Observer(clock, hashCache, asker);
    }

    public ClusterState observe(ClusterReader cluster, Purpose purpose) throws InterruptedException {
        return observe(cluster, purpose, Set.of());
    }

    /// Reads what the purpose needs, and then the details.
    public ClusterState observe(ClusterReader cluster, Purpose purpose, Set<Detail> details)
            throws InterruptedException {
        if (!(purpose instanceof Purpose.ForAnswer answer)) {
            return addDetails(cluster, details, readFor(purpose, cluster));
        }
        var first = measureRead(purpose, cluster);
        DiagnosticsReader.ParallelRead detailed = state -> addDetails(cluster, withoutHashes(details), state);
        var seen = answer.addPast()
                .apply(
                        details.contains(Detail.WARNINGS)
                                ? new HostDiagnosticsReader(cluster).addWarnings(first.result(), detailed)
                                : detailed.addTo(first.result()));
        // A stall that has ended before the members were asked explains none of their timeouts.
        var stall = first.lost().compareTo(MIN_STALL_DURING_READ) < 0 ? Duration.ZERO : clock.recentStall();
        return addForAnswer(cluster, details, seen.withExam(seen.exam().withLostLately(stall)));
    }

    private Clock.Measured<ClusterState> measureRead(Purpose purpose, ClusterReader cluster)
            throws InterruptedException {
        Clock.Measured<Optional<ClusterState>> measured = clock.measureStall(() -> {
            try {
                return Optional.of(readFor(purpose, cluster));
            } catch (InterruptedException _) {
                return Optional.empty();
            }
        });
        return new Clock.Measured<>(measured.result().orElseThrow(InterruptedException::new), measured.lost());
    }

    /// Observes all clusters when the bot starts. A cold or busy program uses up deadlines by itself, so clusters
    /// that seem unhealthy are observed again after all others, for as long as that makes them fewer. Of many
    /// clusters no host is read: those logins would take minutes, and be closed again before anybody needs them.
    public List<ClusterState> observeAtStart(List<? extends ClusterReader> clusters) throws InterruptedException {
        var seen = new LinkedHashMap<ClusterName, ClusterState>();
        BatchRunner.Work<ClusterReader, ClusterState> observing = cluster -> clusters.size() > FEW_CLUSTERS
                ? reader(cluster).readUntilStable(List.of(), Set.of(), List.of())
                : observe(cluster, Purpose.DECISION);
        List<ClusterReader> doubtful = List.copyOf(clusters);
        for (var round = 1; round <= MAX_ROUNDS_AT_START; round++) {
            BatchRunner.mapThrottled(doubtful, observing).forEach(state -> seen.put(state.name(), state));
            var left = doubtful.stream()
                    .filter(cluster -> seemsUnhealthy(
                            Objects.requireNonNull(seen.get(cluster.inventory().name())), clusters.size() > 1))
                    .toList();
            if (round > 1 && left.size() == doubtful.size()) {
                break;
            }
            doubtful = left;
        }
        return List.copyOf(seen.values());
    }

    /// Adds the voters' hashes, for scheduled snapshots, which have no access to the hosts.
    public ClusterState addHashes(EtcdReader etcd, ClusterState seen) throws InterruptedException {
        return new HashReader(etcd, Optional.empty(), clock).addDatabaseHashes(seen);
    }

    private static boolean seemsUnhealthy(ClusterState seen, boolean amongOthers) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                ? amongOthers && clear.quorum().healthy() < clear.quorum().voters()
                : ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum;
    }

    private ClusterState readFor(Purpose purpose, ClusterReader cluster) throws InterruptedException {
        var state = switch (purpose) {
            case Purpose.ForDecision(var focus) -> reader(cluster).readAll(focus);
            case Purpose.ForAnswer(var focus, _) ->
                new StateReader(cluster, clock, TimeoutPolicy.Mode.ANSWER).readAll(focus);
            case Purpose.Poll _ -> reader(cluster).readEndpoints();
            case Purpose.ConnectionTest(var deadline) -> reader(cluster).readEndpointsOnce(deadline);
            case Purpose.PlanStart(var runbook) -> {
                var details = EnumSet.of(Detail.ALL_STORED_DATA, Detail.CAUSES);
                details.addAll(withoutHashes(runbook.details()));
                yield observe(cluster, Purpose.DECISION, details);
            }
            case Purpose.PlanCompletion(var seen, var runbook) -> {
                var read = addHashesForPlan(cluster, runbook, addDataForPlan(cluster, runbook, seen, true));
                if (runbook.details().contains(Detail.REPLAYED_DATA)) {
                    read = new LiveWalReader(cluster.hosts(), false).addReplayedData(read);
                }
                yield runbook.touchesMembers() ? new VitalsReader(cluster, clock).withLaunches(read) : read;
            }
            case Purpose.PlanForAdvice(var seen, var runbook, var effort) ->
                addForAdvice(cluster, runbook, seen, effort);
            case Purpose.MoreDetails(var seen) -> seen;
            case Purpose.SecondSample(var first) -> {
                var probed = new NextStartProber(cluster, clock).probeSlowHosts(first);
                var vitals = new VitalsReader(cluster, clock).sampleAgain(first);
                yield probed.withExam(probed.exam().withEndpoints(vitals));
            }
            case Purpose.Refresh(var seen, var focus, var stale) ->
                reader(cluster).refresh(focus, stale, seen);
            case Purpose.AfterAction(var seen, var focus, var host) ->
                reader(cluster).refreshAfterAction(host, focus, seen);
            case Purpose.StepChecks checks -> addForStep(cluster, checks);
            case Purpose.StartCheck(var seen) ->
                new DatabaseReader(cluster)
                        .withQuotaMetrics(
                                addLogsOfPods(cluster, new StoredDataReader(cluster, clock).addDataForElection(seen)));
            case Purpose.HostData(var seen, var host) ->
                new StoredDataReader(cluster, clock).addStoredDataOf(host, seen);
            case Purpose.SetAsideData(var seen, var host, var path) ->
                new SetAsideDataReader(cluster, clock).addSetAsideCopy(host, path, seen);
        };
        cluster.names().learnMemberNames(state);
        return state;
    }

    /// Without a quorum, only its log tells with which data a pod would vote.
    private ClusterState addLogsOfPods(ClusterReader cluster, ClusterState seen) throws InterruptedException {
        var areNeeded = ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum
                && seen.hosts().stream().anyMatch(host -> host.pod().isPresent());
        return areNeeded ? addDetails(cluster, Set.of(Detail.CAUSES), seen) : seen;
    }

    private StateReader reader(ClusterReader cluster) {
        return new StateReader(cluster, clock, TimeoutPolicy.Mode.DECISION);
    }

    private ClusterState addForAnswer(ClusterReader cluster, Set<Detail> details, ClusterState withPast)
            throws InterruptedException {
        var seen = details.contains(Detail.ALL_STORED_DATA)
                ? new SetAsideDataReader(cluster, clock).addSetAsideCopies(withPast)
                : withPast;

        if (details.contains(Detail.USAGE)) {
            return new DatabaseReader(cluster).withUsage(seen, keyWork);
        }
        var hashed = details.contains(Detail.HASHES) ? hashCache.addHashesIfCheap(cluster, seen) : seen;
        return details.contains(Detail.ALL_STORED_DATA) ? new KeyComparer(cluster.etcd()).addOwnKeys(hashed) : hashed;
    }

    private ClusterState addForAdvice(ClusterReader cluster, Runbook runbook, ClusterState seen, Purpose.Effort effort)
            throws InterruptedException {
        var isFull = effort == Purpose.Effort.FULL;
        var details = withoutHashes(runbook.details()).stream()
                .filter(detail -> !PORT_PROBE_DETAILS.contains(detail) && (isFull || !COSTLY_DETAILS.contains(detail)))
                .collect(Collectors.toSet());
        var isSmall = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && MemberData.of(seen, health).stream().allMatch(one -> one.bytes() <= HashCache.MAX_DATABASE_BYTES);
        var read = addDataForPlan(cluster, runbook, addDetails(cluster, details, seen), isFull || isSmall);
        return isSmall && seen.hashes().isEmpty() ? addHashesForPlan(cluster, runbook, read) : read;
    }

    private ClusterState addDataForPlan(ClusterReader cluster, Runbook runbook, ClusterState seen, boolean mayReadUsage)
            throws InterruptedException {
        var databases = new DatabaseReader(cluster);
        var needsUsage = runbook.details().contains(Detail.USAGE);
        var read = seen;
        // The card of a split shows how many keys each side has.
        if (needsUsage
                || runbook.details().contains(Detail.DATABASES)
                || SplitBrain.detect(seen).isPresent()) {
            read = needsUsage && mayReadUsage ? databases.withUsageIfQuick(seen, keyWork) : databases.withMetrics(seen);
        } else if (runbook.touchesMembers()) {
            read = databases.withFollowers(databases.withQuotaMetrics(databases.withClusterVersion(seen)));
        }
        return new SetAsideDataReader(cluster, clock).addSetAsideCopies(read);
    }

    /// Adds hashes if etcd reports corruption, or if the runbook asks for them and every voter is healthy. Where
    /// the members differ, it adds their own keys.
    private ClusterState addHashesForPlan(ClusterReader cluster, Runbook runbook, ClusterState seen)
            throws InterruptedException {
        var areNeeded = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && (health.isCorrupt()
                        || runbook.details().contains(Detail.HASHES_IF_DEGRADED)
                        || (runbook.details().contains(Detail.HASHES)
                                && health.quorum().healthy() == health.quorum().voters()));
        var hashed = areNeeded ? new HashReader(cluster, clock).addHashes(seen) : seen;
        return runbook.touchesMembers() ? new KeyComparer(cluster.etcd()).addOwnKeys(hashed) : hashed;
    }

    private ClusterState addForStep(ClusterReader cluster, Purpose.StepChecks checks) throws InterruptedException {
        var details = EnumSet.noneOf(Detail.class);
        details.addAll(checks.step().before().details());
        details.addAll(checks.step().after().details());
        // Under CORRUPT, the guard lets only a member outside the majority go, and the hashes tell who that is.
        if (ClusterHealth.of(checks.earlier()) instanceof ClusterHealth.Clear health
                && health.isCorrupt()
                && checks.step().effects().quorum() instanceof Change.Guarded) {
            details.add(Detail.HASHES);
        }
        var stored = new StoredDataReader(cluster, clock);
        var focus = checks.focus();
        var seen = checks.earlier();
        // A removal names no host, so the focus is still that of the step before. In a plan for several members it is
        // another one.
        if (checks.step().before() instanceof DataCheck.DownWithoutMore(_, var host)
                && focus.filter(one -> one.address().equals(host)).isEmpty()) {
            seen = stored.addStoredDataOf(host, seen);
        }
        if (details.contains(Detail.STORED_DATA) && focus.isPresent()) {
            seen = stored.addStoredDataOf(focus.get().address(), seen);
        }
        if (details.contains(Detail.POD_LOG) && focus.isPresent()) {
            var logs =
                    new HostDiagnosticsReader(cluster).read(List.of(focus.get().address()), seen);
            seen = seen.withExam(seen.exam().withHosts(logs));
        }
        var read = addDetails(cluster, details, seen, Optional.of(checks));
        return checks.step().after() instanceof VolumeCheck.NothingNewer
                ? new SetAsideDataReader(cluster, clock).addSetAsideCopies(read)
                : read;
    }

    private ClusterState addDetails(ClusterReader cluster, Set<Detail> details, ClusterState seen)
            throws InterruptedException {
        return addDetails(cluster, details, seen, Optional.empty());
    }

    private ClusterState addDetails(
            ClusterReader cluster, Set<Detail> details, ClusterState earlier, Optional<Purpose.StepChecks> step)
            throws InterruptedException {
        var seen = addDiagnostics(cluster, details, earlier, step.flatMap(Purpose.StepChecks::focus));
        if (details.stream().anyMatch(DIAGNOSIS_DETAILS::contains)) {
            seen = new DatabaseReader(cluster).withFollowers(seen);
        }
        if (details.contains(Detail.ALL_STORED_DATA)) {
            seen = StoppedWalReader.markUnread(seen);
        }
        if (details.contains(Detail.CERTIFICATES)) {
            seen = new VitalsReader(cluster, clock).withCertificates(seen);
        }
        if (details.contains(Detail.ELECTION) && ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum) {
            seen = new StoredDataReader(cluster, clock).rereadForElection(seen);
        }
        if (details.contains(Detail.RENEWAL) || details.contains(Detail.RENEWAL_PORTS)) {
            seen = new CertificateReader(cluster, details.contains(Detail.RENEWAL_PORTS)).addCertificates(seen);
        }
        if (details.contains(Detail.DATABASES)) {
            seen = new DatabaseReader(cluster).withMetrics(seen);
        }
        if (details.contains(Detail.KEY_HISTORY) || details.contains(Detail.VITALS)) {
            seen = new DatabaseReader(cluster).withKeyHistory(seen);
        }
        if (details.contains(Detail.WRITES)) {
            var checks = step.orElseThrow(() -> new IllegalArgumentException("only a step may try a write"));
            seen = new WriteProber(checks.writeTest()).probeAll(seen);
        }
        return details.contains(Detail.HASHES) ? new HashReader(cluster, clock).addHashes(seen) : seen;
    }

    /// The stored data is read at the same time as the rest, because somebody waits.
    private ClusterState addDiagnostics(
            ClusterReader cluster, Set<Detail> details, ClusterState seen, Optional<HostFocus> focus)
            throws InterruptedException {
        DiagnosticsReader.ParallelRead stored = details.contains(Detail.ALL_STORED_DATA)
                ? new StoredDataReader(cluster, clock)::addStoredData
                : same -> same;
        if (details.contains(Detail.RESTART)) {
            return new NextStartProber(cluster, clock).probeBeforeStop(seen, focus, stored);
        }
        if (details.contains(Detail.NEXT_START)) {
            return new NextStartProber(cluster, clock).probeForAnswer(seen, stored);
        }
        var all = details.contains(Detail.VITALS) || details.contains(Detail.CERTIFICATES);
        return all || details.contains(Detail.CAUSES)
                ? new DiagnosticsReader(cluster, clock).addDiagnostics(seen, all, stored)
                : stored.addTo(seen);
    }

    /// Hashes come later, and only where they can help.
    private static Set<Detail> withoutHashes(Set<Detail> details) {
        return details.stream().filter(detail -> detail != Detail.HASHES).collect(Collectors.toSet());
    }
}
