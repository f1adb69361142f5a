package dev.quorate.core.layout;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.RunState;

/// The footer of a card: the run's id, the plan's digest, and the command to type instead of a click.
public final class CardFooter {
    private CardFooter() {}

    /// Offers the approval command only if the whole plan was shown.
    ///
    /// - `showsEveryStep`: whether the card shows every step
    public static String of(Card card, boolean showsEveryStep) {
        var plan = card.plan();
        return "Run " + card.run() + ". Cluster seen at " + Utc.clock(plan.observedAt()) + ". Digest "
                + plan.digest().hex() + "."
                + (card.state() == RunState.WAITING && showsEveryStep ? describeTypedCommand(card) : "");
    }

    private static String describeTypedCommand(Card card) {
        var command = ApprovalDecision.approveCommand(card.request(), card.votes());
        return " To type instead: " + command + (command.endsWith(".") ? "" : ".");
    }
}
