package dev.quorate.core.delivery;

import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.TextAttachment;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.OutputGapMarker;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Renders everything as plain text, so that tests can tell the messages apart.
public final class PlainRendering implements ChatRenderer<String> {
    static final String NEEDS_A_FILE = "a long answer";

    private boolean hidesSteps;
    private int cards;

    /// After this call, no card has space for its plan.
    public void hideSteps() {
        hidesSteps = true;
    }

    @Override
    public boolean showsWholePlan(Card card) {
        return !hidesSteps;
    }

    /// How often a card was laid out.
    int cards() {
        return cards;
    }

    @Override
    public String renderCard(Card card) {
        cards++;
        return renderText("card " + card.run() + " " + card.state().label() + " " + card.last());
    }

    @Override
    public RenderedNotice<String> renderNotice(Notice notice) {
        if (notice.text().equals(NEEDS_A_FILE)) {
            return new RenderedNotice<>(
                    renderText(NEEDS_A_FILE), Optional.of(new TextAttachment("answer.txt", "All", "all of it")));
        }
        return notice instanceof Notice.PlanPreviewed
                ? new RenderedNotice<>(
                        renderText("preview"), Optional.of(new TextAttachment("plan.txt", "The plan", "all of it")))
                : new RenderedNotice<>(renderText(notice.text()), Optional.empty());
    }

    @Override
    public RenderedNotice<String> renderNotice(Notice notice, Instant at, List<String> calls) {
        return renderNotice(notice);
    }

    @Override
    public RenderedNotice<String> renderCardLink(Notice.AlreadyAsked asked, String url) {
        return renderNotice(asked);
    }

    @Override
    public Optional<String> tryJoin(String first, String next) {
        return first.length() + next.length() > 2_400 ? Optional.empty() : Optional.of(first + "\n" + next);
    }

    @Override
    public String renderLiveLog(Notice.HostLines about, List<String> last, long total) {
        return renderText("tail of " + about.mark() + ", " + total + " lines, last " + last.getLast());
    }

    @Override
    public String renderExcerpt(Notice.HostLines about, List<String> some, long total) {
        var remarks = some.stream().filter(OutputGapMarker::isMarker).collect(Collectors.joining("\n"));
        return renderText(
                "excerpt of " + about.mark() + ", " + total + " lines" + (remarks.isEmpty() ? "" : "\n" + remarks));
    }

    /// Each journal after a heading that begins with `# `.
    @Override
    public RenderedNotice<String> renderLateLogs(List<HostJournal> journals) {
        var text = new StringBuilder();
        journals.forEach(journal -> {
            text.append("# ").append(journal.about().mark()).append('\n');
            journal.lines().forEach(line -> text.append(line).append('\n'));
        });
        var run = journals.getFirst().about().run();
        return new RenderedNotice<>(
                renderText("late " + journals.size() + " journals"),
                Optional.of(new TextAttachment(run + "-late.log", "Late", text.toString())));
    }

    @Override
    public TextAttachment describeLogFile(Notice.HostLines about, long lines, String sha256) {
        return new TextAttachment(about.run() + "-" + about.mark().step() + ".log", "Log", "# " + lines + " " + sha256);
    }

    @Override
    public String renderMention(Card card, List<String> members) {
        return renderText("call " + String.join(" ", members));
    }

    @Override
    public String renderReminder(Card card, List<String> members) {
        return renderText("reminder " + String.join(" ", members));
    }

    @Override
    public Optional<String> tryRenderPlain(MessageLayout layout) {
        return Optional.of(
                layout.notificationLines().stream().map(Line::toPlainText).collect(Collectors.joining("\n"))
                        + layout.calls().stream().map(" @"::concat).collect(Collectors.joining()));
    }

    @Override
    public String renderText(String text) {
        return text;
    }

    @Override
    public String renderText(String text, MessageLayout.Link link) {
        return text + " " + link.url();
    }

    @Override
    public String renderText(Line line) {
        return line.toPlainText();
    }

    @Override
    public String addLabel(String label, String message) {
        return label + "\n" + message;
    }
}
