package dev.quorate.core.runner;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.observe.AbsentHostPoller;
import dev.quorate.core.observe.RemovedHostPoller;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.polling.ExpectedDisruption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One cluster's run queue: at most one run executes at a time. A run that waits for a person still holds it.
public final class RunQueue {
    private static final Logger LOG = LoggerFactory.getLogger(RunQueue.class);

    /// The minimum time between automatic restarts of a run, so that a store that keeps failing does not flood rooms.
    private static final Duration RESTART_INTERVAL = Duration.ofMinutes(1);

    /// Most plans for a cluster that is down are approved within this time.
    private static final Duration EARLY_POLL_TIME = Duration.ofMinutes(10);

    private final MemberListCache memberCache;
    private final ManagedCluster managed;
    private final RemovedHostPoller removedHosts;
    private final ClusterReader cluster;
    private final RunContext context;
    private final Clock clock;
    private final ReturnedHostStopper returnedHosts;
    private volatile Optional<Thread> runnerThread = Optional.empty();
    /// When a run was last started, or a start was attempted.
    private Duration lastStartAt;

    private Optional<EarlyPolls> earlyPolls = Optional.empty();

    private record EarlyPolls(List<Address> lostHosts, AbsentHostPoller poller) {}

    public RunQueue(ManagedCluster managed, RunContext context) {
        var reader = managed.reader();
        memberCache = new MemberListCache(reader.etcd());
        this.managed = managed;
        removedHosts = new RemovedHostPoller(
                new ReadOnlyCluster(reader.names(), memberCache, reader.hosts()), context.clock());
        this.cluster = removedHosts.reader();
        this.context = context;
        this.clock = context.clock();
        this.lastStartAt = clock.elapsed();
        returnedHosts = new ReturnedHostStopper(managed.ports(), cluster, context);
    }

    public ClusterName name() {
        return cluster.inventory().name();
    }

    public Inventory inventory() {
        return cluster.inventory();
    }

    public ClusterReader cluster() {
        return cluster;
    }

    /// Returns the members from the latest observation, whatever it was taken for; empty before the first.
    public List<Member> lastMembers() {
        return memberCache.members();
    }

    /// The first room of the cluster in this chat.
    public Optional<String> roomIn(String chat) {
        return cluster.inventory().rooms().stream()
                .filter(room -> new Place(room, "").chat().equals(chat))
                .findFirst();
    }

    /// Returns where else a run that is asked for here can be shown: the first room of each other chat. Never in this
    /// chat again, because its users find the run where it was asked for.
    public List<Place> mirrorPlaces(Place asked) {
        return cluster.inventory().rooms().stream()
                .map(room -> new Place(room, "").chat())
                .filter(chat -> !chat.equals(asked.chat()))
                .distinct()
                .flatMap(chat -> roomIn(chat).stream())
                .map(room -> new Place(room, ""))
                .toList();
    }

    /// The run that holds the run queue, from its permit to its end.
    public Optional<RunProgress> activeRun() {
        return context.recorder().openRuns(name()).stream()
                .filter(progress -> progress.state().isUnderWay())
                .findFirst();
    }

    public ExpectedDisruption expectedDisruption() {
        var isAlive = runnerThread.filter(Thread::isAlive).isPresent();
        return activeRun()
                .map(run -> ExpectedDisruption.of(run, isAlive && run.state() == RunState.RUNNING))
                .orElse(ExpectedDisruption.NONE);
    }

    /// Returns why no run can start here now: another is under way, or disk space for its audit record is short. A
    /// run that is under way still continues to its end, or stalls at the first event that does not fit on the
    /// disk.
    public Optional<Refusal> whyCannotStart() {
        var what = "I did not start anything in " + name() + ".";
        var instead = "Free space there, then ask again. `preview` and questions still work.";
        return whyBusy()
                .or(() -> findDiskShortage()
                        .map(why -> new Refusal(RefusalCode.BOT_DISK_FULL, what, why + ".", instead)));
    }

    /// Returns a text, without a final period, if the disk is nearly full or its free space is unknown.
    public Optional<String> findDiskShortage() {
        try {
            var space = context.store().disk().space();
            return space.isLow()
                    ? Optional.of("Only " + space.describeFree() + ", and a new run needs " + space.describeNeeded()
                            + " for its record and its snapshots")
                    : Optional.empty();
        } catch (AuditRecord.StoreException e) {
            LOG.error("the disk was not asked", e);
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// Why the cluster is not free now.
    public Optional<Refusal> whyBusy() {
        return activeRun()
                .map(progress -> new Refusal(
                        RefusalCode.CLUSTER_BUSY,
                        "I did not start anything in " + name() + ".",
                        "Plan " + progress.digest().brief() + " has not ended yet ("
                                + progress.state().label() + "), and only one plan can run in a cluster at a time.",
                        "Wait for it, or end it with `stop` and then `abort`. Ask `status` to see how far it is."));
    }

    /// Records why the run continues, and executes it if that is enough. Returns its progress at that point.
    public synchronized RunProgress execute(Permit permit, RunId run, RunEvent why) {
        lastStartAt = clock.elapsed();
        var now = context.recorder().append(run, why);
        if (now.state() == RunState.RUNNING) {
            execute(permit, run);
        }
        return now;
    }

    /// Without a quorum, polls the hosts that are out of reach while a plan is made and approved. Its run then need
    /// not begin by waiting for them.
    public synchronized void pollLostHosts(ClusterState seen) {
        var lost = RunObserver.lostHosts(Fingerprint.of(seen), false);
        var poller = takePoller(lost);
        poller.limitTo(Optional.of(EARLY_POLL_TIME));
        poller.startPolling(lost, seen);
        earlyPolls = Optional.of(new EarlyPolls(lost, poller));
        // A run asks a host that lives directly, so polling it would only load its sshd.
        if (!poller.areAllDead()) {
            stopEarlyPolls();
        }
    }

    /// Ends the polls that no run has taken over.
    public synchronized void stopPolls() {
        removedHosts.close();
        stopEarlyPolls();
    }

    private void stopEarlyPolls() {
        earlyPolls.ifPresent(early -> early.poller().stopPolling());
        earlyPolls = Optional.empty();
    }

    /// Returns the early poller if it is still at work on these hosts. Otherwise it stops that one, and returns a new
    /// one.
    private AbsentHostPoller takePoller(List<Address> lostHosts) {
        if (earlyPolls.isEmpty()
                || !earlyPolls.get().lostHosts().equals(lostHosts)
                || !earlyPolls.get().poller().areAllDead()) {
            stopEarlyPolls();
            return new AbsentHostPoller(
                    lostHosts.isEmpty() ? cluster : removedHosts.directReader(), clock, AbsentHostPoller.POLL_INTERVAL);
        }
        var poller = earlyPolls.get().poller();
        earlyPolls = Optional.empty();
        return poller;
    }

    /// Runs the plan in a platform thread of its own, because hashing its files would keep a carrier from the votes.
    /// A simulation decides which thread goes next, and can do that only with virtual ones.
    public synchronized void execute(Permit permit, RunId run) {
        var absent = takePoller(RunObserver.lostHosts(permit.plan()));
        absent.limitTo(Optional.empty());
        var runner = new PlanRunner(permit, run, managed, cluster, absent, context);
        var planned = permit.plan().fingerprint();
        var thread = context.clock().isRealTime() ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
        runnerThread = Optional.of(thread.name("run-" + run).start(() -> {
            cluster.names().pinNames(planned);
            try {
                runner.execute();
            } finally {
                cluster.names().unpinNames();
                returnedHosts.checkSoon();
            }
        }));
    }

    /// Stops etcd on the retired hosts that have come back, if a check is due. `announce` gets the reports.
    public void stopReturnedHosts(Executor threads, Consumer<String> announce) {
        returnedHosts.checkIfDue(threads, announce);
    }

    /// Returns the run that is recorded as running but that no thread executes, because a write to its audit record
    /// failed.
    public synchronized Optional<RunProgress> findAbandonedRun() {
        return context.goingDown().getAsBoolean()
                        || runnerThread.filter(Thread::isAlive).isPresent()
                        || clock.elapsed().compareTo(lastStartAt.plus(RESTART_INTERVAL)) < 0
                ? Optional.empty()
                : activeRun().filter(run -> run.state() == RunState.RUNNING);
    }

    /// Waits until no run is executing. Returns false on timeout.
    public boolean awaitIdle(Duration within) throws InterruptedException {
        Optional<Thread> thread;
        synchronized (this) {
            thread = runnerThread;
        }
        return thread.isEmpty() || thread.get().join(within);
    }
}
