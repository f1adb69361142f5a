package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.CardFooter;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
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
public final class DiscordCard {
    private DiscordCard() {}

    static MessageCreateData of(Card card, Optional<MessageLayout.Link> page) {
        var view = layOut(card);
        var parts = new ArrayList<MessageTopLevelComponent>();
        parts.add(buildContainer(card, view, true));
        parts.addAll(DiscordButtons.of(card, view.showsAll()));
        page.map(DiscordLayoutRenderer::linkButton).ifPresent(parts::add);
        return DiscordLayoutRenderer.componentMessage(parts, false);
    }

    /// Renders the card without buttons, to be shown above the file with the whole plan.
    static MessageCreateData renderPreview(Card card) {
        var file = Line.of("All commands of this plan are in ")
                .andCode(FullPlanLayout.fileName(card))
                .and(".");
        var preview = buildContainer(card, layOut(card).asPreview(), false);
        var hint = TextDisplay.of(DiscordMarkdown.of(file, DiscordLimits.FILE_LINE_CHARS));
        return DiscordLayoutRenderer.componentMessage(List.of(preview, hint), true);
    }

    /// Checks whether the card shows every step and note of the plan. If not, only people who have seen the whole plan
    /// can approve it.
    public static boolean showsWholePlan(Card card) {
        return layOut(card).showsAll();
    }

    private static CardView layOut(Card card) {
        return CardView.of(card, sizeLimits());
    }

    static CardView.SizeLimits sizeLimits() {
        var room = DiscordLimits.CARD_CHARS - DiscordLimits.TITLE_CHARS - DiscordLimits.SMALL_PRINT_CHARS;
        ToIntFunction<Line> length = line -> DiscordMarkdown.of(line).length();
        return new CardView.SizeLimits(room, room, length);
    }

    /// The color accompanies the words of the state. `acceptsTypedReply`: whether the card may be answered with a
    /// typed command.
    private static Container buildContainer(Card card, CardView view, boolean acceptsTypedReply) {
        var parts = new ArrayList<ContainerChildComponent>();
        parts.add(TextDisplay.of(DiscordMarkdown.of(Line.bold(view.title()), DiscordLimits.TITLE_CHARS)));
        parts.add(toTextDisplay(view.summaryLines()));
        if (!view.detailLines().isEmpty()) {
            parts.add(Separator.createDivider(Separator.Spacing.SMALL));
            parts.add(toTextDisplay(view.detailLines()));
        }
        var small = Line.of(TextEscaper.escapeLabel(CardFooter.of(card, view.showsAll() && acceptsTypedReply)));
        parts.add(TextDisplay.of(DiscordMarkdown.SMALL_PRINT_PREFIX
                + DiscordMarkdown.of(
                        small, DiscordLimits.SMALL_PRINT_CHARS - DiscordMarkdown.SMALL_PRINT_PREFIX.length())));
        return Container.of(parts).withAccentColor(colorOf(card.state()));
    }

    private static TextDisplay toTextDisplay(List<Line> lines) {
        return TextDisplay.of(lines.stream().map(DiscordMarkdown::of).collect(Collectors.joining("\n")));
    }

    private static int colorOf(RunState state) {
        return switch (state) {
            case WAITING, PAUSED, STOPPED -> 0xf0b232;
            case RUNNING -> 0x5865f2;
            case NEEDS_PERSON, FAILED -> 0xda373c;
            case DONE -> 0x248046;
            case DENIED, EXPIRED, VOID -> 0x80848e;
        };
    }
}
