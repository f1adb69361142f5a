package dev.quorate.core.layout;

import dev.quorate.core.notice.Card;

/// The texts that mention the approvers: one when the card opens, and one reminder.
public final class MentionText {
    private static final String VOTE_PROMPT = ". Read its card, then approve or deny.";

    private MentionText() {}

    public static Line approvalRequestLine(Card card) {
        return Line.bold(CardHeadline.notificationText(card))
                .and(" Plan " + card.plan().digest().brief() + " " + describeNeededVotes(card) + ", until ")
                .andTime(card.request().expires())
                .and(VOTE_PROMPT);
    }

    public static Line reminderLine(Card card) {
        return Line.bold(CardHeadline.notificationText(card))
                .and(" Reminder: plan " + card.plan().digest().brief() + " still " + describeNeededVotes(card)
                        + ". It expires at ")
                .andTime(card.request().expires())
                .and(VOTE_PROMPT);
    }

    private static String describeNeededVotes(Card card) {
        return card.request().describeNeededVotes(card.votes());
    }
}
