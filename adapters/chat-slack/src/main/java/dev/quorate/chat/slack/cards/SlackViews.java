package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.InputBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.composition.OptionObject;
import com.slack.api.model.block.element.BlockElement;
import com.slack.api.model.block.element.PlainTextInputElement;
import com.slack.api.model.block.element.StaticSelectElement;
import com.slack.api.model.view.View;
import com.slack.api.model.view.Views;
import dev.quorate.core.command.CommandForm;
import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.Card;
import dev.quorate.core.text.TextEscaper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// The form that asks for a plan, and the Home tab.
public final class SlackViews {
    /// The `callback_id` of the message shortcut and of its form.
    public static final String REQUEST_FORM = "ask";

    private static final int MAX_OPTIONS = 100;
    private static final int MAX_OPTION_LENGTH = 75;
    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_LINES = 300;

    private SlackViews() {}

    /// Builds the form. Each input is named after a field of a command. `reason` is the initial text of its input.
    public static View planRequestForm(
            String channel,
            List<CommandForm> offers,
            List<CompletionItem> clusters,
            List<CompletionItem> members,
            String reason) {
        var text = PlainTextInputElement.builder().actionId("reason").maxLength(MAX_REASON_LENGTH);
        if (!reason.isBlank()) {
            text.initialValue(TextEscaper.truncate(TextEscaper.escapeForChat(reason), MAX_REASON_LENGTH));
        }
        var commands = offers.stream()
                .map(offer -> CompletionItem.of(offer.leadingWords()))
                .toList();
        return View.builder()
                .type("modal")
                .callbackId(REQUEST_FORM)
                .privateMetadata(channel)
                .title(Views.viewTitle(label -> label.type("plain_text").text("Ask for a plan")))
                .submit(Views.viewSubmit(label -> label.type("plain_text").text("Post the plan")))
                .blocks(List.of(
                        selectMenu("command", "What to do", commands),
                        selectMenu("cluster", "Cluster", clusters),
                        selectMenu("member", "Member", members),
                        inputBlock("reason", "Reason", text.build()),
                        BlockWriter.smallPrintBlock("Nothing runs before a second person approves.")))
                .build();
    }

    private static LayoutBlock selectMenu(String id, String label, List<CompletionItem> candidates) {
        var options = candidates.stream()
                .filter(one -> one.value().length() <= 2 * MAX_OPTION_LENGTH)
                .limit(MAX_OPTIONS)
                .map(one -> OptionObject.builder()
                        .value(one.value())
                        .text(BlockWriter.labelText(one.label(), MAX_OPTION_LENGTH))
                        .build())
                .toList();
        var menu = StaticSelectElement.builder().actionId(id).options(options);
        if (options.size() == 1) {
            menu.initialOption(options.getFirst());
        }
        return inputBlock(id, label, menu.build());
    }

    private static LayoutBlock inputBlock(String id, String label, BlockElement element) {
        return InputBlock.builder()
                .blockId(id)
                .label(BlockWriter.plainText(label))
                .element(element)
                .build();
    }

    /// Builds the Home tab. Clusters with an open plan or run come first.
    public static View homeTab(Map<String, List<Card>> clusters, Instant now) {
        var lines = new ArrayList<>(List.of(
                clusters.isEmpty()
                        ? Line.of("My configuration does not know your account, or no cluster has a room in Slack.")
                        : Line.of("As of ")
                                .andTime(now)
                                .andWithBackticks(". Write me `health` for the current state.")));
        clusters.entrySet().stream()
                .sorted(Comparator.comparing(cluster -> cluster.getValue().isEmpty()))
                .forEach(cluster -> {
                    var cards = cluster.getValue();
                    lines.add(Line.bold(cluster.getKey()).and(cards.isEmpty() ? ": nothing is open" : ":"));
                    for (var card : cards) {
                        var request = card.request();
                        var plan = CardHeadline.of(card) + ", plan "
                                + request.digest().brief();
                        var asked = Line.of("    " + plan + ", asked by " + request.asker() + " at ");
                        lines.add(asked.andTime(request.posted()));
                    }
                });
        var blocks = new ArrayList<LayoutBlock>(List.of(BlockWriter.headerBlock("Clusters, plans and runs")));
        blocks.addAll(BlockWriter.textBlocks(lines.stream().limit(MAX_LINES).toList()));
        return View.builder().type("home").blocks(blocks).build();
    }
}
