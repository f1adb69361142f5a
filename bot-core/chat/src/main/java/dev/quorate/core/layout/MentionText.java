package dev.quorate.core.layout;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.notice.Card;

/// The texts that mention the approvers: one when the card opens, and one reminder.
public final class MentionText {
    /// Follows a command in a place where the bot does not hear it without a mention.
    public static final String MENTION_HINT = "Each command here needs a mention of me.";

    private MentionText() {}

    public static Line approvalRequestLine(Card card) {
        return Line.bold(CardHeadline.notificationText(card))
                .and(" Plan " + card.digest().brief() + " " + describeNeededVotes(card) + ", until ")
                .andTime(card.request().expires())
                .and(votePrompt(card));
    }

    public static Line reminderLine(Card card) {
        return Line.bold(CardHeadline.notificationText(card))
                .and(" Reminder: plan " + card.digest().brief() + " still " + describeNeededVotes(card)
                        + ". It expires at ")
                .andTime(card.request().expires())
                .and(votePrompt(card));
    }

    private static String describeNeededVotes(Card card) {
        return card.request().describeNeededVotes(card.votes());
    }

    /// Follows a plan that was posted as plain messages.
    public static Line plainPlanLine(Card card) {
        var plan = card.digest().brief();
        return Line.of("That was all of plan " + plan + ". It " + describeNeededVotes(card) + ", until ")
                .andTime(card.request().expires())
                .and(". Read it, then mention me and type ")
                .andCode("deny " + plan + " because ...")
                .and(
                        CardButtons.needsTerminal(card)
                                ? votePrompt(card)
                                : Line.of(" or ").andCode(approveCommand(card)));
    }

    private static Line votePrompt(Card card) {
        if (CardButtons.needsTerminal(card)) {
            return Line.of(". ").and(CardButtons.describeTerminalApproval(card));
        }
        return Line.of(". Read the plan, then approve or deny. To approve by typing, mention me and type ")
                .andCode(approveCommand(card));
    }

    private static String approveCommand(Card card) {
        return ApprovalDecision.approveCommand(card.request(), card.votes());
    }
}
