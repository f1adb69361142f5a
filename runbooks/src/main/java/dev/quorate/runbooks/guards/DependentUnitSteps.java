package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.DependentUnits.Kind;
import dev.quorate.core.cluster.hosts.DependentUnits.State;
import dev.quorate.core.cluster.hosts.DependentUnits.Unit;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Makes a plan name the units that depend on an etcd that it stops, and have them run afterwards. The steps have no
/// undo: the engine carries them out at the end of an abort too.
record DependentUnitSteps(Plan plan, List<HostDependents> hosts) {
    private static final int START_SECONDS = 120;

    /// `lastStop` and `lastStart` are step numbers, and 0 if there is no such step.
    record HostDependents(Address at, DependentUnits dependents, int lastStop, int lastStart, boolean isLocked) {
        boolean endsWithoutEtcd() {
            return lastStop > lastStart;
        }

        List<String> affectedUnits(Predicate<Unit> which) {
            return dependents.listNames(unit -> lastStop > 0 && unit.needsRestartAfterEtcd() && which.test(unit));
        }

        List<String> unitsToRestart(Predicate<Unit> which) {
            return affectedUnits(unit -> !(unit.bound() && endsWithoutEtcd()) && which.test(unit));
        }

        List<String> unitsLeftStopped() {
            return affectedUnits(unit -> unit.bound() && endsWithoutEtcd());
        }
    }

    static Plan addTo(ClusterState seen, Plan plan) {
        var hosts = plan.steps().stream()
                .flatMap(step -> step.effects().host().stream())
                .distinct()
                .sorted()
                .map(at -> new HostDependents(
                        at,
                        seen.dependentUnits(at),
                        findLastStep(plan, at, Effects::stops),
                        findLastStep(plan, at, Effects::runsUnit),
                        seen.unit(at).filter(HostView.UnitFacts::isStartLocked).isPresent()))
                .toList();
        var pass = new DependentUnitSteps(plan, hosts);
        return plan.withSteps(pass.steps()).withMoreRemarks(pass.riskRemarks()).withMoreRemarks(pass.followUpRemarks());
    }

    private static int findLastStep(Plan plan, Address at, Predicate<Effects> which) {
        return IntStream.rangeClosed(1, plan.steps().size())
                .filter(number ->
                        plan.step(number).effects().host().filter(at::equals).isPresent()
                                && which.test(plan.step(number).effects()))
                .max()
                .orElse(0);
    }

    private List<Step> steps() {
        var steps = new ArrayList<Step>();
        for (var number = 1; number <= plan.steps().size(); number++) {
            steps.add(plan.step(number));
            for (var host : hosts) {
                if (!host.affectedUnits(_ -> true).isEmpty() && findInsertionPoint(host) == number) {
                    steps.add(startUnitsStep(host));
                }
            }
        }
        return steps;
    }

    /// A restart finishes with one host before it touches the next. Any other plan repairs the cluster first, so
    /// that a unit that does not start cannot hold that up.
    private int findInsertionPoint(HostDependents host) {
        return IntStream.rangeClosed(host.lastStart() + 1, plan.steps().size())
                .filter(_ -> !host.endsWithoutEtcd()
                        && plan.step(host.lastStop()).effects().quorum() instanceof Change.Stop)
                .filter(number -> plan.step(number).after() instanceof RestartCheck.Steady)
                .findFirst()
                .orElse(plan.steps().size());
    }

    private Step startUnitsStep(HostDependents host) {
        var at = host.at();
        var units = host.unitsToRestart(_ -> true);
        return new Step(
                units.isEmpty()
                        ? "Leave " + String.join(", ", host.unitsLeftStopped()) + " stopped on " + at
                        : "Start " + String.join(", ", units) + " on " + at + ", if stopped",
                plan.risk() == Risk.DISASTER ? Risk.DISASTER : Risk.CHANGING,
                at.value(),
                new Check.Anything(),
                new Action.StartDependents(at, units, host.unitsLeftStopped()),
                new RestartCheck.DependentsRun(
                        at,
                        host.unitsToRestart(unit -> unit.state() == State.RUNNING),
                        host.unitsToRestart(unit -> unit.state() == State.STARTING)),
                new Undo.NotNeeded(),
                START_SECONDS);
    }

    private List<Remark> riskRemarks() {
        var sentences = new ArrayList<String>();
        sentences.addAll(groupByUnits(
                HostDependents::unitsLeftStopped, units -> units + " will stop with etcd, and stay stopped."));
        sentences.addAll(groupByUnits(
                host -> host.unitsToRestart(Unit::bound),
                units -> units + " will stop with etcd, and be started again."));
        sentences.addAll(groupByUnits(
                host -> host.unitsToRestart(unit -> unit.kind() == Kind.ONESHOT),
                units -> "Starting " + units + " again runs the commands of these one-shot units a second time."));
        sentences.addAll(groupByUnits(
                host -> host.dependents()
                        .listNames(unit ->
                                host.lastStop() > 0 && unit.bound() && unit.isUp() && !unit.needsRestartAfterEtcd()),
                units -> "The current run of " + units + " will stop with etcd, and will not be repeated."));
        sentences.addAll(groupByUnits(
                host -> host.unitsToRestart(unit -> !unit.bound()),
                units -> units
                        + " will keep running while the local etcd is stopped, and will be started again if needed."));
        hosts.stream()
                .filter(host -> host.lastStop() > 0 && !host.dependents().complete())
                .forEach(host -> sentences.add("I could not read all units that depend on etcd on " + host.at()
                        + ", so others may stop and stay stopped."));
        sentences.addAll(groupByUnits(
                host -> plan.onlyClears() && !host.isLocked()
                        ? host.dependents().listEtcdStarters()
                        : List.of(),
                units -> "Once etcd is unmasked, any restart of " + units
                        + " starts etcd there, even if that is not safe."));
        return sentences.isEmpty()
                ? List.of()
                : List.of(Remark.of(Remark.Kind.DEPENDENTS, String.join(" ", sentences)));
    }

    /// Nothing tells a unit that a person has stopped from one that a crash or an earlier run took down.
    private List<Remark> followUpRemarks() {
        var remarks = new ArrayList<>(groupByUnits(
                host -> host.endsWithoutEtcd() && !plan.onlyStops()
                        ? host.dependents().listEtcdStarters()
                        : List.of(),
                units -> "Remove the dependency on etcd from " + units + ", unless etcd is to rejoin there."));
        remarks.addAll(groupByUnits(
                host -> host.dependents()
                        .listNames(unit -> host.lastStart() > host.lastStop()
                                && unit.kind() == Kind.DAEMON
                                && !unit.isUp()
                                && (unit.enabled() || unit.state() == State.FAILED)),
                units -> "Start " + units
                        + " yourself, if needed. I do not start units that were already down before this plan."));
        return remarks.stream()
                .map(words -> Remark.of(Remark.Kind.AFTERWARDS, words))
                .toList();
    }

    /// Returns one sentence for all hosts with the same units.
    private List<String> groupByUnits(Function<HostDependents, List<String>> units, Function<String, String> sentence) {
        var places = new LinkedHashMap<String, String>();
        hosts.forEach(host -> places.merge(
                String.join(", ", units.apply(host)), host.at().value(), (first, next) -> first + ", " + next));
        places.remove("");
        return places.entrySet().stream()
                .map(group -> sentence.apply(group.getKey() + " on " + group.getValue()))
                .toList();
    }
}
