package dev.quorate.core.detect;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The way out of a run that has stopped or halted. No other plan can run beside it, so that depends on whether hands
/// can cure what else is wrong.
///
/// - `found`: the other findings that the run does not explain, with all their cures
record HaltedRunCures(OpenRun run, List<Finding> found, ClusterState seen) {
    private static final String ABORT_AGAIN = "Abort again to skip the undo that fails.";

    List<Cure> advise() {
        if (run.state() == OpenRun.State.STUCK) {
            return List.of(abortCommand(run.rollsBack() ? ABORT_AGAIN : "The plan cannot continue. Abort it."));
        }
        var causes = found.stream().filter(Finding::matters).toList();
        var forAbsentHosts = adviseOnAbsentHosts(causes);
        return causes.stream()
                .filter(cause -> needsPlan(cause) && !isRestartedByRun(cause))
                .filter(cause -> forAbsentHosts.isEmpty() || !canWait(cause))
                .findFirst()
                .map(this::adviseAbortFirst)
                .or(() -> forAbsentHosts)
                .or(() -> causes.stream()
                        .flatMap(cause -> adviseManualFix(cause).stream())
                        .findFirst())
                .or(this::adviseOnSettings)
                .or(() -> causes.stream()
                        .filter(this::isRestartedByRun)
                        .findFirst()
                        .map(this::adviseStartAgain))
                .orElseGet(this::adviseWithoutCause);
    }

    private static boolean needsPlan(Finding cause) {
        return switch (cause.layer()) {
            case PROCESS, DATA -> true;
            case HOST -> !cause.cures().isEmpty() && cause.cures().getFirst() instanceof Cure.Command;
            case BOT, CLUSTER, LOAD, UNKNOWN -> false;
        };
    }

    /// A fault in the settings of a member that still serves does no harm before its next start.
    private boolean canWait(Finding cause) {
        return cause.layer() == Layer.PROCESS
                && cause.subject() instanceof Subject.Host(var host)
                && seen.isServingAt(host);
    }

    /// `resume` and `retry` start a member again that the run had started, if that is all it needs.
    private boolean isRestartedByRun(Finding cause) {
        return run.state() != OpenRun.State.HALTED_AGAIN
                && cause.subject() instanceof Subject.Host(var host)
                && run.started().contains(host)
                && cause.isCuredOnlyBy(BotCommand.start(host));
    }

    private List<Cure> adviseStartAgain(Finding cause) {
        return List.of(
                continueCommand("Continue the " + nameWork() + ". It starts etcd on "
                        + cause.subject().word() + " again."),
                offerAbort());
    }

    private List<Cure> adviseAbortFirst(Finding cause) {
        if (run.rollsBack()) {
            return List.of(
                    abortCommand(cause.summary() + " I can plan a repair for that only after the rollback has ended. "
                            + ABORT_AGAIN),
                    continueCommand("Or, if you have already fixed what blocks the rollback, try the undo again."));
        }
        return List.of(
                abortCommand(cause.summary() + " I cannot plan a repair for that while plan " + run.plan()
                        + " is open, so abort it first."),
                continueCommand("Or, if you have already repaired "
                        + cause.subject().word() + " yourself, continue the plan instead."));
    }

    private Optional<List<Cure>> adviseOnAbsentHosts(List<Finding> causes) {
        var away = seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> AbsentHostCures.isUnreachable(host, seen))
                .filter(host -> run.hosts().contains(host) || causes.stream().anyMatch(cause -> cause.isOn(host)))
                .toList();
        if (away.isEmpty()
                || causes.stream().anyMatch(cause -> cause.layer() == Layer.BOT && !Findings.isAboutOpenRun(cause))) {
            return Optional.empty();
        }
        var yes = appendContinue(AbsentHostCures.adviseBringBack(away, seen));
        return Optional.of(List.of(new Cure.Choice(AbsentHostCures.askIfReturning(away), yes, abortPlan())));
    }

    private Optional<List<Cure>> adviseManualFix(Finding cause) {
        return Optional.of(Findings.keepManualCures(cause.cures()))
                .filter(cures -> !cures.isEmpty() && (cause.layer() == Layer.HOST || cause.layer() == Layer.BOT))
                .map(this::appendContinue)
                .map(cures -> abortIfNodeStaysAway(cause, cures));
    }

    /// The node of a pod may be gone for good, and no `retry` would ever work then.
    private List<Cure> abortIfNodeStaysAway(Finding cause, List<Cure> otherwise) {
        var isPod = cause.subject() instanceof Subject.Host(var host)
                && seen.pod(host).isPresent();
        return isPod && cause.cures().getFirst() instanceof Cure.Choice choice
                ? List.of(new Cure.Choice(choice.words(), otherwise, abortPlan()))
                : otherwise;
    }

    private List<Cure> abortPlan() {
        return List.of(abortCommand(run.rollsBack() ? ABORT_AGAIN : "Abort the plan."));
    }

    /// The gate would refuse the start of a member that the run has stopped.
    private Optional<List<Cure>> adviseOnSettings() {
        for (var host : run.hosts().stream().sorted().toList()) {
            var stopped = seen.unit(host).filter(unit -> unit.stopped() && !unit.forcesNewCluster());
            if (stopped.isPresent()
                    && StartGate.judgeSettings(StartRequest.toRejoin(host, seen), seen)
                            instanceof StartVerdict.Unsafe unsafe) {
                return Optional.of(appendContinue(List.of(new Cure.ByHand(unsafe.why() + " " + unsafe.instead()))));
            }
        }
        return Optional.empty();
    }

    private List<Cure> appendContinue(List<Cure> byHand) {
        return Stream.concat(byHand.stream(), Stream.of(continueCommand("Then continue the " + nameWork() + ".")))
                .toList();
    }

    private List<Cure> adviseWithoutCause() {
        var attempt = run.rollsBack() ? "undo" : "step";
        return switch (run.state()) {
            case HALTED_AGAIN ->
                List.of(
                        abortCommand("The " + attempt + " failed again after a retry. "
                                + (run.rollsBack() ? ABORT_AGAIN : "Abort the plan.")),
                        continueCommand(
                                "Or, if you have fixed the cause in the meantime, try the " + attempt + " again."));
            case STOPPED -> List.of(continueCommand("Continue the " + nameWork() + "."), offerAbort());
            case HALTED, STUCK, RUNNING, WAITING ->
                List.of(continueCommand("Try the " + attempt + " again."), offerAbort());
        };
    }

    private String nameWork() {
        return run.rollsBack() ? "rollback" : "plan";
    }

    private Cure offerAbort() {
        return abortCommand(run.rollsBack() ? "Or abort once more." : "Or abort the plan.");
    }

    private Cure continueCommand(String words) {
        return new Cure.Command(
                words, run.state() == OpenRun.State.STOPPED ? BotCommand.resume(run) : BotCommand.retry(run));
    }

    private Cure abortCommand(String words) {
        return new Cure.Command(words, BotCommand.abort(run));
    }
}
