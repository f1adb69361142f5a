package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.InputBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.element.PlainTextInputElement;
import com.slack.api.model.view.View;
import com.slack.api.model.view.Views;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.Card;
import java.util.ArrayList;
import java.util.List;

/// The forms for decisions that need more than a click. Only the submission decides.
///
/// `metadata` is returned to the caller with the submission; Slack keeps up to 3,000 characters of it.
public final class SlackModals {
    /// The `callback_id` of each form.
    public static final String APPROVE = "approve";

    public static final String DENY = "deny";

    /// Both the `block_id` and the `action_id` of the inputs.
    public static final String REASON = "reason";

    public static final String CLUSTER = "cluster";

    private static final int LONGEST_REASON = 500;
    private static final int LONGEST_NAME = 253;

    private SlackModals() {}

    /// Builds the approval form: the whole plan if the card does not show it, and the inputs that the rule requires.
    public static View approvalForm(Card card, String metadata) {
        var blocks = new ArrayList<>(headerBlocks(card));
        if (!SlackCard.showsAll(card)) {
            blocks.addAll(PlanInModal.toBlocks(card));
        }
        if (CardButtons.needsReason(card)) {
            blocks.add(reasonInput("Why do you approve? It goes on record."));
        }
        if (card.request().rule().typeClusterName()) {
            blocks.add(inputBlock(
                    CLUSTER,
                    "Type the name of the cluster that this plan changes.",
                    PlainTextInputElement.builder().maxLength(LONGEST_NAME)));
        }
        return buildModal(card, APPROVE, "Approve", metadata, blocks);
    }

    /// A denial always has a reason.
    public static View denialForm(Card card, String metadata) {
        var blocks = new ArrayList<>(headerBlocks(card));
        blocks.add(reasonInput("Why do you deny it? Everybody in the room sees this."));
        return buildModal(card, DENY, "Deny", metadata, blocks);
    }

    private static List<LayoutBlock> headerBlocks(Card card) {
        var plan = card.request().plan();
        var lines = new ArrayList<Line>();
        lines.add(Line.bold(plan.title())
                .and(". Plan ")
                .andCode(plan.digest().hex())
                .and("."));
        lines.addAll(CardView.riskLines(card));
        return BlockWriter.textBlocks(lines);
    }

    private static InputBlock reasonInput(String label) {
        return inputBlock(
                REASON, label, PlainTextInputElement.builder().multiline(true).maxLength(LONGEST_REASON));
    }

    private static InputBlock inputBlock(
            String id, String label, PlainTextInputElement.PlainTextInputElementBuilder element) {
        return InputBlock.builder()
                .blockId(id)
                .label(BlockWriter.plainText(label))
                .element(element.actionId(id).minLength(1).build())
                .optional(false)
                .build();
    }

    private static View buildModal(Card card, String id, String verb, String metadata, List<LayoutBlock> blocks) {
        var title = verb + " plan " + card.request().plan().digest().brief();
        return View.builder()
                .type("modal")
                .callbackId(id)
                .privateMetadata(metadata)
                .title(Views.viewTitle(
                        label -> label.type("plain_text").text(title).emoji(false)))
                .submit(Views.viewSubmit(
                        label -> label.type("plain_text").text(verb + " plan").emoji(false)))
                .close(Views.viewClose(
                        label -> label.type("plain_text").text("Go back").emoji(false)))
                .blocks(blocks)
                .build();
    }
}
