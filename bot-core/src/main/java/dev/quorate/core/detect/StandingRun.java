package dev.quorate.core.detect;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.OpenRun;
import dev.quorate.core.cluster.StartRequest;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Subject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The way out of a run that has stopped or halted. No other plan can run beside it, so that depends on whether hands
/// can cure what else is wrong.
///
/// - `found`: the other findings that the run does not explain, with all their cures
record StandingRun(OpenRun run, List<Finding> found, ClusterState seen) {
    List<Cure> cures() {
        if (run.state() == OpenRun.State.STUCK) {
            return List.of(abort("The plan cannot go on. End it."));
        }
        var causes = found.stream().filter(Finding::matters).toList();
        return causes.stream()
                .filter(cause -> needsPlan(cause) && !isStartedAgain(cause))
                .findFirst()
                .map(this::beforeAnotherPlan)
                .or(() -> withHostsAway(causes))
                .or(() ->
                        causes.stream().flatMap(cause -> byHand(cause).stream()).findFirst())
                .or(this::withOtherSettings)
                .or(() ->
                        causes.stream().filter(this::isStartedAgain).findFirst().map(this::startingAgain))
                .orElseGet(this::withoutCause);
    }

    private static boolean needsPlan(Finding cause) {
        return switch (cause.layer()) {
            case PROCESS, DATA -> true;
            case HOST -> !cause.cures().isEmpty() && cause.cures().getFirst() instanceof Cure.Command;
            case BOT, CLUSTER, LOAD, UNKNOWN -> false;
        };
    }

    /// `resume` and `retry` start a member again that the run had started, if that is all it needs.
    private boolean isStartedAgain(Finding cause) {
        return run.state() != OpenRun.State.HALTED_AGAIN
                && cause.subject() instanceof Subject.Host(var host)
                && run.started().contains(host)
                && cause.isCuredOnlyBy(BotCommand.start(host));
    }

    private List<Cure> startingAgain(Finding cause) {
        return List.of(
                goOn("Let the plan go on. It starts etcd on " + cause.subject().word() + " again."),
                abort("Or abort the plan."));
    }

    private List<Cure> beforeAnotherPlan(Finding cause) {
        return List.of(
                abort(cause.subject().word() + " needs a plan of its own. End this one first."),
                goOn("If you have put that right yourself, go on instead."));
    }

    private Optional<List<Cure>> withHostsAway(List<Finding> causes) {
        var away = seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> GoneHost.isAway(host, seen))
                .filter(host -> run.hosts().contains(host) || causes.stream().anyMatch(cause -> cause.isOn(host)))
                .toList();
        return away.isEmpty()
                        || causes.stream().anyMatch(cause -> cause.layer() == Layer.BOT && !Findings.isOwnRun(cause))
                ? Optional.empty()
                : Optional.of(List.of(new Cure.Choice(
                        GoneHost.question(away),
                        goingOn(GoneHost.bringingBack(away, seen)),
                        List.of(abort("End the plan.")))));
    }

    private Optional<List<Cure>> byHand(Finding cause) {
        return Optional.of(Findings.byHand(cause.cures()))
                .filter(cures -> !cures.isEmpty() && (cause.layer() == Layer.HOST || cause.layer() == Layer.BOT))
                .map(this::goingOn);
    }

    /// The gate would refuse the start of a member that the run has stopped.
    private Optional<List<Cure>> withOtherSettings() {
        return run.hosts().stream()
                .sorted()
                .filter(host -> seen.unit(host)
                        .filter(unit -> unit.stopped() && !unit.forcesNewCluster())
                        .isPresent())
                .flatMap(host -> StartGate.apartFromData(StartRequest.toRejoin(host, seen), seen)
                                instanceof StartVerdict.Unsafe unsafe
                        ? Stream.of(goingOn(List.of(new Cure.ByHand(unsafe.why() + " " + unsafe.instead()))))
                        : Stream.empty())
                .findFirst();
    }

    private List<Cure> goingOn(List<Cure> byHand) {
        return Stream.concat(byHand.stream(), Stream.of(goOn("Then let the plan go on.")))
                .toList();
    }

    private List<Cure> withoutCause() {
        return switch (run.state()) {
            case HALTED_AGAIN ->
                List.of(
                        abort("A retry has not helped. Abort the plan."),
                        goOn("If you have cured the cause since, try that step again instead."));
            case STOPPED -> List.of(goOn("Let the plan finish."), abort("Or abort the plan."));
            case HALTED, STUCK, RUNNING, WAITING -> List.of(goOn("Try that step again."), abort("Or abort the plan."));
        };
    }

    private Cure goOn(String words) {
        return new Cure.Command(
                words, run.state() == OpenRun.State.STOPPED ? BotCommand.resume(run) : BotCommand.retry(run));
    }

    private Cure abort(String words) {
        return new Cure.Command(words, BotCommand.abort(run));
    }
}
