package dev.quorate.chat.slack.inbound;

import com.slack.api.app_backend.interactive_components.payload.BlockActionPayload;
import com.slack.api.app_backend.views.payload.ViewSubmissionPayload;
import com.slack.api.model.view.View;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.channel.MessageIndex.CardLocation;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IncomingMessage.Addressing;
import dev.quorate.core.port.MessageHandler;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Turns button clicks and submitted forms into the equivalent typed commands. A click counts only on the message that
/// really shows the plan's card, so a forged or copied value has no effect.
record Clicks(
        BotIdentity self,
        MessageIndex messageIndex,
        MessageHandler handler,
        ModalForms modals,
        FormOpener formOpener,
        ClickReplies replies,
        Clock clock,
        Deduplicator deduplicator) {
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    /// One click, with all that Slack reports about it. `form` identifies the message that had the button.
    private record Click(ButtonId button, Form form, SlackLocation location, String trigger, String delivery) {
        String action() {
            return form.action();
        }

        String digest() {
            return form.digest();
        }
    }

    void clicked(BlockActionPayload payload) {
        read(payload).ifPresent(click -> {
            if (isCurrentCard(click.form())) {
                act(click);
            } else {
                notThere(click.location(), click.delivery());
            }
        });
    }

    private void notThere(SlackLocation location, String delivery) {
        if (deduplicator.isFirst(delivery)) {
            replies.whisper(location, ButtonId.NOT_ON_CARD);
        }
    }

    private void act(Click click) {
        switch (click.button()) {
            case PLAN -> show(click);
            case DENY -> open(click, modals.denial(click.digest()));
            case APPROVE, APPROVE_IN_WORDS, APPROVE_AFTER_READING ->
                modals.approval(click.digest()).ifPresentOrElse(view -> open(click, view), () -> say(click));
            case RECHECK, STOP, RESUME, RETRY, ABORT -> say(click);
        }
    }

    private void say(Click click) {
        handle(click.location(), click.action() + " " + click.digest(), click.delivery());
    }

    private void show(Click click) {
        if (deduplicator.isFirst(click.delivery())) {
            replies.show(click.digest(), click.location());
        }
    }

    /// Opens the form in another thread, because the acknowledgment must not wait for Slack's answer.
    private void open(Click click, View view) {
        if (!deduplicator.isFirst(click.delivery())) {
            return;
        }
        var form = click.form().written(view);
        Thread.ofVirtual().name("slack-form").start(() -> {
            if (!formOpener.open(click.trigger(), form)) {
                replies.whisper(click.location(), noForm(click));
            }
        });
    }

    private static String noForm(Click click) {
        var typed = click.action() + " " + click.digest().substring(0, 8) + " because ...";
        return "I did nothing. The form could not be opened. Click once more, or type `" + typed + "` to me.";
    }

    /// Handles a submitted form. Returns false if input is missing, which keeps the form open.
    boolean submitted(ViewSubmissionPayload payload) {
        var view = payload.getView();
        var user = payload.getUser();
        if (view == null
                || user == null
                || payload.getTeam() == null
                || !self.mayBeOurs(payload.getTeam().getId())) {
            return true;
        }
        var form = Form.of(view);
        if (form.isEmpty() || !isOursIfSaid(user.getTeamId())) {
            return true;
        }
        var words = form.get().words(view);
        if (form.get().action().equals("deny") && !words.contains(" because ")) {
            return false;
        }
        var delivery = "view/" + text(view.getId());
        SlackLocation.inThread(form.get().channel(), form.get().root(), text(user.getId()))
                .ifPresent(location -> {
                    if (isCurrentCard(form.get())) {
                        handle(location, words, delivery);
                    } else {
                        notThere(location, delivery);
                    }
                });
        return true;
    }

    private void handle(SlackLocation location, String words, String delivery) {
        handler.handle(location.toIncoming(words, Addressing.ADDRESSED, delivery));
    }

    private boolean isCurrentCard(Form form) {
        return DIGEST.matcher(form.digest()).matches()
                && messageIndex
                        .awaitCard(form.digest(), clock)
                        .filter(new CardLocation(form.channel(), form.card())::equals)
                        .isPresent();
    }

    /// Parses a click. Empty if it comes from another workspace or is not on one of our buttons.
    private Optional<Click> read(BlockActionPayload payload) {
        var container = payload.getContainer();
        var user = payload.getUser();
        var actions = payload.getActions();
        if (container == null || user == null || actions == null || actions.size() != 1) {
            return Optional.empty();
        }
        if (payload.getTeam() == null
                || !self.mayBeOurs(payload.getTeam().getId())
                || !isOursIfSaid(user.getTeamId())) {
            return Optional.empty();
        }
        var action = actions.getFirst();
        var card = text(container.getMessageTs());
        var root = text(container.getThreadTs()).isEmpty() ? card : text(container.getThreadTs());
        var delivery = "click/" + text(payload.getTriggerId()) + "/" + text(action.getActionTs());
        return ButtonId.of(text(action.getActionId())).flatMap(button -> {
            var form =
                    new Form(button.commandWord(), text(action.getValue()), text(container.getChannelId()), card, root);
            return SlackLocation.inThread(form.channel(), root, text(user.getId()))
                    .map(location -> new Click(button, form, location, text(payload.getTriggerId()), delivery));
        });
    }

    /// Slack names the team of the user in most payloads, not in all.
    private boolean isOursIfSaid(@Nullable String team) {
        return team == null || self.mayBeOurs(team);
    }

    private static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
