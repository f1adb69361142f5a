package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.Card;
import java.util.ArrayList;
import java.util.List;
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
    public static final String REASON = "reason";

    public static final String CLUSTER = "cluster";
    public static final String READING = "reading";
    public static final String SURE = "sure";

    private static final int LONGEST_REASON = 500;
    private static final int LONGEST_NAME = 253;
    private static final int DIGEST_DIGITS = 4;
    private static final String WORD = "abort";

    private DiscordModals() {}

    /// Builds the approval form, with an input for everything that the rule requires. A reason is always allowed.
    public static Modal approvalForm(Card card) {
        var whole = DiscordCard.showsAll(card);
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
        parts.add(reasonInput("Why do you approve?", "It goes on record.", CardButtons.needsReason(card)));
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
        var input = TextInput.create(SURE, TextInputStyle.SHORT)
                .setRequiredRange(WORD.length(), WORD.length())
                .setPlaceholder(WORD)
                .build();
        var intro = toTextDisplay(List.of(Line.of(CardButtons.confirmationText(card, ButtonId.ABORT))));
        var confirmation = Label.of("Type " + WORD + " to confirm", "An aborted run cannot be resumed.", input);
        return buildModal(card, ButtonId.ABORT, "Abort run of plan", List.of(intro, confirmation));
    }

    /// Checks that READING has the digest's last digits, which appear only at the end of the whole plan.
    public static boolean matchesDigestEnd(String digest, String typed) {
        return typed.strip().equalsIgnoreCase(digest.substring(digest.length() - DIGEST_DIGITS));
    }

    /// Checks that the text typed into SURE confirms the abort.
    public static boolean confirmsAbort(String typed) {
        return typed.strip().equalsIgnoreCase(WORD);
    }

    private static List<Line> introLines(Card card, boolean whole) {
        var lines = new ArrayList<Line>();
        lines.add(Line.bold(CardButtons.formHeading(card)));
        lines.addAll(CardView.riskLines(card));
        if (!whole) {
            lines.add(Line.bold("The card does not show all of it.")
                    .and(" Close this form, and read ")
                    .andCode(FullPlanLayout.toAttachment(card).fileName())
                    .and(" below the card to its end. Then click Approve again."));
        }
        return lines;
    }

    private static TextDisplay toTextDisplay(List<Line> lines) {
        return TextDisplay.of(DiscordMarkdown.of(lines, DiscordLimits.MODAL));
    }

    private static Label digestInput(Card card) {
        var input = TextInput.create(READING, TextInputStyle.SHORT)
                .setRequiredRange(DIGEST_DIGITS, DIGEST_DIGITS)
                .build();
        var file = FullPlanLayout.toAttachment(card).fileName();
        return Label.of("The last four digits of the digest", "They are at the end of " + file + ".", input);
    }

    private static Label clusterInput() {
        var input = TextInput.create(CLUSTER, TextInputStyle.SHORT)
                .setRequiredRange(1, LONGEST_NAME)
                .build();
        return Label.of("Type the name of the cluster", "The cluster that this plan changes.", input);
    }

    private static Label reasonInput(String label, String description, boolean isRequired) {
        var input = TextInput.create(REASON, TextInputStyle.PARAGRAPH)
                .setRequired(isRequired)
                .setMaxLength(LONGEST_REASON)
                .build();
        return Label.of(label, description + (isRequired ? "" : " You may leave it empty."), input);
    }

    private static Modal buildModal(
            Card card, ButtonId button, String question, List<? extends ModalTopLevelComponent> parts) {
        var title = question + " " + card.request().plan().digest().brief() + "?";
        return Modal.create(ButtonTag.of(card, button).customId(), title)
                .addComponents(parts)
                .build();
    }
}
