package dev.quorate.core.delivery.chat;

import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.HostOutputLayout;
import dev.quorate.core.layout.LateOutputLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MentionText;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.NoticeLayout;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A base rendering for which a chat only supplies the markup of a card and a sheet. The rest is shared.
public abstract class LayoutChatRenderer<M> implements ChatRenderer<M> {
    private final Optional<WebPageAddress> page;

    /// Cards and the watch's messages link to this page.
    protected LayoutChatRenderer(Optional<WebPageAddress> page) {
        this.page = page;
    }

    protected final Optional<MessageLayout.Link> linkOf(Card card) {
        return page.map(address -> address.linkTo(card.run()));
    }

    /// `silent`: the message triggers no notification, if the chat supports that.
    protected abstract RenderedNotice<M> renderLayout(
            Function<MessageSizeLimits, MessageLayout> layout, boolean silent);

    /// Renders a card that does not ask for approval.
    protected abstract M renderPreview(Card card);

    @Override
    public RenderedNotice<M> renderNotice(Notice notice) {
        if (notice instanceof Notice.PlanPreviewed preview) {
            return new RenderedNotice<>(
                    renderPreview(preview.card()), Optional.of(FullPlanLayout.toAttachment(preview)));
        }
        if (notice instanceof Notice.Incident incident && page.isPresent()) {
            var link = page.get().linkTo(incident);
            return renderLayout(limits -> NoticeLayout.of(notice, limits).withLink(link), isSilent(notice));
        }
        return notice instanceof Notice.CardShown(var card)
                ? RenderedNotice.of(renderCard(card))
                : renderLayout(limits -> NoticeLayout.of(notice, limits), isSilent(notice));
    }

    @Override
    public RenderedNotice<M> renderNotice(Notice notice, Instant at, List<String> calls) {
        return notice instanceof Notice.RunChanged
                        || notice instanceof Notice.StepChanged
                        || notice instanceof Notice.VoteCast
                ? renderLayout(
                        limits -> NoticeLayout.of(notice, limits)
                                .withTimePrefix(at)
                                .withMentions(calls),
                        isSilent(notice))
                : renderNotice(notice);
    }

    @Override
    public RenderedNotice<M> renderCardLink(Notice.AlreadyAsked asked, String url) {
        return renderLayout(limits -> NoticeLayout.linkToCard(asked, url, limits), true);
    }

    private static boolean isSilent(Notice notice) {
        if (notice instanceof Notice.Timed(var answer, _)) {
            return isSilent(answer);
        }
        return !(notice instanceof Notice.Refused
                || (notice instanceof Notice.Incident incident
                        && !incident.calls().isEmpty())
                || notice instanceof Notice.RunChanged
                || notice instanceof Notice.Broken
                || (notice instanceof Notice.VoteCast vote && !vote.counted()));
    }

    @Override
    public M renderLiveLog(Notice.HostLines about, List<String> last, long total) {
        return renderLayout(limits -> HostOutputLayout.liveMessage(about, last, total, limits), true)
                .message();
    }

    @Override
    public M renderExcerpt(Notice.HostLines about, List<String> some, long total) {
        return renderLayout(limits -> HostOutputLayout.excerpt(about, some, total, limits), true)
                .message();
    }

    @Override
    public RenderedNotice<M> renderLateLogs(List<HostJournal> journals) {
        return renderLayout(limits -> LateOutputLayout.of(journals, limits), true);
    }

    @Override
    public TextAttachment describeLogFile(Notice.HostLines about, long lines, String sha256) {
        return HostOutputLayout.outputFileFooter(about, lines, sha256);
    }

    @Override
    public M renderMention(Card card, List<String> users) {
        return renderWithMentions(MentionText.approvalRequestLine(card), users);
    }

    @Override
    public M renderReminder(Card card, List<String> users) {
        return renderWithMentions(MentionText.reminderLine(card), users);
    }

    private M renderWithMentions(Line line, List<String> users) {
        return renderLayout(
                        limits -> MessageLayout.of(List.of(line.truncate(limits.line())))
                                .withMentions(users),
                        false)
                .message();
    }

    @Override
    public M renderText(String text) {
        return renderNotice(new Notice.Answered(text)).message();
    }

    @Override
    public M renderText(Line line) {
        return renderWithMentions(line, List.of());
    }

    @Override
    public M renderText(String text, MessageLayout.Link link) {
        return renderLayout(_ -> MessageLayout.of(List.of(Line.of(text))).withLink(link), false)
                .message();
    }
}
