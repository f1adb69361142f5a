package dev.quorate.core.layout;

import dev.quorate.core.notice.Card;

/// The texts that mention the approvers: one when the card opens, and one reminder.
public final class MentionText {
    private static final String DECIDE = ". Read its card, then approve or deny.";

    private MentionText() {}

    public static Line approvers(Card card) {
        return Line.bold(Headline.brief(card))
                .and(" Plan " + card.plan().digest().brief() + " needs " + needed(card) + ", until ")
                .andTime(card.request().expires())
                .and(DECIDE);
    }

    public static Line reminder(Card card) {
        return Line.bold(Headline.brief(card))
                .and(" Half of the time is gone: plan " + card.plan().digest().brief() + " still needs " + needed(card)
                        + ". It expires at ")
                .andTime(card.request().expires())
                .and(DECIDE);
    }

    private static String needed(Card card) {
        var facts = new CardFacts(card);
        return facts.missing() + " from " + facts.groups() + " (not "
                + card.request().asker() + ")";
    }
}
