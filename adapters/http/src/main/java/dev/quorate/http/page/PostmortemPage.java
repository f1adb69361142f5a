package dev.quorate.http.page;

import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.postmortem.Appendix;
import dev.quorate.core.postmortem.Postmortem;
import dev.quorate.core.postmortem.TimelineRow;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// A post-mortem as one file in the style of the web page. It loads nothing and runs no script.
public final class PostmortemPage {
    private final UnaryOperator<String> mask;

    record View(
            String title,
            String subtitle,
            Badge badge,
            List<Picture> pictures,
            List<Section> sections,
            List<RichText> leftToDo,
            String nothingLeft,
            List<Moment> moments,
            List<Part> appendices) {}

    record Picture(String plan, TimelineView lanes) {}

    record Section(String heading, List<RichText> items) {}

    /// `day` is empty unless a new one begins here.
    record Moment(String day, String time, String tone, RichText words) {}

    record Part(String title, List<RunPage.Fact> facts, List<Appendix.Listing> listings) {}

    private PostmortemPage(UnaryOperator<String> mask) {
        this.mask = mask;
    }

    /// `mask` hides secrets in every text from the record.
    public static String render(
            Postmortem document, List<Appendix> appendices, UnaryOperator<String> mask, PodNames names) {
        var page = new PostmortemPage(mask).toView(document, appendices);
        return PageTemplates.renderFile("postmortem", page, mask, names);
    }

    private View toView(Postmortem document, List<Appendix> appendices) {
        var badge = switch (document.episode()) {
            case IncidentSummary summary -> Badge.of(summary);
            case RunRecap one -> Badge.of(one.run());
        };
        return new View(
                document.title(),
                document.subtitle(),
                badge,
                document.pictured().stream()
                        .map(run -> new Picture(run.shortId(), TimelineView.of(run.entries())))
                        .toList(),
                document.sections().stream()
                        .map(section -> new Section(section.heading(), toWords(section.items())))
                        .toList(),
                toWords(document.leftToDo()),
                document.leftToDo().isEmpty() ? Postmortem.NOTHING_LEFT : "",
                listMoments(document.timeline()),
                appendices.stream().map(this::toPart).toList());
    }

    private List<Moment> listMoments(List<TimelineRow> rows) {
        var moments = new ArrayList<Moment>();
        var previous = "";
        for (var row : rows) {
            var day = Utc.date(row.at());
            var tone = switch (row.kind()) {
                case FAULT -> Badge.BAD;
                case RESPONSE -> Badge.IDLE;
                case REPAIR -> Badge.BUSY;
                case RECOVERY -> Badge.GOOD;
            };
            moments.add(new Moment(day.equals(previous) ? "" : day, row.time(), tone, toWords(row.text())));
            previous = day;
        }
        return moments;
    }

    private Part toPart(Appendix appendix) {
        var facts = appendix.facts().stream().map(fact -> new RunPage.Fact(fact.label(), toWords(fact.text())));
        return new Part(appendix.title(), facts.toList(), appendix.listings());
    }

    private List<RichText> toWords(List<String> items) {
        return items.stream().map(this::toWords).toList();
    }

    /// The whole text is masked first, because a backtick in a secret would split it.
    private RichText toWords(String text) {
        return RichText.of(mask.apply(text));
    }
}
