package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes a plan lock the start of etcd on each host that it retires, and say which locks it sets and lifts.
final class StartLockSteps {
    private StartLockSteps() {}

    static Plan addTo(ClusterState seen, Plan plan) {
        var steps = new ArrayList<Step>();
        for (var number = 1; number <= plan.steps().size(); number++) {
            var step = plan.step(number);
            steps.add(step);
            findRetiredHost(plan, number)
                    .flatMap(seen::host)
                    .flatMap(EtcdHost::of)
                    .ifPresent(place -> steps.add(HostSteps.lockStart(place, StartLock.Reason.RETIRED, step.risk())));
        }
        var locking = plan.withSteps(steps);
        var remarks = new ArrayList<Remark>();
        locking.actions(Action.LockStart.class).forEach(lock -> remarks.add(describeLock(lock.lock())));
        findHostsLeftUnlocked(seen, locking).forEach(host -> remarks.add(describeReturn(host, seen)));
        describeLifts(seen, plan).forEach(remarks::add);
        return locking.withMoreRemarks(remarks);
    }

    /// Returns the host that this step stops for good, and whose data a later step sets aside.
    private static Optional<Address> findRetiredHost(Plan plan, int number) {
        var effects = plan.step(number).effects();
        List<Step> later = plan.steps().stream()
                .skip(number)
                .filter(step -> step.effects().host().equals(effects.host()))
                .toList();
        var isLastStop = effects.stops()
                && later.stream()
                        .noneMatch(step -> step.effects().stops()
                                || step.effects().starts().isPresent());
        var losesData = later.stream()
                .anyMatch(step -> step.action().as(Action.SetAside.class).isPresent());
        return isLastStop && losesData ? effects.host() : Optional.empty();
    }

    /// Returns the configured hosts that lose their member, and that the plan cannot work on.
    private static List<Address> findHostsLeftUnlocked(ClusterState seen, Plan plan) {
        var staying = hostsOf(plan.membersAfter(plan.steps().size())).toList();
        // A restore starts from the members that it founds, so only the endpoints tell who is left out.
        var left = plan.makesItAnew() ? seen.endpoints().stream().map(seen::nameOf) : hostsOf(plan.start());
        return left.distinct()
                .filter(host -> !staying.contains(host))
                .filter(host -> seen.host(host).orElse(null) instanceof HostView.Unreached unreached
                        && unreached.obstacle() != HostView.Obstacle.NOT_CONFIGURED)
                .toList();
    }

    private static Stream<Address> hostsOf(Arithmetic members) {
        return members.seats().stream().map(Arithmetic.Seat::address).distinct();
    }

    /// Without a machine id from before, the bot could not tell this host from a new one at its address.
    private static Remark describeReturn(Address host, ClusterState seen) {
        if (seen.lineage().trail().knownMachines().contains(host)) {
            return Remark.aboutHost(
                    host.value(),
                    Remark.Kind.STOPS_ON_RETURN,
                    "If " + host + " comes back within " + DataTrail.Retirement.STOP_TIME.toDays()
                            + " days, I stop etcd there and lock its start, without asking again. That deletes"
                            + " nothing. I leave it alone if it is another machine, or has joined again.");
        }
        return Remark.of(
                Remark.Kind.AFTERWARDS,
                "I cannot lock the start of etcd on " + host
                        + ", and I have never seen that machine. If it comes back, ask " + BotCommand.stop(host)
                        + " while it is still in my configuration. Otherwise its etcd could serve old or empty data.");
    }

    private static Remark describeLock(StartLock lock) {
        var files = Container.isKubelet(lock.unit())
                ? "A directory stays in the place of " + Container.MANIFEST + ", and " + StartLock.path(lock.unit())
                        + " says why."
                : "The drop-in " + StartLock.path(lock.unit()) + " stays on that host.";
        var lift = lock.reason() == StartLock.Reason.RETIRED
                ? "`add member`"
                : lock.nextCommand().toString();
        return Remark.of(
                Remark.Kind.REMINDER,
                "etcd on " + lock.host() + " stays locked, so no reboot or playbook starts it. " + files + " " + lift
                        + " lifts the lock.");
    }

    private static Stream<Remark> describeLifts(ClusterState seen, Plan plan) {
        return plan.actions(Action.Starts.class)
                .map(Action.Starts::host)
                .distinct()
                .filter(host -> seen.unit(host)
                        .filter(HostView.UnitFacts::isStartLocked)
                        .isPresent())
                .map(host -> Remark.note(
                        "An earlier plan has locked the start of etcd on " + host + ". This plan lifts that lock."));
    }
}
