package dev.quorate.chat.slack;

import com.slack.api.model.view.View;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.cards.SlackCard;
import dev.quorate.chat.slack.cards.SlackModals;
import dev.quorate.chat.slack.inbound.ClickReplies;
import dev.quorate.chat.slack.inbound.ModalForms;
import dev.quorate.core.delivery.PostedCards;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.notice.Card;
import java.util.List;
import java.util.Optional;

/// Supplies what a click shows: a form, the whole plan, or a private reply. Has nothing for a plan that we never
/// posted.
record ClickResponder(PostedCards cards) implements ModalForms, ClickReplies {
    @Override
    public View denialForm(String digest) {
        return SlackModals.denialForm(
                cards.findCard(digest).orElseThrow(() -> new IllegalStateException("no card has this plan: " + digest)),
                "");
    }

    /// Returns the approval form. Empty if a click suffices: the card shows the whole plan and the rule needs no
    /// input.
    @Override
    public Optional<View> approvalForm(String digest) {
        return cards.findCard(digest)
                .filter(card -> !approvesWithoutForm(card))
                .map(card -> SlackModals.approvalForm(card, ""));
    }

    private static boolean approvesWithoutForm(Card card) {
        return SlackCard.showsWholePlan(card) && !CardButtons.needsConfirmation(card);
    }

    @Override
    public void showPlan(String digest, SlackLocation location) {
        cards.showPlan(digest, location.toPlace());
    }

    @Override
    public void replyPrivately(SlackLocation location, String text) {
        cards.replyPrivately(location.toPlace(), List.of(text));
    }
}
