package dev.quorate.core.question;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import java.util.Optional;
import java.util.Set;

/// `recover cluster` or `restore cluster` without a source. It is refused with the whole command. Help does not list
/// it.
public record MissingSourceQuestion(Kind kind) implements Question {

    /// The command that was meant.
    public enum Kind {
        RECOVER(
                BotCommand.Verb.RECOVER_CLUSTER,
                "recover cluster",
                "the host with the newest data. A recovery can lose writes."),
        RESTORE(
                BotCommand.Verb.RESTORE_CLUSTER,
                "restore cluster",
                "a snapshot. A restore loses every write since that snapshot.");

        private final BotCommand.Verb verb;
        private final String commandWords;
        private final String source;

        Kind(BotCommand.Verb verb, String commandWords, String source) {
            this.verb = verb;
            this.commandWords = commandWords;
            this.source = source;
        }

        /// The command without `from` and its source.
        public String commandWords() {
            return commandWords;
        }
    }

    @Override
    public Phrase phrase() {
        return Phrase.of(kind.commandWords);
    }

    @Override
    public String summary() {
        return "the source that this command needs";
    }

    @Override
    public Set<Detail> details() {
        return new HealthQuestion().details();
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var advisor = new Advisor(planner, seen);
        var text = refusal(seen, planner, advisor.advise()).text();
        return Report.of(text.lines().map(Report.Row::text).toList());
    }

    public Refusal refusal(ClusterState seen, Planner planner, Advice advice) {
        var what = "I planned nothing for " + seen.name() + ".";
        var hasLog =
                kind == Kind.RESTORE && !seen.schedule().changeLog().spans().isEmpty();
        var why = "`" + kind.commandWords + " from` needs a source: "
                + (hasLog
                        ? "a time in UTC, a revision or a snapshot. A restore loses every later write."
                        : kind.source);
        var advisor = new Advisor(planner, seen);
        var isNextStep =
                Remedy.of(advice.nextStep()).commands().stream().anyMatch(command -> command.verb() == kind.verb);
        var noSource =
                kind == Kind.RECOVER ? "I see no host that has any data." : "I have no snapshot of this cluster.";
        var remedy = isNextStep
                ? Remedy.diagnose()
                : commandWithBestSource(seen)
                        .map(command -> offerCommand(command, seen, advisor))
                        .orElse(Remedy.byHand(noSource));
        return advisor.addNextStep(new Refusal(RefusalCode.NOT_UNDERSTOOD, what, why, remedy), advice);
    }

    private Optional<BotCommand> commandWithBestSource(ClusterState seen) {
        var commands = new RebuildCommands(seen);
        return switch (kind) {
            case RECOVER -> Survey.of(seen).findHostToRecover().map(commands::recover);
            case RESTORE -> Survey.of(seen).findRestore().map(commands::restore);
        };
    }

    private Remedy offerCommand(BotCommand command, ClusterState seen, Advisor advisor) {
        var refusal = advisor.findRefusal(command);
        if (refusal.isPresent()) {
            return Remedy.byHand(
                    "That command would be refused now. " + refusal.get().why());
        }
        var source = switch (kind) {
            case RECOVER -> command.object() + " has the newest data that I could read.";
            case RESTORE -> Survey.of(seen).findRestore().orElseThrow().describeSource();
        };
        var condition = command.clause().isEmpty()
                ? "you are sure that no milder repair works"
                : command.clause() + " is gone for good";
        return Remedy.ofCommand(source + " Use it only if " + condition + ".", command);
    }
}
