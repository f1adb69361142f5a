package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.chat.discord.api.MessageRef;
import dev.quorate.chat.discord.cards.ButtonTag;
import dev.quorate.chat.discord.cards.DiscordModals;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.channel.MessageIndex.CardLocation;
import dev.quorate.core.delivery.chat.ChatInputNormalizer;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import java.util.Optional;
import java.util.Set;
import net.dv8tion.jda.api.interactions.Interaction;
import net.dv8tion.jda.api.interactions.callbacks.IMessageEditCallback;
import net.dv8tion.jda.api.interactions.callbacks.IReplyCallback;
import net.dv8tion.jda.api.interactions.components.buttons.ButtonInteraction;
import net.dv8tion.jda.api.interactions.modals.ModalInteraction;
import net.dv8tion.jda.api.modals.Modal;

/// Turns button clicks and submitted forms into the equivalent typed commands. They count only on the message that
/// really shows the plan's card, so a forged or copied custom id has no effect.
record DiscordClickHandler(
        MessageIndex messageIndex,
        ButtonForms forms,
        Set<String> guilds,
        MessageHandler handler,
        InteractionAcknowledger answers,
        Clock clock) {
    static final String WRONG_DIGEST_REPLY =
            "I did nothing. These are not the last four digits of the plan's digest. They are"
                    + " at the end of the whole plan, in this thread; read it and approve again.";

    static final String UNCONFIRMED_REPLY = "I did nothing. To abort the run, click Abort run again and type abort.";

    /// A valid click: a person pressed the tag on its own card, in one of our rooms.
    private record ValidClick(ButtonTag tag, DiscordLocation location) {}

    void onClick(ButtonInteraction click) {
        var command = ButtonId.parseCommand(click.getComponentId());
        var user = click.getUser();
        if (command.isPresent() && !user.isBot() && !user.isSystem()) {
            InputOrigin.of(click, guilds)
                    .locate(click.getMessageId(), user.getId())
                    .ifPresentOrElse(
                            location -> sendCommand(click, location, command.get(), "click/" + click.getId()),
                            () -> answers.refuse(click, ButtonId.NOT_ON_CARD_TEXT));
        } else {
            onCardClick(click);
        }
    }

    private void onCardClick(ButtonInteraction click) {
        var press = validateClick(click, click.getComponentId(), click.getMessageId());
        if (press.isEmpty()) {
            answers.refuse(click, ButtonId.NOT_ON_CARD_TEXT);
            return;
        }
        var tag = press.get().tag();
        var location = press.get().location();
        switch (tag.button()) {
            case PLAN -> showPlan(click, tag, location);
            case APPROVE, APPROVE_IN_WORDS, APPROVE_AFTER_READING -> openForm(click, forms.approvalForm(tag.digest()));
            case DENY -> openForm(click, forms.denialForm(tag.digest()));
            case ABORT -> openForm(click, forms.abortForm(tag.digest()));
            case EXPLAIN, RECHECK, STOP, RESUME, RETRY ->
                sendCommand(click, location, tag.button().id() + " " + tag.digest(), "click/" + click.getId());
        }
    }

    private void showPlan(ButtonInteraction click, ButtonTag tag, DiscordLocation location) {
        answers.markPending(location);
        forms.showPlan(tag.digest(), location);
        answers.acknowledge(click, location);
    }

    private void openForm(ButtonInteraction click, Optional<Modal> form) {
        form.ifPresentOrElse(
                modal -> answers.openModal(click, modal), () -> answers.refuse(click, ButtonId.NOT_ON_CARD_TEXT));
    }

    void onSubmit(ModalInteraction form) {
        var message = Optional.ofNullable(form.getMessage()).map(card -> card.getId());
        var press = message.flatMap(card -> validateClick(form, form.getModalId(), card));
        if (press.isEmpty()) {
            answers.refuse(form, ButtonId.NOT_ON_CARD_TEXT);
            return;
        }
        var tag = press.get().tag();
        Optional<String> refusal = switch (tag.button()) {
            case APPROVE, APPROVE_IN_WORDS, DENY -> Optional.empty();
            case APPROVE_AFTER_READING ->
                DiscordModals.matchesDigestEnd(tag.digest(), inputValue(form, DiscordModals.DIGEST_INPUT))
                        ? Optional.empty()
                        : Optional.of(WRONG_DIGEST_REPLY);
            case ABORT ->
                DiscordModals.confirmsAbort(inputValue(form, DiscordModals.ABORT_INPUT))
                        ? Optional.empty()
                        : Optional.of(UNCONFIRMED_REPLY);
            case PLAN, EXPLAIN, RECHECK, STOP, RESUME, RETRY -> Optional.of(ButtonId.NOT_ON_CARD_TEXT);
        };
        refusal.ifPresentOrElse(why -> answers.refuse(form, why), () -> sendDecision(form, press.get()));
    }

    private void sendDecision(ModalInteraction form, ValidClick validClick) {
        var tag = validClick.tag();
        var words = ButtonId.commandFromForm(
                tag.button().commandWord(),
                tag.digest(),
                inputValue(form, DiscordModals.CLUSTER_INPUT),
                inputValue(form, DiscordModals.REASON_INPUT));
        // A click on a card with an embed proves nothing, because Discord may show its buttons without the embed.
        var card = form.getMessage();
        var origin = card != null && card.getEmbeds().isEmpty() ? IncomingMessage.FROM_CARD : "";
        sendCommand(form, validClick.location(), words, "form/" + form.getId() + origin);
    }

    /// The handler returns in time, and tells the person if it could not keep the words.
    private <I extends Interaction & IReplyCallback & IMessageEditCallback> void sendCommand(
            I interaction, DiscordLocation location, String words, String delivery) {
        answers.markPending(location);
        handler.handle(location.toCommand(words, delivery));
        answers.acknowledge(interaction, location);
    }

    private static String inputValue(ModalInteraction form, String input) {
        return Optional.ofNullable(form.getValue(input))
                .map(value -> ChatInputNormalizer.normalize(value.getAsString()).strip())
                .orElse("");
    }

    /// Returns the valid click. Empty if it is not from a person in one of our guilds, or not on our card.
    private Optional<ValidClick> validateClick(Interaction interaction, String customId, String message) {
        var user = interaction.getUser();
        return InputOrigin.of(interaction, guilds) instanceof InputOrigin.Room room && !user.isBot() && !user.isSystem()
                ? ButtonTag.parse(customId)
                        .filter(tag -> isCurrentCard(tag.digest(), room, message))
                        .map(tag -> new ValidClick(tag, room.threadLocation(message, user.getId())))
                : Optional.empty();
    }

    private boolean isCurrentCard(String digest, InputOrigin.Room room, String message) {
        var card = messageIndex.awaitCard(digest, clock);
        return card.isPresent() && isSameMessage(card.get(), room, message);
    }

    private static boolean isSameMessage(CardLocation card, InputOrigin.Room room, String message) {
        var at = MessageRef.parse(card.id());
        return card.channel().equals(room.channel())
                && at.containingChannel(card.channel()).equals(room.within())
                && at.id().equals(message);
    }
}
