package dev.quorate.chat.mattermost;

import dev.quorate.core.command.CommandButton;
import dev.quorate.core.delivery.chat.CopyableLinks;
import dev.quorate.core.delivery.chat.LayoutChatRenderer;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardFooter;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Card;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders notices as Mattermost Markdown. A card lists the commands to type, because Mattermost does not sign clicks.
final class MattermostRenderer extends LayoutChatRenderer<MattermostMessage> {
    /// A post holds 16,383 characters. The rest is for 30 mentions.
    private static final int MAX_POST_CHARS = 14_000;
    /// Reserved for the title, the commands to type and the small print.
    private static final int RESERVED_CHARS = 2_000;

    /// The signs that every client of Mattermost shows without the backslash before them.
    private static final Pattern ESCAPABLE = Pattern.compile("[`*_\\[\\]>#|~]|^[-+]|(?<=^\\d{1,9})\\.(?= )");

    /// The web and desktop clients know no escape for these: a backslash, the start of a tag, of an entity, of a
    /// formula and of an emoji's name, and a line that would make a heading of the one above. They become entities.
    private static final Pattern UNESCAPABLE = Pattern.compile("[\\\\<$]|&(?=#?\\w+;)|:(?=[\\p{Alpha}\\p{Punct}])|^=");

    /// The signs by which clients make links of `www1.example`, `example.com/a` and `tel:1`. They become entities too.
    private static final Pattern AUTOLINK =
            Pattern.compile("(?<=(?i:www)\\d{1,3})\\.|(?<=\\.\\p{L}{2,4})/|(?<=\\p{Alpha}):(?=\\d)|:(?=\\p{L})");

    private static final Pattern MARKUP = Pattern.compile("(" + ESCAPABLE + ")|" + UNESCAPABLE + "|" + AUTOLINK);

    MattermostRenderer(Optional<WebPageAddress> page) {
        super(page);
    }

    @Override
    public MattermostMessage renderCard(Card card) {
        var link = linkOf(card).map(to -> "\n" + toMarkdown(to)).orElse("");
        return new MattermostMessage(
                buildCard(card, layOut(card), CardButtons.asTypedCommands(card)) + link,
                List.of(),
                Optional.empty(),
                !link.isEmpty());
    }

    private static String buildCard(Card card, CardView view, Line next) {
        var top = new ArrayList<>(List.of(Line.bold(view.title()).truncate(200)));
        top.addAll(view.summaryLines());
        var end = List.of(next, Line.of(CardFooter.of(card, false)));
        return Stream.of(top, view.detailLines(), end)
                .map(lines -> joinLines(lines).strip())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    @Override
    protected MattermostMessage renderPreview(Card card) {
        return new MattermostMessage(
                buildCard(card, layOut(card).asPreview(), Line.of("")), List.of(), Optional.empty(), false);
    }

    @Override
    public boolean showsWholePlan(Card card) {
        return layOut(card).showsAll();
    }

    private static CardView layOut(Card card) {
        var room = MAX_POST_CHARS - RESERVED_CHARS;
        return CardView.of(
                card,
                new CardView.SizeLimits(room, room, line -> toMarkdown(line).length()));
    }

    @Override
    protected RenderedNotice<MattermostMessage> renderLayout(
            Function<MessageSizeLimits, MessageLayout> within, boolean silent) {
        var roomy = render(within.apply(new MessageSizeLimits(10_000, 2_800, 2_600)));
        // Markup makes a text up to five times as long, and a sheet has up to four lines.
        return roomy.message().markdown().length() < MAX_POST_CHARS
                ? roomy
                : render(within.apply(new MessageSizeLimits(2_600, 650, 2_600)));
    }

    private static RenderedNotice<MattermostMessage> render(MessageLayout layout) {
        var text = Line.splitAtBlocks(layout.lines()).stream()
                .map(part -> part.getFirst().isInBlock() ? toCodeBlock(part) : joinLines(part))
                .collect(Collectors.joining("\n"));
        var markdown = text + (layout.columns().isEmpty() ? "" : "\n" + toCodeBlock(layout.columns()));
        // Beside a command, a link would be copied with it. Beside a fence, it would keep that from closing.
        var link = layout.link().map(to -> (markdown.contains("\n") ? "\n" : " ") + toMarkdown(to));
        var acks = layout.buttons().stream().filter(CommandButton::isAck).toList();
        var ack = acks.stream().map(CommandButton::command).findFirst().filter(_ -> acks.size() == 1);
        var hint = ack.map(_ -> "\nTo say `ack`, click :" + ReactionHandler.ACK_EMOJI + ": below.");
        return new RenderedNotice<>(
                new MattermostMessage(
                        markdown + hint.orElse("") + link.orElse(""), layout.calls(), ack, link.isPresent()),
                layout.file());
    }

    @Override
    public Optional<MattermostMessage> tryRenderPlain(MessageLayout layout) {
        return Optional.of(render(layout).message())
                .filter(message -> message.markdown().length() < MAX_POST_CHARS);
    }

    @Override
    public Optional<MattermostMessage> tryJoin(MattermostMessage first, MattermostMessage next) {
        return Optional.of(first.markdown() + "\n" + next.markdown())
                .filter(both ->
                        both.length() < MAX_POST_CHARS / 4 && first.calls().isEmpty())
                .filter(_ -> first.ack().isEmpty() && next.ack().isEmpty())
                .map(both ->
                        new MattermostMessage(both, next.calls(), Optional.empty(), first.hasLink() || next.hasLink()));
    }

    @Override
    public MattermostMessage addLabel(String label, MattermostMessage message) {
        return new MattermostMessage(
                label + "\n\n" + message.markdown(), message.calls(), message.ack(), message.hasLink());
    }

    private static String toCodeBlock(List<Line> lines) {
        return lines.stream()
                .map(line -> line.toPlainText().replace("```", "'''") + "\n")
                .collect(Collectors.joining("", "```\n", "```"));
    }

    private static String joinLines(List<Line> lines) {
        return lines.stream().map(MattermostRenderer::toMarkdown).collect(Collectors.joining("\n"));
    }

    private static String toMarkdown(MessageLayout.Link link) {
        return "[" + link.label() + "](" + link.url() + ")";
    }

    private static String toMarkdown(Line line) {
        var text = new StringBuilder();
        for (var span : CopyableLinks.styleAsCode(line).spans()) {
            var afterCode = !text.isEmpty() && text.charAt(text.length() - 1) == '`';
            text.append(
                    switch (span.style()) {
                        case CODE, BLOCK ->
                            (afterCode ? " `" : "`") + span.text().replace('`', '\'') + "`";
                        case BOLD -> escape(span.text()).replaceFirst("\\S(.*\\S)?", "**$0**");
                        case PLAIN, TIME -> escape(span.text());
                    });
        }
        return text.toString().strip();
    }

    /// Escapes text. The server detects a mention even after a backslash, so `@` is spelled out.
    private static String escape(String text) {
        return MARKUP.matcher(TextEscaper.breakLinks(text)).replaceAll(match -> {
            var sign = match.group();
            return Matcher.quoteReplacement(match.group(1) != null ? "\\" + sign : "&#" + (int) sign.charAt(0) + ";");
        });
    }
}
