package dev.quorate.core.approval;

import java.util.List;

/// The rule that keeps a chat service from releasing a plan by itself. One approval must come from the terminal, where
/// the kernel names the sender, and so must every `resume` and `retry`.
///
/// Approvals from a chat never take the last free place. So any set of people that is large enough to start or to
/// continue a run has one who spoke in the terminal.
public final class TerminalApproval {
    /// The kind of the accounts that speak in the terminal.
    public static final String ACCOUNT_KIND = "unix";

    /// The beginning of an instruction, which goes on with what to type.
    public static final String HOW = "Run `quorate chat` on the bot's machine, read the plan there, and type";

    private TerminalApproval() {}

    public static boolean isTerminalAccount(String account) {
        return account.startsWith(ACCOUNT_KIND + ":");
    }

    /// Whether the rule wants an approval from the terminal, and these votes have none.
    public static boolean isMissing(Request request, List<? extends Vote> votes) {
        return request.rule().terminalApproval()
                && Vote.approvals(votes).stream().map(Vote::account).noneMatch(TerminalApproval::isTerminalAccount);
    }

    /// Whether the next approval counts only from the terminal.
    public static boolean isNext(Request request, List<? extends Vote> votes) {
        return isMissing(request, votes) && request.countMissingVotes(votes) <= 1;
    }
}
