package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.DependentUnits;
import dev.quorate.core.cluster.DependentUnits.Kind;
import dev.quorate.core.cluster.DependentUnits.State;
import dev.quorate.core.cluster.DependentUnits.Unit;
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
record DependentSteps(Plan plan, List<Host> hosts) {
    private static final int START_SECONDS = 120;

    /// `lastStop` and `lastStart` are step numbers, and 0 if there is no such step.
    record Host(Address at, DependentUnits dependents, int lastStop, int lastStart) {
        boolean endsWithoutEtcd() {
            return lastStop > lastStart;
        }

        List<String> affected(Predicate<Unit> which) {
            return dependents.listNames(unit -> lastStop > 0 && unit.needsRestoring() && which.test(unit));
        }

        List<String> restored(Predicate<Unit> which) {
            return affected(unit -> !(unit.bound() && endsWithoutEtcd()) && which.test(unit));
        }

        List<String> leftStopped() {
            return affected(unit -> unit.bound() && endsWithoutEtcd());
        }
    }

    static Plan on(ClusterState seen, Plan plan) {
        var pass = new DependentSteps(
                plan,
                plan.steps().stream()
                        .flatMap(step -> step.effects().host().stream())
                        .distinct()
                        .sorted()
                        .map(at -> new Host(
                                at,
                                DependentUnits.findOnHost(at, seen),
                                last(plan, at, Effects::stops),
                                last(plan, at, Effects::runsUnit)))
                        .toList());
        return plan.with(pass.steps()).withMoreRemarks(pass.risk()).withMoreRemarks(pass.afterwards());
    }

    private static int last(Plan plan, Address at, Predicate<Effects> which) {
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
                if (!host.affected(_ -> true).isEmpty() && dueAfter(host) == number) {
                    steps.add(step(host));
                }
            }
        }
        return steps;
    }

    /// A restart finishes with one host before it touches the next. Any other plan repairs the cluster first, so
    /// that a unit that does not start cannot hold that up.
    private int dueAfter(Host host) {
        return IntStream.rangeClosed(host.lastStart() + 1, plan.steps().size())
                .filter(_ -> !host.endsWithoutEtcd()
                        && plan.step(host.lastStop()).effects().quorum() instanceof Change.Stop)
                .filter(number -> plan.step(number).after() instanceof RestartCheck.Steady)
                .findFirst()
                .orElse(plan.steps().size());
    }

    private Step step(Host host) {
        var at = host.at();
        var units = host.restored(_ -> true);
        return new Step(
                units.isEmpty()
                        ? "Leave " + String.join(", ", host.leftStopped()) + " stopped on " + at
                        : "Start " + String.join(", ", units) + " on " + at + ", if stopped",
                plan.risk() == Risk.DISASTER ? Risk.DISASTER : Risk.CHANGING,
                at.value(),
                new Check.Anything(),
                new Action.StartDependents(at, units, host.leftStopped()),
                new RestartCheck.DependentsRun(
                        at,
                        host.restored(unit -> unit.state() == State.RUNNING),
                        host.restored(unit -> unit.state() == State.STARTING)),
                new Undo.NotNeeded(),
                START_SECONDS);
    }

    private List<Remark> risk() {
        var sentences = new ArrayList<String>();
        sentences.addAll(about(Host::leftStopped, units -> units + " will stop with etcd, and stay stopped."));
        sentences.addAll(about(
                host -> host.restored(Unit::bound), units -> units + " will stop with etcd, and be started again."));
        sentences.addAll(about(
                host -> host.restored(unit -> unit.kind() == Kind.ONESHOT),
                units -> "That repeats the commands of " + units + "."));
        sentences.addAll(about(
                host -> host.dependents()
                        .listNames(
                                unit -> host.lastStop() > 0 && unit.bound() && unit.isUp() && !unit.needsRestoring()),
                units -> "The present run of " + units + " will stop with etcd, and not be repeated."));
        sentences.addAll(about(
                host -> host.restored(unit -> !unit.bound()),
                units -> units + " will be left running without the local etcd, and be started again if needed."));
        hosts.stream()
                .filter(host -> host.lastStop() > 0 && !host.dependents().complete())
                .forEach(host -> sentences.add("I could not read all units that depend on etcd on " + host.at()
                        + ", so others may stop and stay stopped."));
        sentences.addAll(about(
                host -> plan.onlyClears() ? host.dependents().listEtcdStarters() : List.of(),
                units -> "Without a mask, any restart of " + units + " starts etcd there, even if that is not safe."));
        return sentences.isEmpty()
                ? List.of()
                : List.of(Remark.of(Remark.Kind.DEPENDENTS, String.join(" ", sentences)));
    }

    /// Nothing tells a unit that a person has stopped from one that a crash or an earlier run took down.
    private List<Remark> afterwards() {
        var remarks = new ArrayList<>(about(
                host -> host.endsWithoutEtcd() ? host.dependents().listEtcdStarters() : List.of(),
                units -> "Remove the dependency on etcd from " + units
                        + ", unless etcd is to rejoin there. etcd stays masked, so a unit that requires it"
                        + " cannot restart. After a reboot, such a unit starts etcd without data."));
        remarks.addAll(about(
                host -> host.dependents()
                        .listNames(unit -> host.lastStart() > host.lastStop()
                                && unit.kind() == Kind.DAEMON
                                && !unit.isUp()
                                && (unit.enabled() || unit.state() == State.FAILED)),
                units -> "Start " + units + " yourself, if needed. I start no unit that was down before this plan."));
        return remarks.stream()
                .map(words -> Remark.of(Remark.Kind.AFTERWARDS, words))
                .toList();
    }

    /// Returns one sentence for all hosts with the same units.
    private List<String> about(Function<Host, List<String>> units, Function<String, String> sentence) {
        var places = new LinkedHashMap<String, String>();
        hosts.forEach(host -> places.merge(
                String.join(", ", units.apply(host)), host.at().value(), (first, next) -> first + ", " + next));
        places.remove("");
        return places.entrySet().stream()
                .map(group -> sentence.apply(group.getKey() + " on " + group.getValue()))
                .toList();
    }
}
