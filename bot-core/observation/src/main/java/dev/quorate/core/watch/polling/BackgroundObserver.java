package dev.quorate.core.watch.polling;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.remedy.OpenRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes one cluster with its hosts in the background, so that a host that hangs delays neither a call nor the
/// next poll. One thread calls it.
public final class BackgroundObserver {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundObserver.class);

    /// An observation can be reused for every poll with the same situation.
    private record Situation(boolean serves, Set<String> down, Set<String> losses, List<OpenRun.State> runs) {
        static Situation of(PollResult poll) {
            return new Situation(
                    ClusterHealth.of(poll.seen()) instanceof ClusterHealth.Clear
                            && !new ClientAccess(poll.seen()).isOutage(),
                    poll.unavailableHosts(),
                    poll.losses(),
                    poll.seen().exam().underWay().map(OpenRun::state).stream().toList());
        }

        boolean isUrgent() {
            return !serves || !losses.isEmpty();
        }
    }

    /// An observation that was started in this situation.
    private final class PendingObservation {
        private final Situation situation;
        private final CompletableFuture<Optional<ClusterState>> result;

        PendingObservation(PollResult poll, Situation situation) {
            this.situation = situation;
            result = CompletableFuture.supplyAsync(() -> observeInTurn(poll, situation), threads);
        }
    }

    private final ClusterReader cluster;
    private final WatchEnvironment environment;
    private final ClusterHistory history;
    private final PollScheduler pollScheduler;
    private final Executor threads;
    private Optional<PendingObservation> observation = Optional.empty();
    private boolean hasHadItsRound;

    public BackgroundObserver(
            ClusterReader cluster,
            WatchEnvironment environment,
            ClusterHistory history,
            PollScheduler pollScheduler,
            Executor threads) {
        this.cluster = LowLoadReader.forDiagnosis(cluster);
        this.environment = environment;
        this.history = history;
        this.pollScheduler = pollScheduler;
        this.threads = environment.clock().isRealTime() ? threads : Runnable::run;
    }

    /// A result is good for one round.
    public void beginRound() {
        observation = observation.filter(_ -> !hasHadItsRound);
        hasHadItsRound = observation.filter(pending -> pending.result.isDone()).isPresent();
    }

    public boolean isUnderWay() {
        return observation.isPresent() && !hasHadItsRound;
    }

    /// Waits for `firstWait` if the observation begins now, else for `furtherWait`. Empty if it takes longer, fails,
    /// or has to wait for its turn.
    public Optional<ClusterState> await(PollResult poll, Duration firstWait, Duration furtherWait)
            throws InterruptedException {
        var situation = Situation.of(poll);
        var isNew = observation
                .filter(pending -> pending.situation.equals(situation))
                .isEmpty();
        if (isNew) {
            var underWay = observation.filter(pending -> !pending.result.isDone());
            if (underWay.isPresent() && (underWay.get().situation.isUrgent() || !situation.isUrgent())) {
                return Optional.empty();
            }
            hasHadItsRound = false;
            observation = Optional.of(new PendingObservation(poll, situation));
        }
        try {
            var seen = observation
                    .orElseThrow()
                    .result
                    .get((isNew ? NetworkDeadline.of(firstWait) : furtherWait).toMillis(), TimeUnit.MILLISECONDS);
            hasHadItsRound = true;
            return seen;
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            var name = poll.seen().name();
            LOG.error("the observation of the hosts of {} has failed", name, e.getCause());
            hasHadItsRound = true;
            return Optional.empty();
        }
    }

    private Optional<ClusterState> observeInTurn(PollResult poll, Situation situation) {
        try {
            return situation.isUrgent()
                    ? Optional.of(
                            pollScheduler.observeInTurn(PollScheduler.Priority.OUTAGE, () -> observeWithHosts(poll)))
                    : pollScheduler.tryDiagnose(() -> observeWithHosts(poll));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private ClusterState observeWithHosts(PollResult poll) throws InterruptedException {
        var focus = poll.hasQuorumRead() ? poll.planned().focus() : List.<HostFocus>of();
        var purpose = new Purpose.ForAnswer(focus, environment.remembering());
        var details = EnumSet.of(Detail.ALL_STORED_DATA, Detail.VITALS);
        if (!new ClientAccess(poll.seen()).closedHosts().isEmpty()) {
            details.add(Detail.NEXT_START);
        }
        var seen = keepClosedMembers(poll, new Observer(environment.clock()).observe(cluster, purpose, details));
        var polled = poll.seen().exam();
        var vitals = new HashMap<>(seen.exam().endpoints());
        vitals.replaceAll((url, read) ->
                polled.of(url).map(known -> mergeVitals(known, read)).orElse(read));
        // The stall belongs to an answer. An alarm must not come and go with the bot's own load.
        return seen.withExam(seen.exam()
                .withEndpoints(vitals)
                .withRuns(environment.runs().apply(seen.name()))
                .withPast(history.past())
                .withLostLately(Duration.ZERO));
    }

    /// This observation opens connections of its own, so only the poll can see that a closed member still serves.
    private static ClusterState keepClosedMembers(PollResult poll, ClusterState seen) {
        var access = new ClientAccess(poll.seen());
        var views = new ArrayList<>(seen.endpoints());
        var vitals = new HashMap<>(seen.exam().endpoints());
        for (var polled : poll.seen().answered()) {
            var url = polled.endpoint();
            if (access.findObstacle(polled).isPresent()) {
                views.replaceAll(view ->
                        view instanceof EndpointView.Silent && view.endpoint().equals(url) ? polled : view);
                var known = poll.seen().exam().of(url).orElseThrow();
                vitals.merge(
                        url,
                        known,
                        (read, _) -> read.clientPort() instanceof Contact.Tls ? read : read.completedBy(known));
            }
        }
        return seen.withEndpoints(views).withExam(seen.exam().withEndpoints(vitals));
    }

    /// Takes the older of the watch's samples, since the newer one may be seconds old. The background observation
    /// does not wait for the metrics of a member that is late.
    private static Vitals mergeVitals(Vitals known, Vitals read) {
        if (known.samples().isEmpty()) {
            return read;
        }
        var samples = read.latest()
                .map(newest -> List.of(known.samples().getFirst(), newest))
                .orElse(known.samples());
        return read.sampledAgain(samples, read.peerPort());
    }
}
