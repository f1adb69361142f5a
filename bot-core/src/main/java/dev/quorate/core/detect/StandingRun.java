package dev.quorate.core.detect;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.OpenRun;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.stream.Stream;

/// The way out of a run that has stopped or halted. No other plan can run beside it, so that depends on whether hands
/// can cure what else is wrong.
///
/// - `causes`: the other findings that the run does not explain, with all their cures
record StandingRun(OpenRun run, List<Finding> causes) {
    List<Cure> cures() {
        if (run.state() == OpenRun.State.STUCK) {
            return List.of(abort("The plan cannot go on. End it."));
        }
        var curable = causes.stream()
                .filter(cause -> cause.matters() && !cause.cures().isEmpty() && isInTheWay(cause))
                .toList();
        return curable.stream()
                .filter(cause -> cause.cures().getFirst() instanceof Cure.Command)
                .findFirst()
                .map(this::beforeAnotherPlan)
                .or(() -> curable.stream().findFirst().map(this::afterHands))
                .orElseGet(this::withoutCause);
    }

    private static boolean isInTheWay(Finding cause) {
        return switch (cause.layer()) {
            case BOT, HOST, PROCESS, DATA -> true;
            case CLUSTER, LOAD, UNKNOWN -> false;
        };
    }

    private List<Cure> beforeAnotherPlan(Finding cause) {
        return List.of(
                abort(cause.subject().word() + " needs a plan of its own. End this one first."),
                goOn("If you have put that right yourself, go on instead."));
    }

    private List<Cure> afterHands(Finding cause) {
        var then = goOn("Then let the plan go on.");
        return cause.cures().getFirst() instanceof Cure.Choice(var question, var yes, _)
                ? List.of(new Cure.Choice(question, byHand(yes, then), List.of(abort("End the plan."))))
                : byHand(cause.cures(), then);
    }

    private static List<Cure> byHand(List<Cure> cures, Cure then) {
        return Stream.concat(cures.stream().takeWhile(Cure.ByHand.class::isInstance), Stream.of(then))
                .toList();
    }

    private List<Cure> withoutCause() {
        return switch (run.state()) {
            case HALTED_AGAIN ->
                List.of(
                        abort("Another try has failed too. End the plan."),
                        goOn("If you have cured the cause since, try that step again instead."));
            case STOPPED -> List.of(goOn("Let the plan finish."), abort("Or undo the plan."));
            case HALTED, STUCK, RUNNING, WAITING -> List.of(goOn("Try that step again."), abort("Or undo the plan."));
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
