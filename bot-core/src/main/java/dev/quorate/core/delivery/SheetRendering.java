package dev.quorate.core.delivery;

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
public abstract class SheetRendering<M> implements Rendering<M> {
    private final Optional<PageAddress> page;

    /// Cards and the watch's messages link to this page.
    protected SheetRendering(Optional<PageAddress> page) {
        this.page = page;
    }

    protected final Optional<Sheet.Link> linkOf(Card card) {
        return page.map(address -> address.of(card.run()));
    }

    /// `silent`: the message triggers no notification, if the chat supports that.
    protected abstract Rendered<M> sheet(Function<Budget, Sheet> sheet, boolean silent);

    /// Renders a card that does not ask for approval.
    protected abstract M preview(Card card);

    @Override
    public Rendered<M> line(Notice notice) {
        if (notice instanceof Notice.PlanPreviewed(var card)) {
            return new Rendered<>(preview(card), Optional.of(WholePlan.document(card)));
        }
        if (notice instanceof Notice.Incident incident && page.isPresent()) {
            var link = page.get().of(incident);
            return sheet(budget -> NoticeLayout.of(notice, budget).linking(link), isQuiet(notice));
        }
        return notice instanceof Notice.CardShown(var card)
                ? Rendered.of(card(card))
                : sheet(budget -> NoticeLayout.of(notice, budget), isQuiet(notice));
    }

    @Override
    public Rendered<M> line(Notice notice, Instant at, List<String> calls) {
        return notice instanceof Notice.RunChanged
                        || notice instanceof Notice.StepChanged
                        || notice instanceof Notice.VoteCast
                ? sheet(budget -> NoticeLayout.of(notice, budget).at(at).calling(calls), isQuiet(notice))
                : line(notice);
    }

    @Override
    public Rendered<M> linked(Notice.AlreadyAsked asked, String url) {
        return sheet(budget -> NoticeLayout.linked(asked, url, budget), true);
    }

    private static boolean isQuiet(Notice notice) {
        if (notice instanceof Notice.Timed(var answer, _)) {
            return isQuiet(answer);
        }
        return !(notice instanceof Notice.Refused
                || (notice instanceof Notice.Incident incident
                        && !incident.calls().isEmpty())
                || notice instanceof Notice.RunChanged
                || notice instanceof Notice.Broken
                || (notice instanceof Notice.VoteCast vote && !vote.counted()));
    }

    @Override
    public M tail(Notice.HostLines about, List<String> last, long total) {
        return sheet(budget -> HostOutput.live(about, last, total, budget), true)
                .message();
    }

    @Override
    public M excerpt(Notice.HostLines about, List<String> some, long total) {
        return sheet(budget -> HostOutput.excerpt(about, some, total, budget), true)
                .message();
    }

    @Override
    public Rendered<M> late(List<HostJournal> journals) {
        return sheet(budget -> LateOutput.of(journals, budget), true);
    }

    @Override
    public Document log(Notice.HostLines about, long lines, String sha256) {
        return HostOutput.end(about, lines, sha256);
    }

    @Override
    public M call(Card card, List<String> members) {
        return calling(MentionText.approvers(card), members);
    }

    @Override
    public M reminder(Card card, List<String> members) {
        return calling(MentionText.reminder(card), members);
    }

    private M calling(Line line, List<String> members) {
        return sheet(budget -> Sheet.of(List.of(line.within(budget.line()))).calling(members), false)
                .message();
    }

    @Override
    public M words(String text) {
        return line(new Notice.Answered(text)).message();
    }

    @Override
    public M words(Line line) {
        return calling(line, List.of());
    }

    @Override
    public M words(String text, Sheet.Link link) {
        return sheet(_ -> Sheet.of(List.of(Line.of(text))).linking(link), false).message();
    }
}
