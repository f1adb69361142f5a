package dev.quorate.core.command;

import dev.quorate.core.command.ParsedCommand.Kind;
import dev.quorate.core.command.ParsedCommand.Order;
import java.util.List;

/// The commands that are neither a runbook's nor a question about a cluster, in the order of help.
final class BuiltIn {
    static final List<Command> ALL = List.of(
            Command.of(
                    "preview COMMAND:COMMAND",
                    "show a plan with all its commands, without a vote",
                    new Command.Previews()),
            Command.of("approve PLAN:PLAN", "say yes to a plan that somebody else asked for", new Command.Approves()),
            Command.of("deny PLAN:PLAN because REASON:REASON", "say no to a plan", new Command.Denies()),
            Command.of("withdraw PLAN:PLAN", "cancel your own plan before it runs", new Command.Withdraws()),
            Command.of("recheck PLAN:PLAN", "check whether a plan still matches the cluster", new Command.Rechecks()),
            Command.of("stop PLAN:PLAN?", "stop the run before its next step", new Command.Orders(Order.STOP)),
            Command.of("resume PLAN:PLAN?", "continue a stopped run", new Command.Orders(Order.RESUME)),
            Command.of("retry PLAN:PLAN?", "try the failed step again", new Command.Orders(Order.RETRY)),
            Command.of(
                    "abort PLAN:PLAN?",
                    "end a halted run, and undo the steps that can be undone",
                    new Command.Orders(Order.ABORT)),
            Command.of("ack", "take the incident", new Command.Acks()),
            Command.of("quiet TIME:TIME", "call nobody for a time, as in 2h, or `off`", new Command.Quiets()),
            Command.of("status RUN:RUN?", "open plans and runs, or one of them", new Command.Questions(Kind.STATUS)),
            Command.of("brief RUN:RUN?", "what was done, and what comes next", new Command.Questions(Kind.BRIEF)),
            Command.of("history", "the last incidents and plans", new Command.Questions(Kind.HISTORY)),
            Command.of(
                    "check upgrade VERSION:VERSION",
                    "whether an upgrade of etcd will work",
                    new Command.Questions(Kind.UPGRADE)),
            Command.of("clusters", "the clusters of this room", new Command.Questions(Kind.CLUSTERS)),
            Command.of("page", "a link to the web page, which only you see", new Command.Questions(Kind.PAGE)),
            Command.of("approvers", "who can approve plans", new Command.Questions(Kind.APPROVERS)),
            Command.of("whoami", "your name and groups", new Command.Questions(Kind.WHOAMI)),
            Command.of("help COMMAND:COMMAND?", "this list, or one command", new Command.Questions(Kind.HELP)));

    private BuiltIn() {}

    /// Whether the word, in lower case, is a vote or an order.
    static boolean decides(String word) {
        return ALL.stream()
                .anyMatch(command -> command.decides() && command.head().equals(word));
    }
}
