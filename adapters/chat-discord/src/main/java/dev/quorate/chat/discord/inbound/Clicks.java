package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.chat.discord.api.MessageRef;
import dev.quorate.chat.discord.cards.ButtonTag;
import dev.quorate.chat.discord.cards.DiscordModals;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.channel.MessageIndex.CardLocation;
import dev.quorate.core.delivery.chat.TypedText;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.MessageHandler;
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
record Clicks(
        MessageIndex messageIndex,
        Forms forms,
        Set<String> guilds,
        MessageHandler handler,
        Acknowledger answers,
        Clock clock) {
    static final String NOT_READ = "I did nothing. These are not the last four digits of the plan's digest. They are"
            + " at the end of the file with the whole plan, in this thread; read it and approve again.";

    static final String NOT_SURE = "I did nothing. To abort the run, click Abort run again and type abort.";

    /// A valid click: a person pressed the tag on its own card, in one of our rooms.
    private record Press(ButtonTag tag, DiscordLocation location) {}

    void clicked(ButtonInteraction click) {
        var command = ButtonId.parseCommand(click.getComponentId());
        var user = click.getUser();
        if (command.isPresent() && !user.isBot() && !user.isSystem()) {
            Origin.of(click, guilds)
                    .locate(click.getMessageId(), user.getId())
                    .ifPresentOrElse(
                            location -> said(click, location, command.get(), "click/" + click.getId()),
                            () -> answers.refused(click, ButtonId.NOT_ON_CARD));
        } else {
            onCard(click);
        }
    }

    private void onCard(ButtonInteraction click) {
        var press = press(click, click.getComponentId(), click.getMessageId());
        if (press.isEmpty()) {
            answers.refused(click, ButtonId.NOT_ON_CARD);
            return;
        }
        var tag = press.get().tag();
        var location = press.get().location();
        switch (tag.button()) {
            case PLAN -> shown(click, tag, location);
            case APPROVE, APPROVE_IN_WORDS, APPROVE_AFTER_READING -> opened(click, forms.approval(tag.digest()));
            case DENY -> opened(click, forms.denial(tag.digest()));
            case ABORT -> opened(click, forms.abort(tag.digest()));
            case RECHECK, STOP, RESUME, RETRY ->
                said(click, location, tag.button().id() + " " + tag.digest(), "click/" + click.getId());
        }
    }

    private void shown(ButtonInteraction click, ButtonTag tag, DiscordLocation location) {
        answers.expect(location);
        forms.show(tag.digest(), location);
        answers.taken(click, location);
    }

    private void opened(ButtonInteraction click, Optional<Modal> form) {
        form.ifPresentOrElse(modal -> answers.open(click, modal), () -> answers.refused(click, ButtonId.NOT_ON_CARD));
    }

    void submitted(ModalInteraction form) {
        var message = Optional.ofNullable(form.getMessage()).map(card -> card.getId());
        var press = message.flatMap(card -> press(form, form.getModalId(), card));
        if (press.isEmpty()) {
            answers.refused(form, ButtonId.NOT_ON_CARD);
            return;
        }
        var tag = press.get().tag();
        switch (tag.button()) {
            case APPROVE, APPROVE_IN_WORDS, DENY -> decided(form, press.get());
            case APPROVE_AFTER_READING -> {
                if (DiscordModals.matchesDigestEnd(tag.digest(), filled(form, DiscordModals.READING))) {
                    decided(form, press.get());
                } else {
                    answers.refused(form, NOT_READ);
                }
            }

            case ABORT -> {
                if (DiscordModals.confirmsAbort(filled(form, DiscordModals.SURE))) {
                    decided(form, press.get());
                } else {
                    answers.refused(form, NOT_SURE);
                }
            }
            case PLAN, RECHECK, STOP, RESUME, RETRY -> answers.refused(form, ButtonId.NOT_ON_CARD);
        }
    }

    private void decided(ModalInteraction form, Press press) {
        var tag = press.tag();
        var words = ButtonId.formCommand(
                tag.button().commandWord(),
                tag.digest(),
                filled(form, DiscordModals.CLUSTER),
                filled(form, DiscordModals.REASON));
        said(form, press.location(), words, "form/" + form.getId());
    }

    /// The handler returns in time, and tells the person if it could not keep the words.
    private <I extends Interaction & IReplyCallback & IMessageEditCallback> void said(
            I interaction, DiscordLocation location, String words, String delivery) {
        answers.expect(location);
        handler.handle(location.toCommand(words, delivery));
        answers.taken(interaction, location);
    }

    private static String filled(ModalInteraction form, String input) {
        return Optional.ofNullable(form.getValue(input))
                .map(value -> TypedText.normalize(value.getAsString()).strip())
                .orElse("");
    }

    /// Returns the valid click. Empty if it is not from a person in one of our guilds, or not on our card.
    private Optional<Press> press(Interaction interaction, String customId, String message) {
        var user = interaction.getUser();
        return Origin.of(interaction, guilds) instanceof Origin.Room room && !user.isBot() && !user.isSystem()
                ? ButtonTag.parse(customId)
                        .filter(tag -> isCurrentCard(tag.digest(), room, message))
                        .map(tag -> new Press(tag, room.below(message, user.getId())))
                : Optional.empty();
    }

    private boolean isCurrentCard(String digest, Origin.Room room, String message) {
        return messageIndex
                .awaitCard(digest, clock)
                .filter(card -> isThere(card, room, message))
                .isPresent();
    }

    private static boolean isThere(CardLocation card, Origin.Room room, String message) {
        var at = MessageRef.parse(card.id());
        return card.channel().equals(room.channel())
                && at.containingChannel(card.channel()).equals(room.within())
                && at.id().equals(message);
    }
}
