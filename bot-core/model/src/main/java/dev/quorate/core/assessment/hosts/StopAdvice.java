package dev.quorate.core.assessment.hosts;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostSupervisor;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The one way in which advice says "stop etcd on this host".
public record StopAdvice(Address host, ClusterState seen) {
    /// Offers `stop member`. No plan can run beside an open one, so it then prints the same work as commands.
    public Cure cure(String words) {
        var planned = new Cure.Command(words, BotCommand.stop(host));
        return seen.exam().underWay().isPresent()
                ? byHand(words + " My open plan keeps me from that.").orElse(planned)
                : planned;
    }

    /// Prints the work of `stop member`, for when that plan cannot run. Empty if etcd's unit is not known.
    public Optional<Cure> byHand(String words) {
        return seen.unit(host)
                .map(unit -> new Cure.ByHand(
                        words + " Stop and lock etcd on " + host + " yourself." + describeDependents(),
                        UnitCommands.stopAndLock(new StartLock(host, unit.name(), StartLock.Reason.UNSAFE))));
    }

    /// Like `cure`, and empty if etcd is stopped already.
    public List<Cure> unlessStopped(String words) {
        return seen.unit(host).filter(unit -> !unit.stopped()).isPresent() ? List.of(cure(words)) : List.of();
    }

    /// Returns work by hand that needs a stopped etcd, after the stop if that is still to come.
    public List<Cure> before(String why, String work, List<String> lines) {
        var inPod = inHelper(lines);
        if (inPod.isPresent()) {
            var words = why + " Keep the pod held, and " + work.replaceFirst("\\.$", ":");
            return List.of(PodWork.MOVE_DATA.on(List.of()).advise(words.strip(), inPod.get()));
        }
        var stop = unlessStopped((why + " First stop etcd on " + host + ".").strip());
        return stop.isEmpty()
                ? List.of(new Cure.ByHand((why + " On " + host + ", " + work).strip(), lines))
                : List.of(
                        stop.getFirst(),
                        new Cure.ByHand("Wait until etcd has stopped. On " + host + ", " + work, lines));
    }

    /// Returns these lines as commands of kubectl, if the host is a pod with a helper. No later pod has that
    /// container, and each line runs only if the last one has succeeded.
    public Optional<List<String>> inHelper(List<String> lines) {
        return seen.pod(host)
                .flatMap(pod -> pod.repair().containers().reversed().stream()
                        .filter(one -> one.isRunning() && one.name().startsWith(PodRepairFacts.HELPER_PREFIX))
                        .findFirst()
                        .map(helper -> pod.set().kubectl("exec " + pod.name() + " -c " + helper.name() + " -- ")))
                .map(exec -> lines.stream()
                        .flatMap(line -> Stream.of(line.split("; ", -1)))
                        .map(exec::concat)
                        .collect(Collectors.joining(" &&\n"))
                        .lines()
                        .toList());
    }

    /// Returns the move of a member's data by hand. That data may be all that keeps etcd from starting, so a stopped
    /// etcd is locked first too.
    public List<Cure> beforeMovingData(String why, String move) {
        var work = "move that data aside. This deletes nothing.";

        var needsLock = seen.unit(host)
                .filter(unit -> unit.stopped() && !unit.isStartLocked() && !unit.masked())
                .isPresent();
        var words = why + " First lock the start of etcd on " + host
                + ". Without its data, it could start as a new, empty cluster.";
        return needsLock
                ? List.of(
                        cure(words.strip()),
                        new Cure.ByHand("Wait until etcd is locked. On " + host + ", " + work, List.of(move)))
                : before(why, work, List.of(move));
    }

    /// Puts the stops before the work on all hosts. Work on one host can change the diagnosis, which people ask for
    /// again after each plan.
    public static Stream<Cure> stopsFirst(Stream<Cure> cures) {
        return cures.sorted(Comparator.comparing(cure -> !cure.isStop()));
    }

    public Remedy remedy(String words) {
        return Remedy.of(List.of(cure(words)));
    }

    /// Says what the commands of [UnitCommands] do to the units that depend on etcd, with a leading space.
    public String describeDependents() {
        var dependents = seen.dependentUnits(host);
        var kept = dependents.listNames(unit -> unit.isUp() && !unit.bound());
        var bound = dependents.listNames(unit -> unit.isUp() && unit.bound());
        var keptText = " " + Amounts.list(kept) + Amounts.plural(kept.size(), " depends", " depend")
                + " on etcd, and will keep running if you type the commands as they are.";
        var boundText = " " + Amounts.list(bound) + " will stop with etcd. Start "
                + Amounts.plural(bound.size(), "it", "them") + " again once etcd runs.";
        return (kept.isEmpty() ? "" : keptText) + (bound.isEmpty() ? "" : boundText);
    }

    /// Continues the advice to edit the settings of a running etcd with what makes etcd use them.
    public Cure adviseApplying(String edit, HostSupervisor supervisor) {
        return switch (supervisor) {
            case StaticPod _ -> new Cure.ByHand(edit + " kubelet then restarts etcd.");
            case SystemdUnit systemd ->
                new Cure.ByHand(
                        edit + " Then restart etcd." + describeDependents(),
                        UnitCommands.RELOAD,
                        UnitCommands.restart(systemd.name()));
        };
    }
}
