package dev.quorate.chat.slack.inbound;

import com.slack.api.model.view.View;
import com.slack.api.model.view.ViewState;
import dev.quorate.chat.slack.cards.SlackModals;
import dev.quorate.core.delivery.chat.ChatInputNormalizer;
import dev.quorate.core.layout.ButtonId;
import java.util.Optional;

/// A form's purpose and the location of its button. Both are stored in the form and read back on submission.
///
/// - `card`: the ts of the card's message; `root`: the ts of its thread
record FormContext(String action, String digest, String channel, String card, String root) {
    View writeTo(View view) {
        view.setCallbackId(action);
        view.setPrivateMetadata(String.join(" ", digest, channel, card, root));
        return view;
    }

    /// Empty for a form that is not ours.
    static Optional<FormContext> of(View view) {
        var action = Optional.ofNullable(view.getCallbackId()).orElse("");
        var parts = Optional.ofNullable(view.getPrivateMetadata()).orElse("").split(" ", -1);
        return (action.equals("deny") || action.equals("approve")) && parts.length == 4
                ? Optional.of(new FormContext(action, parts[0], parts[1], parts[2], parts[3]))
                : Optional.empty();
    }

    /// Returns the form's input as a command of the grammar.
    String toCommand(View view) {
        return ButtonId.commandFromForm(
                action,
                digest,
                inputValue(view, SlackModals.CLUSTER_INPUT),
                inputValue(view, SlackModals.REASON_INPUT));
    }

    private static String inputValue(View view, String block) {
        return Optional.ofNullable(view.getState())
                .map(ViewState::getValues)
                .map(values -> values.get(block))
                .flatMap(inputs -> inputs.values().stream().findFirst())
                .map(ViewState.Value::getValue)
                .map(value -> ChatInputNormalizer.normalize(value).strip())
                .orElse("");
    }
}
