package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.CardFooter;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import net.dv8tion.jda.api.components.MessageTopLevelComponent;
import net.dv8tion.jda.api.components.container.Container;
import net.dv8tion.jda.api.components.container.ContainerChildComponent;
import net.dv8tion.jda.api.components.separator.Separator;
import net.dv8tion.jda.api.components.textdisplay.TextDisplay;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;

/// Renders a `CardView` in a colored frame, with the buttons of the run's state.
/// Uses text components, never an embed: Discord does not show embeds to everybody, and would show only the buttons.
/// An edit replaces everything, including the buttons.
public final class CardMessage {
    private CardMessage() {}

    static MessageCreateData of(Card card, Optional<MessageLayout.Link> page) {
        var view = view(card);
        var parts = new ArrayList<MessageTopLevelComponent>();
        parts.add(framed(card, view, true));
        parts.addAll(Buttons.of(card, view.showsAll()));
        page.map(SheetRenderer::opening).ifPresent(parts::add);
        return SheetRenderer.laidOut(parts, false);
    }

    /// Renders the card without buttons, to be shown above the file with the whole plan.
    static MessageCreateData preview(Card card) {
        var file = Line.of("Every command of it is in ")
                .andCode(FullPlanLayout.fileName(card))
                .and(".");
        return SheetRenderer.laidOut(
                List.of(
                        framed(card, view(card).asPreview(), false),
                        TextDisplay.of(Markdown.of(file, MessageLimits.FILE))),
                true);
    }

    /// Checks whether the card shows every step and note of the plan. If not, only people who have seen the whole plan
    /// can approve it.
    public static boolean showsAll(Card card) {
        return view(card).showsAll();
    }

    private static CardView view(Card card) {
        var room = MessageLimits.CARD - MessageLimits.TITLE - MessageLimits.SMALL_PRINT;
        return CardView.of(
                card,
                new CardView.SizeLimits(room, room, line -> Markdown.of(line).length()));
    }

    /// The color accompanies the words of the state. `asks`: whether the card may be answered with a typed command.
    private static Container framed(Card card, CardView view, boolean asks) {
        var parts = new ArrayList<ContainerChildComponent>();
        parts.add(TextDisplay.of(Markdown.of(Line.bold(view.title()), MessageLimits.TITLE)));
        parts.add(text(view.summaryLines()));
        if (!view.detailLines().isEmpty()) {
            parts.add(Separator.createDivider(Separator.Spacing.SMALL));
            parts.add(text(view.detailLines()));
        }
        var small = Line.of(TextEscaper.escapeLabel(smallPrint(card, view.showsAll(), asks)));
        parts.add(TextDisplay.of(
                Markdown.SMALL + Markdown.of(small, MessageLimits.SMALL_PRINT - Markdown.SMALL.length())));
        return Container.of(parts).withAccentColor(color(card.state()));
    }

    private static TextDisplay text(List<Line> lines) {
        return TextDisplay.of(lines.stream().map(Markdown::of).collect(Collectors.joining("\n")));
    }

    /// Omits the end of the digest if the card is incomplete: knowing it proves that the user read the whole plan.
    private static String smallPrint(Card card, boolean whole, boolean asks) {
        var brief = card.request().plan().digest().brief();
        return whole
                ? CardFooter.of(card, asks)
                : "Run " + card.run() + ". Plan " + brief + "; its full digest is at the end of the whole plan.";
    }

    private static int color(RunState state) {
        return switch (state) {
            case WAITING, PAUSED, STOPPED -> 0xf0b232;
            case RUNNING -> 0x5865f2;
            case NEEDS_PERSON, FAILED -> 0xda373c;
            case DONE -> 0x248046;
            case DENIED, EXPIRED, VOID -> 0x80848e;
        };
    }
}
