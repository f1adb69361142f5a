package dev.quorate.core.delivery;

import dev.quorate.core.layout.Document;
import dev.quorate.core.layout.HostJournal;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.Sheet;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.GapMarker;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Renders everything as plain text, so that tests can tell the messages apart.
final class PlainRendering implements Rendering<String> {
    static final String NEEDS_A_FILE = "a long answer";

    private boolean hidesSteps;
    private int cards;

    /// After this call, no card has space for its plan.
    void hideSteps() {
        hidesSteps = true;
    }

    @Override
    public boolean showsAll(Card card) {
        return !hidesSteps;
    }

    /// How often a card was laid out.
    int cards() {
        return cards;
    }

    @Override
    public String card(Card card) {
        cards++;
        return words("card " + card.run() + " " + card.state().word() + " " + card.last());
    }

    @Override
    public Rendered<String> line(Notice notice) {
        if (notice.text().equals(NEEDS_A_FILE)) {
            return new Rendered<>(words(NEEDS_A_FILE), Optional.of(new Document("answer.txt", "All", "all of it")));
        }
        return notice instanceof Notice.PlanPreviewed
                ? new Rendered<>(words("preview"), Optional.of(new Document("plan.txt", "The plan", "all of it")))
                : new Rendered<>(words(notice.text()), Optional.empty());
    }

    @Override
    public Rendered<String> line(Notice notice, Instant at, List<String> calls) {
        return line(notice);
    }

    @Override
    public Rendered<String> linked(Notice.AlreadyAsked asked, String url) {
        return line(asked);
    }

    @Override
    public Optional<String> joined(String first, String next) {
        return first.length() + next.length() > 2_400 ? Optional.empty() : Optional.of(first + "\n" + next);
    }

    @Override
    public String tail(Notice.HostLines about, List<String> last, long total) {
        return words("tail of " + about.mark() + ", " + total + " lines, last " + last.getLast());
    }

    @Override
    public String excerpt(Notice.HostLines about, List<String> some, long total) {
        var remarks = some.stream().filter(GapMarker::is).collect(Collectors.joining("\n"));
        return words(
                "excerpt of " + about.mark() + ", " + total + " lines" + (remarks.isEmpty() ? "" : "\n" + remarks));
    }

    /// Each journal after a heading that begins with `# `.
    @Override
    public Rendered<String> late(List<HostJournal> journals) {
        var text = new StringBuilder();
        journals.forEach(journal -> {
            text.append("# ").append(journal.about().mark()).append('\n');
            journal.lines().forEach(line -> text.append(line).append('\n'));
        });
        var run = journals.getFirst().about().run();
        return new Rendered<>(
                words("late " + journals.size() + " journals"),
                Optional.of(new Document(run + "-late.log", "Late", text.toString())));
    }

    @Override
    public Document log(Notice.HostLines about, long lines, String sha256) {
        return new Document(about.run() + "-" + about.mark().step() + ".log", "Log", "# " + lines + " " + sha256);
    }

    @Override
    public String call(Card card, List<String> members) {
        return words("call " + String.join(" ", members));
    }

    @Override
    public String reminder(Card card, List<String> members) {
        return words("reminder " + String.join(" ", members));
    }

    @Override
    public String words(String text) {
        return text;
    }

    @Override
    public String words(String text, Sheet.Link link) {
        return text + " " + link.url();
    }

    @Override
    public String words(Line line) {
        return line.plain();
    }
}
