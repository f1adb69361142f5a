package dev.quorate.core.notice;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.RunProgress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the hosts where an aborted run leaves etcd stopped although the plan would have left it running, and
/// describes how to continue on each.
final class StoppedHostsText {
    private final RunProgress progress;
    private final Plan plan;
    private final Set<Address> maskedHosts = new HashSet<>();
    private final Set<Address> disabledHosts = new HashSet<>();
    private final Set<Address> startedHosts = new HashSet<>();
    private final Set<Address> stoppedHosts = new HashSet<>();
    private final Set<Address> restoredHosts = new HashSet<>();
    /// The hosts whose data directory contains `member`.
    private final Set<Address> hostsWithData = new HashSet<>();

    private StoppedHostsText(RunProgress progress) {
        this.progress = progress;
        this.plan = progress.plan();
        plan.focus().stream()
                .map(HostFocus::address)
                .filter(plan.fingerprint()::hasLogOn)
                .forEach(hostsWithData::add);
    }

    /// Returns a new line for each host that is held down, or an empty string if there is none.
    static String describe(RunProgress progress) {
        var end = new StoppedHostsText(progress);
        end.plan.steps().forEach(step -> end.applyAction(step.action()));
        var now = new StoppedHostsText(progress);
        now.replaySteps();
        return now.plan.focus().stream()
                .filter(host -> now.isDown(host.address()) && end.startedHosts.contains(host.address()))
                .map(host -> "\n" + now.describe(host))
                .collect(Collectors.joining());
    }

    /// Returns the hosts where the run has stopped kubelet and not started it again.
    static List<Address> hostsWithoutKubelet(RunProgress progress) {
        var now = new StoppedHostsText(progress);
        now.replaySteps();
        return now.plan.focus().stream()
                .filter(host -> Container.isKubelet(host.unit()) && now.stoppedHosts.contains(host.address()))
                .map(HostFocus::address)
                .toList();
    }

    /// Replays the steps that were started and then their undo actions, except for steps that were left in place.
    private void replaySteps() {
        var steps = plan.steps();
        steps.subList(0, progress.begun()).forEach(step -> applyAction(step.action()));
        for (var number = progress.begun(); number > Math.max(0, progress.mark().step()); number--) {
            if (!progress.left().contains(number)
                    && steps.get(number - 1).undo() instanceof Undo.By(_, var actions, _)) {
                actions.forEach(this::applyAction);
            }
        }
    }

    private void applyAction(Action action) {
        switch (action) {
            case Action.Fence(var host, _) -> markStopped(host);
            case Action.StopMember(var host, _, _) -> markStopped(host);
            case PodAction.HoldPod hold -> markStopped(hold.host());
            case PodAction.RecreatePod start -> markStarted(start.host());
            case PodAction.ReleasePod start -> markStarted(start.host());
            case Action.UnmaskAndReload(var host, _) -> maskedHosts.remove(host);
            case Action.UnmaskAndStart(var host, _) -> markStarted(host);
            case Action.Starts start -> markStarted(start.host());
            case Action.Disable(var host, _) -> disabledHosts.add(host);
            case Action.Enable(var host, _) -> disabledHosts.remove(host);
            case Action.SetAside(var host, _, _) -> {
                hostsWithData.remove(host);
                restoredHosts.remove(host);
            }
            case Action.PutBack(var host, _, _) -> hostsWithData.add(host);
            case Action.RestoreData made -> restoredHosts.add(made.host());
            case Action.OnHost _, Action.OnCluster _, Action.Look _ -> {}
        }
    }

    private void markStopped(Address host) {
        maskedHosts.add(host);
        startedHosts.remove(host);
        stoppedHosts.add(host);
    }

    private void markStarted(Address host) {
        maskedHosts.remove(host);
        startedHosts.add(host);
        stoppedHosts.remove(host);
        hostsWithData.add(host);
    }

    /// Whether the run has removed the host's member, and has not brought a new one.
    private boolean wasMemberRemoved(Address host) {
        return progress.mark().isUndo()
                && !isMember(host)
                && plan.start().seats().stream().anyMatch(seat -> isMemberOnHost(seat, host))
                && (findMemberName(host).isPresent() || plan.podOn(host).isPresent());
    }

    private boolean isDown(Address host) {
        return maskedHosts.contains(host)
                || wasMemberRemoved(host)
                || (restoredHosts.contains(host) && !startedHosts.contains(host));
    }

    private String describe(HostFocus host) {
        var at = host.address();
        var pod = plan.podOn(at);
        if (pod.isPresent()) {
            return isMember(at)
                    ? "etcd does not start in " + pod.get().name()
                            + " while that pod is held. Ask `diagnose` for the next step."
                    : pod.get().name() + " is no longer a member. To bring it back, ask " + BotCommand.replace(at)
                            + ".";
        }
        var unit = host.unit();
        if (!maskedHosts.contains(at) && wasMemberRemoved(at)) {
            return at + " is no longer a member, and etcd is stopped there. To bring it back, ask "
                    + BotCommand.add(findMemberName(at).orElseThrow(), at) + ".";
        }
        if (!maskedHosts.contains(at)) {
            return "I have not started etcd on " + at + ".";
        }
        var held = unit + " on " + at + " is masked" + (disabledHosts.contains(at) ? " and disabled" : "");
        var unmask = "`" + Mask.lift(unit) + "`";
        return findMemberName(at)
                .filter(_ -> !isMember(at))
                .map(name -> held + ". That host is no longer a member. To bring it back, run this on " + at + ": "
                        + unmask
                        + (hostsWithData.contains(at) ? " and `" + moveAsideCommand(host) + "`" : "")
                        + ". That starts nothing and deletes nothing. Then ask " + BotCommand.add(name, at) + ".")
                .orElse(held + ". etcd cannot start on that host. Ask `diagnose` for the next step.");
    }

    /// Says what a kubelet that stays stopped costs. Where etcd is no member, kubelet can run without it.
    static String describeStoppedKubelets(RunProgress progress) {
        var now = new StoppedHostsText(progress);
        var alone = " To start kubelet without etcd, run this on that host: `" + UnitCommands.PARK_MANIFEST + "; "
                + Mask.lift(Container.KUBELET) + "; systemctl start " + Container.KUBELET + "`.";
        return hostsWithoutKubelet(progress).stream()
                .map(host -> " kubelet is stopped on " + host + ", and Kubernetes evicts its pods after five minutes."
                        + (now.isMember(host) ? "" : alone))
                .collect(Collectors.joining());
    }

    /// Returns the command that sets the data aside, with the suffix that the plan would have used.
    private String moveAsideCommand(HostFocus host) {
        return host.moveAside(stepsOnHost(host.address())
                .flatMap(step -> step.action().as(Action.SetAside.class).stream())
                .map(Action.SetAside::suffix)
                .findFirst()
                .orElse("old"));
    }

    /// Returns the name under which the host was to join. Its own entry is the last in its initial cluster list.
    private Optional<String> findMemberName(Address host) {
        return stepsOnHost(host)
                .flatMap(step ->
                        step.after() instanceof HostCheck.Computed computed ? Stream.of(computed) : Stream.empty())
                .flatMap(computed -> Stream.concat(
                        Stream.of(
                                computed.environment().getOrDefault("ETCD_INITIAL_CLUSTER", ""),
                                computed.fileSettings().getOrDefault("initial-cluster", "")),
                        computed.arguments().stream()
                                .filter(word -> word.matches("--(initial-cluster|env=ETCD_INITIAL_CLUSTER)=.*"))))
                .filter(list -> startedPeerUrls(host).anyMatch(url -> list.endsWith("=" + url)))
                .map(list -> list.substring(list.lastIndexOf(',') + 1))
                .map(seat -> seat.substring(0, seat.indexOf('=')))
                .findFirst();
    }

    private Stream<Step> stepsOnHost(Address host) {
        return plan.steps().stream().filter(step -> step.effects().host().equals(Optional.of(host)));
    }

    private Stream<Url> startedPeerUrls(Address host) {
        return stepsOnHost(host)
                .flatMap(step ->
                        step.effects().quorum() instanceof Change.Start(var url) ? Stream.of(url) : Stream.empty());
    }

    /// Decides from the membership changes that were made and not undone.
    private boolean isMember(Address host) {
        var members = plan.start();
        for (var number = 1; number <= progress.begun(); number++) {
            if (number <= progress.mark().step() || progress.left().contains(number)) {
                members = members.apply(plan.step(number).action().change());
            }
        }
        return members.seats().stream().anyMatch(seat -> isMemberOnHost(seat, host));
    }

    private boolean isMemberOnHost(Arithmetic.Seat seat, Address host) {
        return seat.address().equals(host) || startedPeerUrls(host).anyMatch(seat.peerUrl()::equals);
    }
}
