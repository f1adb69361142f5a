package dev.quorate.core.command;

import dev.quorate.core.command.ParsedCommand.QuestionKind;
import dev.quorate.core.command.ParsedCommand.RunAction;
import java.util.List;
import java.util.stream.Stream;

/// The commands that are neither a runbook's nor a question about a cluster, in the order of help.
final class BuiltInCommands {
    static final List<CommandDefinition> ALL = List.of(
            CommandDefinition.of(
                    "preview COMMAND:COMMAND",
                    "show a plan's commands, without a vote",
                    new CommandDefinition.Preview()),
            CommandDefinition.of(
                    "approve PLAN:PLAN",
                    "approve a plan that somebody else asked for",
                    new CommandDefinition.Approve()),
            CommandDefinition.of("deny PLAN:PLAN because REASON:REASON", "reject a plan", new CommandDefinition.Deny()),
            CommandDefinition.of(
                    "withdraw PLAN:PLAN", "cancel your own plan before it runs", new CommandDefinition.Withdraw()),
            CommandDefinition.of(
                    "explain PLAN:PLAN? [step N:STEP]",
                    Topic.PLAN.summary(),
                    new CommandDefinition.Explain(Topic.PLAN)),
            CommandDefinition.of(
                    "recheck PLAN:PLAN", "whether a plan still matches the cluster", new CommandDefinition.Recheck()),
            runControl("stop PLAN:PLAN?", "stop the run before its next step", RunAction.STOP),
            runControl("resume PLAN:PLAN?", "continue a stopped run", RunAction.RESUME),
            runControl("retry PLAN:PLAN?", "try the failed step again", RunAction.RETRY),
            runControl("abort PLAN:PLAN?", "end a halted run, and undo what can be undone", RunAction.ABORT),
            CommandDefinition.of("ack", "acknowledge an incident", new CommandDefinition.Ack()),
            CommandDefinition.of(
                    "quiet member X:MEMBER TIME:TIME", "mute my calls about one member", new CommandDefinition.Quiet()),
            CommandDefinition.of(
                    "quiet TIME:TIME",
                    "mute my calls for a time, such as 2h; `off` unmutes",
                    new CommandDefinition.Quiet()),
            botQuestion("status RUN:RUN?", "open plans and runs, or one of them", QuestionKind.STATUS),
            botQuestion("brief RUN:RUN?", "what was done, and what comes next", QuestionKind.BRIEF),
            botQuestion("history", "recent incidents and plans", QuestionKind.HISTORY),
            botQuestion("postmortem INCIDENT:RUN?", "an incident's report", QuestionKind.POSTMORTEM),
            botQuestion("check upgrade VERSION:VERSION", "whether an upgrade of etcd will work", QuestionKind.UPGRADE),
            botQuestion("clusters", "the clusters of this room", QuestionKind.CLUSTERS),
            botQuestion("page", "a private link to the web page", QuestionKind.PAGE),
            botQuestion("approvers", "who can approve plans", QuestionKind.APPROVERS),
            botQuestion("whoami", "your name and groups", QuestionKind.WHOAMI),
            botQuestion("help COMMAND:COMMAND?", "what matters now, `all`, or one command", QuestionKind.HELP));

    /// Commands with a fixed argument, which have a summary and examples of their own.
    static final List<CommandDefinition> VARIANTS = Stream.concat(
                    Stream.of(Topic.values())
                            .filter(topic -> topic != Topic.PLAN && topic != Topic.STATE)
                            .map(topic -> CommandDefinition.of(
                                    topic.command(), topic.summary(), new CommandDefinition.Explain(topic))),
                    Stream.of(CommandDefinition.of("quiet off", "unmute my calls", new CommandDefinition.Quiet())))
            .toList();

    private BuiltInCommands() {}

    private static CommandDefinition runControl(String phrase, String summary, RunAction action) {
        return CommandDefinition.of(phrase, summary, new CommandDefinition.RunControl(action));
    }

    private static CommandDefinition botQuestion(String phrase, String summary, QuestionKind kind) {
        return CommandDefinition.of(phrase, summary, new CommandDefinition.BotQuestion(kind));
    }

    /// Whether the word, in lower case, is a vote or an order.
    static boolean isDecision(String word) {
        return ALL.stream()
                .anyMatch(command ->
                        command.isDecision() && command.leadingWords().equals(word));
    }
}
