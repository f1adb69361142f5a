package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.Card;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import net.dv8tion.jda.api.components.ModalTopLevelComponent;
import net.dv8tion.jda.api.components.label.Label;
import net.dv8tion.jda.api.components.textdisplay.TextDisplay;
import net.dv8tion.jda.api.components.textinput.TextInput;
import net.dv8tion.jda.api.components.textinput.TextInputStyle;
import net.dv8tion.jda.api.modals.Modal;

/// The forms that open before an irreversible decision; Discord has no other way to ask for confirmation. Only the
/// submission decides. A form's custom id is the tag of the button that opened it.
public final class DiscordModals {
    /// The custom ids of the inputs.
    public static final String REASON_INPUT = "reason";

    public static final String CLUSTER_INPUT = "cluster";
    public static final String DIGEST_INPUT = "reading";
    public static final String ABORT_INPUT = "sure";

    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_NAME_LENGTH = 253;
    private static final int DIGEST_DIGITS = 4;
    private static final String ABORT_WORD = "abort";

    private DiscordModals() {}

    /// Builds the approval form, with an input for everything that the rule requires. A reason is always allowed.
    public static Modal approvalForm(Card card) {
        var whole = DiscordCard.showsWholePlan(card);
        var button = CardButtons.of(card, whole).stream()
                .map(CardButtons.CardButton::id)
                .filter(id -> id.id().startsWith(ButtonId.APPROVE.id()))
                .findFirst()
                .orElse(ButtonId.APPROVE);
        var parts = new ArrayList<ModalTopLevelComponent>();
        parts.add(toTextDisplay(introLines(card, whole)));
        if (!whole) {
            parts.add(digestInput(card));
        }
        if (card.request().rule().typeClusterName()) {
            parts.add(clusterInput());
        }
        parts.add(
                reasonInput("Why do you approve?", "This goes into the audit record.", CardButtons.needsReason(card)));
        return buildModal(card, button, "Approve plan", parts);
    }

    /// A denial always has a reason.
    public static Modal denialForm(Card card) {
        var intro = toTextDisplay(introLines(card, true));
        var reason = reasonInput("Why do you deny it?", "Everybody in the channel sees this.", true);
        return buildModal(card, ButtonId.DENY, "Deny plan", List.of(intro, reason));
    }

    /// Builds the form to abort a run. The user must type a word, because a tap can be an accident.
    public static Modal abortForm(Card card) {
        var input = TextInput.create(ABORT_INPUT, TextInputStyle.SHORT)
                .setRequiredRange(ABORT_WORD.length(), ABORT_WORD.length())
                .setPlaceholder(ABORT_WORD)
                .build();
        var intro = toTextDisplay(List.of(Line.of(CardButtons.confirmationText(card, ButtonId.ABORT))));
        var confirmation = Label.of("Type " + ABORT_WORD + " to confirm", "An aborted run cannot be resumed.", input);
        return buildModal(card, ButtonId.ABORT, "Abort run of plan", List.of(intro, confirmation));
    }

    /// Checks that DIGEST_INPUT has the digest's last digits, which appear only at the end of the whole plan.
    public static boolean matchesDigestEnd(String digest, String typed) {
        return typed.strip().equalsIgnoreCase(digest.substring(digest.length() - DIGEST_DIGITS));
    }

    /// Checks that the text typed into ABORT_INPUT confirms the abort.
    public static boolean confirmsAbort(String typed) {
        return typed.strip().equalsIgnoreCase(ABORT_WORD);
    }

    private static List<Line> introLines(Card card, boolean whole) {
        var lines = new ArrayList<Line>();
        lines.add(Line.bold(CardButtons.dialogHeading(card)).truncate(DiscordLimits.TITLE_CHARS));
        if (!whole) {
            lines.add(Line.bold("The card does not show the whole plan.")
                    .and(" Close this form, and read ")
                    .andCode(FullPlanLayout.toAttachment(card).fileName())
                    .and(" below the card to its end. Then click Approve again."));
        }
        ToIntFunction<Line> length = line -> DiscordMarkdown.of(line).length();
        var room = DiscordLimits.MODAL_CHARS
                - lines.stream().mapToInt(line -> length.applyAsInt(line) + 1).sum();
        lines.addAll(1, CardView.riskLines(card, new CardView.SizeLimits(room, room, length)));
        return lines;
    }

    private static TextDisplay toTextDisplay(List<Line> lines) {
        return TextDisplay.of(DiscordMarkdown.of(lines, DiscordLimits.MODAL_CHARS));
    }

    private static Label digestInput(Card card) {
        var input = TextInput.create(DIGEST_INPUT, TextInputStyle.SHORT)
                .setRequiredRange(DIGEST_DIGITS, DIGEST_DIGITS)
                .build();
        var file = FullPlanLayout.toAttachment(card).fileName();
        return Label.of("The last four digits of the digest", "They are at the end of " + file + ".", input);
    }

    private static Label clusterInput() {
        var input = TextInput.create(CLUSTER_INPUT, TextInputStyle.SHORT)
                .setRequiredRange(1, MAX_NAME_LENGTH)
                .build();
        return Label.of("Type the name of the cluster", "The cluster that this plan changes.", input);
    }

    private static Label reasonInput(String label, String description, boolean isRequired) {
        var input = TextInput.create(REASON_INPUT, TextInputStyle.PARAGRAPH)
                .setRequired(isRequired)
                .setMaxLength(MAX_REASON_LENGTH)
                .build();
        return Label.of(label, description + (isRequired ? "" : " You may leave it empty."), input);
    }

    private static Modal buildModal(
            Card card, ButtonId button, String question, List<? extends ModalTopLevelComponent> parts) {
        var title = question + " " + card.digest().brief() + "?";
        return Modal.create(ButtonTag.of(card, button).customId(), title)
                .addComponents(parts)
                .build();
    }
}
