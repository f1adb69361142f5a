package dev.quorate.core.delivery.chat;

import dev.quorate.core.layout.Budget;
import dev.quorate.core.layout.Document;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.HostOutput;
import dev.quorate.core.layout.LateOutput;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MentionText;
import dev.quorate.core.layout.NoticeLayout;
import dev.quorate.core.layout.PageAddress;
import dev.quorate.core.layout.Sheet;
import dev.quorate.core.layout.WholePlan;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A base rendering for which a chat only supplies the markup of a card and a sheet. The rest is shared.
public abstract class SheetChatRenderer<M> implements ChatRenderer<M> {
    private final Optional<PageAddress> page;

    /// Cards and the watch's messages link to this page.
    protected SheetChatRenderer(Optional<PageAddress> page) {
        this.page = page;
    }

    protected final Optional<Sheet.Link> linkOf(Card card) {
        return page.map(address -> address.of(card.run()));
    }

    /// `silent`: the message triggers no notification, if the chat supports that.
    protected abstract RenderedNotice<M> renderSheet(Function<Budget, Sheet> sheet, boolean silent);

    /// Renders a card that does not ask for approval.
    protected abstract M renderPreview(Card card);

    @Override
    public RenderedNotice<M> renderNotice(Notice notice) {
        if (notice instanceof Notice.PlanPreviewed(var card)) {
            return new RenderedNotice<>(renderPreview(card), Optional.of(WholePlan.document(card)));
        }
        if (notice instanceof Notice.Incident incident && page.isPresent()) {
            var link = page.get().of(incident);
            return renderSheet(budget -> NoticeLayout.of(notice, budget).linking(link), isSilent(notice));
        }
        return notice instanceof Notice.CardShown(var card)
                ? RenderedNotice.of(renderCard(card))
                : renderSheet(budget -> NoticeLayout.of(notice, budget), isSilent(notice));
    }

    @Override
    public RenderedNotice<M> renderNotice(Notice notice, Instant at, List<String> calls) {
        return notice instanceof Notice.RunChanged
                        || notice instanceof Notice.StepChanged
                        || notice instanceof Notice.VoteCast
                ? renderSheet(budget -> NoticeLayout.of(notice, budget).at(at).calling(calls), isSilent(notice))
                : renderNotice(notice);
    }

    @Override
    public RenderedNotice<M> renderCardLink(Notice.AlreadyAsked asked, String url) {
        return renderSheet(budget -> NoticeLayout.linked(asked, url, budget), true);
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
        return renderSheet(budget -> HostOutput.live(about, last, total, budget), true)
                .message();
    }

    @Override
    public M renderExcerpt(Notice.HostLines about, List<String> some, long total) {
        return renderSheet(budget -> HostOutput.excerpt(about, some, total, budget), true)
                .message();
    }

    @Override
    public RenderedNotice<M> renderLateLogs(List<HostJournal> journals) {
        return renderSheet(budget -> LateOutput.of(journals, budget), true);
    }

    @Override
    public Document describeLogFile(Notice.HostLines about, long lines, String sha256) {
        return HostOutput.end(about, lines, sha256);
    }

    @Override
    public M renderMention(Card card, List<String> members) {
        return renderWithMentions(MentionText.approvers(card), members);
    }

    @Override
    public M renderReminder(Card card, List<String> members) {
        return renderWithMentions(MentionText.reminder(card), members);
    }

    private M renderWithMentions(Line line, List<String> members) {
        return renderSheet(
                        budget -> Sheet.of(List.of(line.within(budget.line()))).calling(members), false)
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
    public M renderText(String text, Sheet.Link link) {
        return renderSheet(_ -> Sheet.of(List.of(Line.of(text))).linking(link), false)
                .message();
    }
}
