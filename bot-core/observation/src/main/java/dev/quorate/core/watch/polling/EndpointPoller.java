package dev.quorate.core.watch.polling;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.BlockedMember;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.ServingMemberDetector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.remedy.OpenRun;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls the endpoints of one cluster. Metrics, certificates and findings are renewed only from time to time, and
/// whenever something has changed.
public final class EndpointPoller {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointPoller.class);
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    /// Between two samples while one shows load or a broken link, so that a single bad one calls nobody.
    private static final Duration LOAD_SAMPLE_INTERVAL = Duration.ofSeconds(30);

    private static final int HISTORY_CHECKS_PER_SAMPLE = 8;

    private final ClusterReader cluster;
    private final ClusterReader pollReader;
    private final WatchEnvironment environment;
    private final Observer observer;
    private final ClusterHistory history;
    private final PollScheduler pollScheduler;

    private final RevisionDropTracker revisions = new RevisionDropTracker();
    private Optional<PollResult> lastPoll = Optional.empty();
    private Duration sampleDue;
    private Duration lastHistoryCheck = Duration.ZERO;
    private volatile PollScheduler.QueueTicket ticket = new PollScheduler.QueueTicket();

    private final PeerCertificateSchedule peerCertificates = new PeerCertificateSchedule();
    private final NewClientProber newClients;

    /// The first sample waits for `firstSample`, so that those of many clusters do not come at once.
    public EndpointPoller(
            ClusterReader cluster,
            WatchEnvironment environment,
            ClusterHistory history,
            PollScheduler pollScheduler,
            Duration firstSample) {
        this.cluster = LowLoadReader.forDiagnosis(cluster);
        pollReader = LowLoadReader.forPolling(cluster);
        this.environment = environment;
        observer = new Observer(environment.clock());
        this.history = history;
        this.pollScheduler = pollScheduler;
        sampleDue = environment.clock().elapsed().plus(firstSample);
        newClients = new NewClientProber(
                cluster.etcd(), pollScheduler, environment.clock(), pollScheduler.firstConnectionDelay(firstSample));
    }

    /// With `fresh`, the metrics are read even if they are not due. A cluster that `isSuspect` does not queue with the
    /// others.
    public PollResult poll(boolean fresh, boolean isSuspect) throws InterruptedException {

        var kind = lastPoll.map(before -> before.seen().answered().isEmpty()
                        ? PollScheduler.Priority.AFTER_SILENCE
                        : PollScheduler.Priority.CONNECTED)
                .orElse(PollScheduler.Priority.FIRST);
        var polled = pollScheduler.observeInTurn(isSuspect ? PollScheduler.Priority.SUSPECT : kind, ticket, () -> {
            ticket = new PollScheduler.QueueTicket();
            return observer.observe(pollReader, Purpose.POLL);
        });
        var runs = environment.runs().apply(polled.name());
        var signature = changeSignature(polled, runs);
        var now = environment.clock().elapsed();
        var changed = revisions.hasDropped(polled)
                || lastPoll.filter(before -> !before.signs().equals(signature)).isPresent();
        if (changed) {
            peerCertificates.noteChange(now);
        }
        if (fresh || changed) {
            sampleDue = now;
        }
        var sample = now.compareTo(sampleDue) >= 0
                ? pollScheduler.trySample(
                        (changed || isSuspect) ? PollScheduler.Priority.SUSPECT : kind,
                        polled.answered().size(),
                        () -> readVitals(polled))
                : Optional.<Map<Url, Vitals>>empty();
        var known = lastPoll.map(before -> before.seen().exam().endpoints()).orElse(Map.of());
        var closedBefore = newClients.closed();
        var vitals = newClients.probe(polled, sample.orElse(known));
        var schedule = environment.schedules().apply(polled.name());
        PollResult result;
        if (sample.isPresent()) {
            result = evaluateAnew(polled, runs, signature, vitals, true);
            sampleDue = now.plus(findSampleInterval(result));
        } else if (changed
                || lastPoll.isEmpty()
                || hasLostData()
                || !vitals.equals(known)
                // A certificate can expire while the vitals stay the same.
                || !newClients.closed().equals(closedBefore)
                || isHistoryCheckDue(polled, now)
                || !withoutGrowth(schedule)
                        .equals(withoutGrowth(lastPoll.get().seen().schedule()))) {
            result = evaluateAnew(polled, runs, signature, vitals, false);
        } else {
            result = reuseFindings(polled, lastPoll.get(), schedule);
        }
        lastPoll = Optional.of(result);
        return result;
    }

    /// Samples sooner after a finding about load or a broken link, because those may pass by themselves.
    private Duration findSampleInterval(PollResult result) {
        var mayPass = result.findings().stream()
                .anyMatch(finding -> finding.matters()
                        && (finding.layer() == Layer.LOAD || ServingMemberDetector.isBrokenLink(finding)));
        return mayPass ? LOAD_SAMPLE_INTERVAL : pollScheduler.sampleInterval();
    }

    /// Lets a poll that waits for its turn go first. Any thread may call it.
    public void prioritize() {
        ticket.prioritize();
    }

    /// Whether the findings on load are too old to be judged by.
    public boolean isSampleOverdue() {
        return environment.clock().elapsed().minus(sampleDue).compareTo(LOAD_SAMPLE_INTERVAL) > 0;
    }

    /// The end of a change log moves all the time, and no finding depends on it.
    private static SnapshotScheduleState withoutGrowth(SnapshotScheduleState schedule) {
        var log = schedule.changeLog();
        var spans = log.spans().stream()
                .map(span -> span.isGrowing()
                        ? new ChangeLogState.Span(span.cluster(), span.first(), span.first(), span.snapshots(), true)
                        : span)
                .toList();
        return schedule.withChangeLog(new ChangeLogState(
                log.isOn(), spans, log.interruptions(), log.faults(), log.deletions(), log.lastProven()));
    }

    /// A loss shows only if it reaches back to the mark, so the mark follows the writes. That is at every poll,
    /// unless there are so many clusters that their samples are further apart too.
    private boolean isHistoryCheckDue(ClusterState polled, Duration now) {
        var known = lastPoll.orElseThrow().seen();
        return ClusterHealth.of(polled) instanceof ClusterHealth.Clear health
                && now.minus(lastHistoryCheck)
                                .compareTo(pollScheduler.sampleInterval().dividedBy(HISTORY_CHECKS_PER_SAMPLE))
                        >= 0
                && (known.lineage().continuity().equals(Continuity.unchecked())
                        || known.before()
                                .filter(mark -> mark.revision() >= health.revision())
                                .isEmpty());
    }

    private boolean hasLostData() {
        return lastPoll.filter(before -> !before.losses().isEmpty()).isPresent();
    }

    private PollResult evaluateAnew(
            ClusterState polled, List<OpenRun> runs, String signature, Map<Url, Vitals> vitals, boolean sampled)
            throws InterruptedException {
        var snapshots = cluster.etcd().listSnapshots();
        var read = ClusterState.of(polled.name(), polled.at(), polled.endpoints(), List.of(), snapshots)
                .withSchedule(environment.schedules().apply(polled.name()))
                .withExam(Examination.NONE.withEndpoints(vitals).withRuns(runs));
        history.addObservation(read, sampled);
        history.noteLeaderAndAlarms(read);
        lastHistoryCheck = environment.clock().elapsed();
        if (sampled) {
            noteDeletion(read);
        }
        var deletion = Past.NONE.withDeletion(history.lastDeletion());
        var seen = withPast(
                read.withBefore(revisions.lastSighting()).withExam(read.exam().withPast(deletion)));
        var findings = Findings.detectWithSnapshots(seen.withExam(seen.exam().withPast(history.past())));
        peerCertificates.update(seen, lastHistoryCheck);
        return toResult(seen, findings, signature, findDefragmenting(seen));
    }

    /// A record that cannot be read must neither hide an outage nor end a loss of data.
    private ClusterState withPast(ClusterState seen) {
        try {
            return environment.remembering().apply(seen);
        } catch (AuditRecord.StoreException e) {
            LOG.warn("I watch {} without its past: {}", seen.name(), e.getMessage());
            return lastPoll.map(PollResult::seen)
                    .filter(known -> known.lineage().continuity() instanceof Continuity.Broken)
                    .map(known -> seen.withBefore(known.before()).withLineage(known.lineage()))
                    .orElse(seen);
        }
    }

    private PollResult toResult(
            ClusterState seen, List<Finding> findings, String signature, Set<String> defragmenting) {
        var planned = environment.planned().apply(seen.name());
        var losses = revisions.noteLosses(seen, planned);
        return new PollResult(
                seen,
                findings,
                signature,
                defragmenting,
                planned,
                losses,
                history.lastDeletion().map(Past.Deletion::fall).filter(KeyFall::isInBulk),
                findRemovedPods(seen));
    }

    private Set<String> findRemovedPods(ClusterState seen) {
        return cluster.inventory().isStatefulSet() && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? seen.endpoints().stream()
                        .map(EndpointView::endpoint)
                        .filter(url -> health.members().stream().noneMatch(member -> member.isAt(url.address())))
                        .map(Url::host)
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }

    /// Only the history has the exact revision, and a compaction may come at any moment.
    private void noteDeletion(ClusterState seen) throws InterruptedException {
        var byMetrics = history.noteKeys(seen);
        if (byMetrics.isPresent()) {
            var counted = observer.observe(cluster, new Purpose.MoreDetails(seen), Set.of(Detail.KEY_HISTORY));
            KeyLoss.confirmFall(byMetrics.get(), counted).ifPresent(fall -> history.noteDeletion(seen.at(), fall));
        }
    }

    /// Who repeats `etcdctl defrag` after its timeout queues a second one, and the end of the first clears etcd's
    /// flag. So a member counts for as long as it serves nothing but its metrics after a defragmentation.
    private Set<String> findDefragmenting(ClusterState seen) {
        if (PollResult.areAllHealthy(seen)) {
            return Set.of();
        }
        var flagged = BlockedMember.endpoints(seen);
        var before = lastPoll.map(PollResult::defragmenting).orElse(Set.of());
        return seen.endpoints().stream()
                .filter(view -> flagged.contains(view.endpoint())
                        || (servesOnlyMetrics(view, seen)
                                && (before.contains(seen.nameOf(view).value()) || hasFinishedDefrag(view, seen))))
                .map(view -> seen.nameOf(view).value())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean servesOnlyMetrics(EndpointView view, ClusterState seen) {
        return view.isSilent(EndpointView.Silence.TIMEOUT)
                && seen.exam().of(view.endpoint()).flatMap(Vitals::latest).isPresent();
    }

    private static boolean hasFinishedDefrag(EndpointView view, ClusterState seen) {
        var gained = seen.exam().of(view.endpoint()).flatMap(Vitals::gained);
        return gained.flatMap(gain -> gain.of(Metric.DEFRAGS)).orElse(0L) > 0;
    }

    private PollResult reuseFindings(ClusterState polled, PollResult before, SnapshotScheduleState schedule) {
        var known = before.seen();
        var seen = known.withAt(polled.at()).withEndpoints(polled.endpoints()).withSchedule(schedule);
        history.addObservation(seen, false);
        return toResult(seen, before.findings(), before.signs(), before.defragmenting());
    }

    /// A member that defragments serves its metrics and nothing else, so one that is late is asked too.
    private Map<Url, Vitals> readVitals(ClusterState polled) throws InterruptedException {
        if (polled.answered().isEmpty() && polled.endpoints().size() > 1) {
            return Map.of();
        }
        var ports = readCertificatesIfDue(polled);
        var read = new ConcurrentHashMap<Url, Vitals>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(polled.endpoints().stream()
                    .filter(view -> mayHaveMetrics(view, polled))
                    .map(view -> Executors.callable(() -> {
                        read.put(view.endpoint(), readVitals(view.endpoint(), ports));
                    }))
                    .toList());
        }
        return read;
    }

    private static boolean mayHaveMetrics(EndpointView view, ClusterState polled) {
        return switch (view) {
            case EndpointView.Answered answered -> answered.status().version().generation() != Generation.V2;
            case EndpointView.Silent silent ->
                silent.kind() == EndpointView.Silence.TIMEOUT
                        && !ClusterHealth.of(polled)
                                .isKnownNonMember(silent.endpoint().address());
        };
    }

    private Examination readCertificatesIfDue(ClusterState polled) throws InterruptedException {
        var now = environment.clock().elapsed();
        var urls = polled.endpoints().stream().map(EndpointView::endpoint);
        if (!peerCertificates.isDue(now) || urls.noneMatch(url -> url.scheme().equals("https"))) {
            return Examination.NONE;
        }
        peerCertificates.noteRead(now);
        var read = observer.observe(cluster, new Purpose.MoreDetails(polled), Set.of(Detail.CERTIFICATES));
        return read.exam();
    }

    private Vitals readVitals(Url endpoint, Examination ports) {
        var read = ports.of(endpoint)
                .filter(withPorts -> withPorts.latest().isPresent())
                .orElseGet(() -> cluster.etcd().readVitals(endpoint, Set.of(Vitals.Part.METRICS), DEADLINE));
        return lastPoll.flatMap(before -> before.seen().exam().of(endpoint))
                .map(known -> keepNewClientResult(read.following(known), known))
                .orElse(read);
    }

    /// The handshake of a diagnosis is hurried, so only a certificate that it shows replaces what a new client saw.
    private static Vitals keepNewClientResult(Vitals read, Vitals known) {
        return read.clientPort() instanceof Contact.Tls
                ? read
                : read.completedBy(
                        Vitals.NONE.withCredentials(read.credentials()).withClientPort(known.clientPort()));
    }

    private static String changeSignature(ClusterState seen, List<OpenRun> runs) {
        var signature = new StringJoiner(" ");
        for (var view : seen.endpoints()) {
            switch (view) {
                case EndpointView.Silent silent -> signature.add(silent.kind().name());
                case EndpointView.Answered(_, _, var status, var reading) -> {
                    signature.add(status.clusterId() + "/" + status.memberId() + "/" + status.version() + "/"
                            + status.leader() + "/" + status.term());
                    if (reading instanceof EndpointView.Current(_, var members, var alarms)) {
                        signature.add(members.hashCode() + "/" + alarms);
                    }
                }
            }
        }
        runs.stream().filter(OpenRun::isUnderWay).forEach(run -> signature.add(run.plan() + "/" + run.state()));
        return signature.toString();
    }
}
