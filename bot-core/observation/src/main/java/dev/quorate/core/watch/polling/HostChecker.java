package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Detail;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes the hosts of a cluster that works, at long intervals and in the background. One thread calls it.
public final class HostChecker {
    private static final Logger LOG = LoggerFactory.getLogger(HostChecker.class);

    /// The first minute after a start belongs to the first polls.
    private static final Duration FIRST_DELAY = Duration.ofMinutes(1);

    private final ClusterReader cluster;
    private final WatchEnvironment environment;
    private final PollScheduler pollScheduler;
    private final DiskHistory disks;
    private final Executor threads;
    private final Duration interval;
    private Duration due;
    private Optional<CompletableFuture<Optional<ClusterState>>> pending = Optional.empty();

    /// `phase`, from 0 to 1, is this cluster's place in the interval, so that many clusters do not log in at once.
    public HostChecker(
            ClusterReader cluster,
            WatchEnvironment environment,
            PollScheduler pollScheduler,
            DiskHistory disks,
            Executor threads,
            Duration interval,
            double phase) {
        this.cluster = LowLoadReader.forDiagnosis(cluster);
        this.environment = environment;
        this.pollScheduler = pollScheduler;
        this.disks = disks;
        this.threads = environment.clock().isRealTime() ? threads : Runnable::run;
        this.interval = interval;
        due = environment.clock().elapsed().plus(FIRST_DELAY).plusMillis((long) (phase * interval.toMillis()));
    }

    public Duration interval() {
        return interval;
    }

    /// Begins a check if one is due, and returns the observation of one that has just ended. A check waits while a
    /// plan is open or the quorum is lost, because the hosts are then not as they will stay.
    public Optional<ClusterState> advance(PollResult poll) {
        var now = environment.clock().elapsed();
        var isCalm = poll.hasQuorumRead() && poll.seen().exam().underWay().isEmpty();
        if (pending.isEmpty() && isCalm && now.compareTo(due) >= 0 && pollScheduler.tryBeginHostCheck()) {
            pending = Optional.of(CompletableFuture.supplyAsync(this::observe, threads));
        }
        if (pending.filter(CompletableFuture::isDone).isEmpty()) {
            return Optional.empty();
        }
        var seen = pending.orElseThrow().join();
        pending = Optional.empty();
        if (!isCalm) {
            return Optional.empty();
        }
        // Checks that were put off together keep their places.
        due = due.plus(interval.multipliedBy(now.minus(due).dividedBy(interval) + 1));
        seen.ifPresent(read -> disks.add(read, interval.dividedBy(2)));
        return seen.map(read -> read.withExam(read.exam().withPast(Past.NONE.withDisks(disks.readings()))));
    }

    private Optional<ClusterState> observe() {
        try {
            var observer = new Observer(environment.clock());
            var purpose = new Purpose.ForAnswer(List.of(), environment.remembering());
            return Optional.of(observer.observe(cluster, purpose, Set.of(Detail.NEXT_START)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (RuntimeException e) {
            LOG.error(
                    "the check of the hosts of {} has failed",
                    cluster.inventory().name(),
                    e);
            return Optional.empty();
        } finally {
            pollScheduler.endHostCheck();
        }
    }
}
