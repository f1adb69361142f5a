package dev.quorate.core.runner;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Permit;
import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.DataTrail.Retirement;
import dev.quorate.core.gate.ClusterPorts;
import dev.quorate.core.gate.Safeguard;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops and locks etcd on a retired host that has come back, as the card of its retirement has announced.
///
/// 1. It tries to log in to each host on which a stop is owed.
/// 2. [ReturnedHost] decides from a new observation whether the approval covers that host as it is now.
/// 3. It runs the steps of `stop member` under the permit of the retiring plan, and records and reports the result.
///
/// Each attempt follows from an observation, so it begins anew after a crash.
final class ReturnedHostStopper {
    private static final Logger LOG = LoggerFactory.getLogger(ReturnedHostStopper.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration LOGIN_DEADLINE = Duration.ofSeconds(5);

    /// A host that answers and cannot be stopped costs a whole observation, and may stay so for weeks.
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(20);

    /// After so many attempts that have sent something to a host, only people go on.
    private static final int MAX_TRIES = 3;

    private final ClusterPorts ports;
    private final ClusterReader cluster;
    private final RunContext context;
    private final Observer observer;
    private final AtomicBoolean isChecking = new AtomicBoolean();

    /// Only a run makes a stop owed, so a cluster that owes none is not checked until one has run.
    private final AtomicBoolean mayOweStop = new AtomicBoolean(true);

    private final Set<Address> reportedObstacles = new HashSet<>();
    private final Map<Address, Integer> tries = new HashMap<>();
    private volatile Duration nextCheck = Duration.ZERO;

    ReturnedHostStopper(ClusterPorts ports, ClusterReader cluster, RunContext context) {
        this.ports = ports;
        this.cluster = cluster;
        this.context = context;
        observer = new Observer(context.clock());
    }

    void checkSoon() {
        mayOweStop.set(true);
    }

    void checkIfDue(Executor threads, Consumer<String> announce) {
        var now = context.clock().elapsed();
        if (!mayOweStop.get() || now.compareTo(nextCheck) < 0 || !isChecking.compareAndSet(false, true)) {
            return;
        }
        nextCheck = now.plus(CHECK_INTERVAL);
        threads.execute(() -> {
            try {
                checkAll(announce);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.error(
                        "the retired hosts of {} were not checked",
                        cluster.inventory().name(),
                        e);
                retryLater();
            } finally {
                isChecking.set(false);
            }
        });
    }

    private void retryLater() {
        nextCheck = context.clock().elapsed().plus(RETRY_INTERVAL);
        checkSoon();
    }

    private void checkAll(Consumer<String> announce) throws InterruptedException {
        mayOweStop.set(false);
        var trail = context.revisionTracker().readLineage(cluster.inventory()).trail();
        for (var one : trail.retirements().entrySet()) {
            var host = one.getKey();
            if (one.getValue().isStopOwedAt(context.clock().now())
                    && trail.knownMachines().contains(host)
                    && cluster.inventory().hosts().contains(host)) {
                checkSoon();
                if (isFree(host) && isReachable(host)) {
                    check(host, one.getValue(), announce);
                }
            }
        }
    }

    /// A run that waits for a person does not hold up the stop, unless it works on this host.
    private boolean isFree(Address host) {
        return !context.goingDown().getAsBoolean()
                && context.recorder().openRuns(cluster.inventory().name()).stream()
                        .filter(run -> run.state().isUnderWay())
                        .noneMatch(run -> run.state() == RunState.RUNNING
                                || run.plan().focus().stream()
                                        .anyMatch(focus -> focus.address().equals(host)));
    }

    private boolean isReachable(Address host) {
        return cluster.hosts().observe(host, Optional.empty(), LOGIN_DEADLINE) instanceof HostView.Reached;
    }

    private void check(Address host, Retirement retirement, Consumer<String> announce) throws InterruptedException {
        var returned = new ReturnedHost(host, retirement, observe(Purpose.DECISION));
        var run = context.recorder().progress(new RunId(retirement.run()));
        var text = new ReturnedHostText(host, run.digest(), returned.seen().name());
        switch (returned.judge(
                context.revisionTracker().findMachine(returned.seen().name(), host))) {
            case UNKNOWN -> retryLater();
            case MEMBER_AGAIN -> settle(host);
            case OTHER_MACHINE -> {
                announce.accept(text.leftAlone("it is another machine now"));
                settle(host);
            }
            case OTHER_INSTALLATION -> {
                announce.accept(text.leftAlone("its etcd has been set up anew"));
                settle(host);
            }
            case OLD_INSTALLATION -> {
                var obstacle = stop(returned, run);
                var after = observe(new Purpose.HostData(observe(Purpose.DECISION), host));
                if (obstacle.isEmpty() && new ReturnedHost(host, retirement, after).isLocked()) {
                    announce.accept(text.stopped(retirement, after));
                    settle(host);
                    return;
                }
                if (obstacle.isPresent() && reportedObstacles.add(host)) {
                    announce.accept(text.notStopped(obstacle.get()));
                }
                retryLater();
            }
        }
    }

    private void settle(Address host) {
        context.revisionTracker().forgetMachine(cluster.inventory().name(), host);
        reportedObstacles.remove(host);
        tries.remove(host);
    }

    private ClusterState observe(Purpose purpose) throws InterruptedException {
        return context.revisionTracker().addClusterHistory(observer.observe(cluster, purpose), cluster.inventory());
    }

    /// Returns what has kept it from stopping and locking etcd, if anything has.
    private Optional<String> stop(ReturnedHost returned, RunProgress run) throws InterruptedException {
        if (returned.isLocked()) {
            return Optional.empty();
        }
        var decision =
                ApprovalDecision.of(run.request(), run.votes(), context.clock().now());
        var objection =
                context.approvers().findObjection(run, cluster.inventory().rooms());
        if (objection.isPresent() || !(decision instanceof ApprovalDecision.Permitted(var permit))) {
            return objection.or(() -> Optional.of("The approvals in the audit record do not permit it."));
        }
        var planned = context.planners()
                .apply(cluster.inventory())
                .plan(BotCommand.stop(returned.host()), returned.withoutRetiredHosts())
                .orElse(null);
        if (!(planned instanceof Plan plan) || !isCovered(plan, permit)) {
            return Optional.of(
                    planned instanceof Refusal refusal ? refusal.why() : "It takes steps that the card did not name.");
        }
        return isFree(returned.host())
                ? execute(plan, permit, run, returned)
                : Optional.of("Another plan has begun to run.");
    }

    private static boolean isCovered(Plan plan, Permit permit) {
        return plan.onlyStops()
                && plan.steps().stream().allMatch(step -> Safeguard.covers(permit.plan(), step.action()));
    }

    /// Records each step before it acts, as a run does. The record names the plan that has the votes.
    private Optional<String> execute(Plan plan, Permit permit, RunProgress run, ReturnedHost returned)
            throws InterruptedException {
        var now = context.clock().now();
        var asked = run.request();
        var stop = plan.askedBy(asked.asker());
        var last = context.recorder()
                .proposeWithoutCard(
                        new Request(stop, StoredJson.digestOfNew(stop), asked.rule(), now, now, asked.origin()),
                        run.place());
        if (tries.merge(returned.host(), 1, Integer::sum) >= MAX_TRIES) {
            settle(returned.host());
        }
        var obstacle = Optional.<String>empty();
        for (var number = 1; number <= plan.steps().size() && obstacle.isEmpty(); number++) {
            last = append(last, new RunEvent.Intended(Mark.forward(number)));
            obstacle = executeStep(plan.step(number), plan, permit, returned.seen());
            if (obstacle.isEmpty()) {
                last = append(last, new RunEvent.Acted(Mark.forward(number), List.of()));
            }
        }
        var summary = "This stop was approved with plan " + run.digest().brief() + ". "
                + obstacle.orElse("All its steps are done.");
        var _ = append(last, new RunEvent.Closed(obstacle.isEmpty() ? RunState.DONE : RunState.FAILED, summary));
        return obstacle;
    }

    private RunEntry append(RunEntry last, RunEvent event) {
        return context.recorder()
                .auditRecord()
                .append(last.run(), last.sequence(), context.clock().now(), event);
    }

    private Optional<String> executeStep(Step step, Plan plan, Permit permit, ClusterState seen)
            throws InterruptedException {
        var timeout = Duration.ofSeconds(step.waitSeconds());
        var outcome =
                ports.execute(permit, step.action(), seen, timeout, _ -> true).outcome();
        if (outcome instanceof CallOutcome.Refused(var why)) {
            return Optional.of("The step \"" + step.title() + "\" has failed: " + why);
        }
        return awaitResult(step, plan, timeout)
                ? Optional.empty()
                : Optional.of("The step \"" + step.title() + "\" had no effect.");
    }

    private boolean awaitResult(Step step, Plan plan, Duration timeout) throws InterruptedException {
        var wait = new PollTimer(context.clock(), timeout);
        while (!(step.after().on(observer.observe(cluster, new Purpose.ForDecision(plan.focus())))
                instanceof Verdict.Holds)) {
            if (!wait.hasTimeLeft()) {
                return false;
            }
            wait.pause();
        }
        return true;
    }
}
