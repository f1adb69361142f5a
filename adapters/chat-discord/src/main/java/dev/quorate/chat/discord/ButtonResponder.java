package dev.quorate.chat.discord;

import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.chat.discord.cards.DiscordModals;
import dev.quorate.chat.discord.inbound.ButtonForms;
import dev.quorate.core.delivery.PostedCards;
import java.util.Optional;
import net.dv8tion.jda.api.modals.Modal;

/// Supplies what a button opens: a form, or the whole plan. Has nothing for a plan that we never posted.
record ButtonResponder(PostedCards cards) implements ButtonForms {
    @Override
    public Optional<Modal> approvalForm(String digest) {
        return cards.findCard(digest).map(DiscordModals::approvalForm);
    }

    @Override
    public Optional<Modal> denialForm(String digest) {
        return cards.findCard(digest).map(DiscordModals::denialForm);
    }

    @Override
    public Optional<Modal> abortForm(String digest) {
        return cards.findCard(digest).map(DiscordModals::abortForm);
    }

    @Override
    public void showPlan(String digest, DiscordLocation location) {
        cards.showPlan(digest, location.toPlace());
    }
}
