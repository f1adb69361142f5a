package dev.quorate.core.layout;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.notice.Card;
import dev.quorate.core.text.Utc;

/// The footer of a card: the ids of the plan and the run, and the command to type instead of a click.
public final class CardFooter {
    private static final String IN_TERMINAL = TerminalApproval.HOW.replace("`", "");

    private CardFooter() {}

    /// Offers the approval command only if the whole plan was shown.
    ///
    /// - `showsEveryStep`: whether the card shows every step
    public static String of(Card card, boolean showsEveryStep) {
        var plan = card.plan();
        return "Plan " + card.digest().brief() + ", made at " + Utc.clock(plan.observedAt()) + ". Run " + card.run()
                + "." + describeNextCommand(card, showsEveryStep);
    }

    private static String describeNextCommand(Card card, boolean showsEveryStep) {
        return switch (card.state()) {
            case WAITING -> showsEveryStep ? describeTypedCommand(card) : "";
            case STOPPED -> describeContinuation(card, "resume");
            case NEEDS_PERSON -> describeContinuation(card, "retry");
            case RUNNING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> "";
        };
    }

    /// Stands for the button that such a card lacks.
    private static String describeContinuation(Card card, String word) {
        return card.request().rule().terminalApproval()
                ? " " + IN_TERMINAL + ": " + word + " " + card.digest().brief() + "."
                : "";
    }

    private static String describeTypedCommand(Card card) {
        var command = ApprovalDecision.approveCommand(card.request(), card.votes());
        var how = CardButtons.needsTerminal(card) ? IN_TERMINAL : "Instead of clicking, mention me and type";
        return " " + how + ": " + command + (command.endsWith(".") ? "" : ".");
    }
}
