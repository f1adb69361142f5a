package dev.quorate.core.layout;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.RunState;

/// The footer of a card: the ids of the plan and the run, and the command to type instead of a click.
public final class CardFooter {
    private CardFooter() {}

    /// Offers the approval command only if the whole plan was shown.
    ///
    /// - `showsEveryStep`: whether the card shows every step
    public static String of(Card card, boolean showsEveryStep) {
        var plan = card.plan();
        return "Plan " + plan.digest().brief() + ", made at " + Utc.clock(plan.observedAt()) + ". Run " + card.run()
                + "." + (card.state() == RunState.WAITING && showsEveryStep ? describeTypedCommand(card) : "");
    }

    private static String describeTypedCommand(Card card) {
        var command = ApprovalDecision.approveCommand(card.request(), card.votes());
        var how = CardButtons.needsTerminal(card)
                ? TerminalApproval.HOW.replace("`", "")
                : "Instead of clicking, mention me and type";
        return " " + how + ": " + command + (command.endsWith(".") ? "" : ".");
    }
}
