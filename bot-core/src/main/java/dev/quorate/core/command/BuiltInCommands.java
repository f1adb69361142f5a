package dev.quorate.core.command;

import dev.quorate.core.command.ParsedCommand.QuestionKind;
import dev.quorate.core.command.ParsedCommand.RunAction;
import java.util.List;

/// The commands that are neither a runbook's nor a question about a cluster, in the order of help.
final class BuiltInCommands {
    static final List<CommandDefinition> ALL = List.of(
            CommandDefinition.of(
                    "preview COMMAND:COMMAND",
                    "show a plan with all its commands, without a vote",
                    new CommandDefinition.Preview()),
            CommandDefinition.of(
                    "approve PLAN:PLAN",
                    "say yes to a plan that somebody else asked for",
                    new CommandDefinition.Approve()),
            CommandDefinition.of(
                    "deny PLAN:PLAN because REASON:REASON", "say no to a plan", new CommandDefinition.Deny()),
            CommandDefinition.of(
                    "withdraw PLAN:PLAN", "cancel your own plan before it runs", new CommandDefinition.Withdraw()),
            CommandDefinition.of(
                    "recheck PLAN:PLAN",
                    "check whether a plan still matches the cluster",
                    new CommandDefinition.Recheck()),
            CommandDefinition.of(
                    "stop PLAN:PLAN?",
                    "stop the run before its next step",
                    new CommandDefinition.RunControl(RunAction.STOP)),
            CommandDefinition.of(
                    "resume PLAN:PLAN?", "continue a stopped run", new CommandDefinition.RunControl(RunAction.RESUME)),
            CommandDefinition.of(
                    "retry PLAN:PLAN?", "try the failed step again", new CommandDefinition.RunControl(RunAction.RETRY)),
            CommandDefinition.of(
                    "abort PLAN:PLAN?",
                    "end a halted run, and undo the steps that can be undone",
                    new CommandDefinition.RunControl(RunAction.ABORT)),
            CommandDefinition.of("ack", "take the incident", new CommandDefinition.Ack()),
            CommandDefinition.of(
                    "quiet TIME:TIME", "call nobody for a time, as in 2h, or `off`", new CommandDefinition.Quiet()),
            CommandDefinition.of(
                    "status RUN:RUN?",
                    "open plans and runs, or one of them",
                    new CommandDefinition.BotQuestion(QuestionKind.STATUS)),
            CommandDefinition.of(
                    "brief RUN:RUN?",
                    "what was done, and what comes next",
                    new CommandDefinition.BotQuestion(QuestionKind.BRIEF)),
            CommandDefinition.of(
                    "history", "the last incidents and plans", new CommandDefinition.BotQuestion(QuestionKind.HISTORY)),
            CommandDefinition.of(
                    "check upgrade VERSION:VERSION",
                    "whether an upgrade of etcd will work",
                    new CommandDefinition.BotQuestion(QuestionKind.UPGRADE)),
            CommandDefinition.of(
                    "clusters", "the clusters of this room", new CommandDefinition.BotQuestion(QuestionKind.CLUSTERS)),
            CommandDefinition.of(
                    "page",
                    "a link to the web page, which only you see",
                    new CommandDefinition.BotQuestion(QuestionKind.PAGE)),
            CommandDefinition.of(
                    "approvers", "who can approve plans", new CommandDefinition.BotQuestion(QuestionKind.APPROVERS)),
            CommandDefinition.of(
                    "whoami", "your name and groups", new CommandDefinition.BotQuestion(QuestionKind.WHOAMI)),
            CommandDefinition.of(
                    "help COMMAND:COMMAND?",
                    "this list, or one command",
                    new CommandDefinition.BotQuestion(QuestionKind.HELP)));

    private BuiltInCommands() {}

    /// Whether the word, in lower case, is a vote or an order.
    static boolean isDecision(String word) {
        return ALL.stream()
                .anyMatch(command -> command.isDecision() && command.head().equals(word));
    }
}
