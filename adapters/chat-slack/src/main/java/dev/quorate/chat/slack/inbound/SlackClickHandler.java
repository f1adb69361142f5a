package dev.quorate.chat.slack.inbound;

import com.slack.api.app_backend.interactive_components.payload.BlockActionPayload;
import com.slack.api.app_backend.views.payload.ViewSubmissionPayload;
import com.slack.api.model.view.View;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.channel.MessageIndex.CardLocation;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.chat.MessageHandler;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Turns button clicks and submitted forms into the equivalent typed commands. A click counts only on the message that
/// really shows the plan's card, so a forged or copied value has no effect.
record SlackClickHandler(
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
    private record Click(ButtonId button, FormContext form, SlackLocation location, String trigger, String delivery) {
        String action() {
            return form.action();
        }

        String digest() {
            return form.digest();
        }
    }

    void onClick(BlockActionPayload payload) {
        parseClick(payload)
                .filter(click -> checkCard(click.form(), click.location(), click.delivery()))
                .ifPresent(this::dispatch);
    }

    /// Returns whether the input came from the plan's current card. If not, it tells the person, once.
    private boolean checkCard(FormContext form, SlackLocation location, String delivery) {
        var isCurrent = isCurrentCard(form);
        if (!isCurrent && deduplicator.recordIfNew(delivery)) {
            replies.replyPrivately(location, ButtonId.NOT_ON_CARD_TEXT);
        }
        return isCurrent;
    }

    private void dispatch(Click click) {
        switch (click.button()) {
            case PLAN -> showPlan(click);
            case DENY -> openForm(click, modals.denialForm(click.digest()));
            case APPROVE, APPROVE_IN_WORDS, APPROVE_AFTER_READING ->
                modals.approvalForm(click.digest())
                        .ifPresentOrElse(view -> openForm(click, view), () -> sendCommand(click));
            case EXPLAIN, RECHECK, STOP, RESUME, RETRY, ABORT -> sendCommand(click);
        }
    }

    private void sendCommand(Click click) {
        handle(click.location(), click.action() + " " + click.digest(), click.delivery());
    }

    private void showPlan(Click click) {
        if (deduplicator.recordIfNew(click.delivery())) {
            replies.showPlan(click.digest(), click.location());
        }
    }

    /// Opens the form in another thread, because the acknowledgment must not wait for Slack's answer.
    private void openForm(Click click, View view) {
        if (!deduplicator.recordIfNew(click.delivery())) {
            return;
        }
        var form = click.form().writeTo(view);
        Thread.ofVirtual().name("slack-form").start(() -> {
            if (!formOpener.open(click.trigger(), form)) {
                replies.replyPrivately(click.location(), formFailureText(click));
            }
        });
    }

    private static String formFailureText(Click click) {
        var typed = click.action() + " " + click.digest().substring(0, 8) + " because ...";
        return "I did nothing. The form could not be opened. Click once more, or mention me and type `" + typed + "`.";
    }

    /// Handles a submitted form. Returns false if input is missing, which keeps the form open.
    boolean onSubmit(ViewSubmissionPayload payload) {
        var view = payload.getView();
        var user = payload.getUser();
        if (view == null
                || user == null
                || payload.getTeam() == null
                || !self.mayBeOurTeam(payload.getTeam().getId())) {
            return true;
        }
        var form = FormContext.of(view);
        if (form.isEmpty() || !isOurTeamOrAbsent(user.getTeamId())) {
            return true;
        }
        var words = form.get().toCommand(view);
        if (form.get().action().equals("deny") && !words.contains(" because ")) {
            return false;
        }
        var delivery = "view/" + orEmpty(view.getId());
        SlackLocation.inThread(form.get().channel(), form.get().root(), orEmpty(user.getId()))
                .filter(location -> checkCard(form.get(), location, delivery))
                .ifPresent(location -> handle(location, words, delivery));
        return true;
    }

    private void handle(SlackLocation location, String words, String delivery) {
        handler.handle(location.toIncoming(words, Addressing.ADDRESSED, delivery + IncomingMessage.FROM_CARD));
    }

    private boolean isCurrentCard(FormContext form) {
        var clicked = Optional.of(new CardLocation(form.channel(), form.card()));
        return DIGEST.matcher(form.digest()).matches()
                && messageIndex.awaitCard(form.digest(), clock).equals(clicked);
    }

    /// Parses a click. Empty if it comes from another workspace or is not on one of our buttons.
    private Optional<Click> parseClick(BlockActionPayload payload) {
        var container = payload.getContainer();
        var user = payload.getUser();
        var actions = payload.getActions();
        if (container == null || user == null || actions == null || actions.size() != 1) {
            return Optional.empty();
        }
        if (payload.getTeam() == null
                || !self.mayBeOurTeam(payload.getTeam().getId())
                || !isOurTeamOrAbsent(user.getTeamId())) {
            return Optional.empty();
        }
        var action = actions.getFirst();
        var card = orEmpty(container.getMessageTs());
        var root = orEmpty(container.getThreadTs()).isEmpty() ? card : orEmpty(container.getThreadTs());
        var delivery = "click/" + orEmpty(payload.getTriggerId()) + "/" + orEmpty(action.getActionTs());
        return ButtonId.of(orEmpty(action.getActionId())).flatMap(button -> {
            var form = new FormContext(
                    button.commandWord(), orEmpty(action.getValue()), orEmpty(container.getChannelId()), card, root);
            return SlackLocation.inThread(form.channel(), root, orEmpty(user.getId()))
                    .map(location -> new Click(button, form, location, orEmpty(payload.getTriggerId()), delivery));
        });
    }

    /// Slack names the team of the user in most payloads, not in all.
    private boolean isOurTeamOrAbsent(@Nullable String team) {
        return team == null || self.mayBeOurTeam(team);
    }

    private static String orEmpty(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
