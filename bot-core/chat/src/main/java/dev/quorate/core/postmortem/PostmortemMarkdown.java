package dev.quorate.core.postmortem;

import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.picture.QuorumTable;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A post-mortem as Markdown that also reads well as plain text.
public final class PostmortemMarkdown {
    private final List<String> lines = new ArrayList<>();
    private final UnaryOperator<String> mask;

    private PostmortemMarkdown(UnaryOperator<String> mask) {
        this.mask = mask;
    }

    /// `mask` hides secrets in every text from the record.
    public static List<String> toLines(Postmortem document, List<Appendix> appendices, UnaryOperator<String> mask) {
        var markdown = new PostmortemMarkdown(mask);
        markdown.addDocument(document);
        appendices.forEach(markdown::addAppendix);
        return List.copyOf(markdown.lines);
    }

    /// Returns the document as a file for a chat. It quotes no logs, so the whole room may read it.
    public static Report.Attachment toAttachment(Postmortem document) {
        var markdown = String.join("\n", toLines(document, List.of(), UnaryOperator.identity()));
        return new Report.Attachment(
                document.fileName() + ".md", "Post-mortem " + document.episode().shortId(), markdown);
    }

    private void addDocument(Postmortem document) {
        addBlock(List.of("# Post-mortem: " + escape(document.title())));
        addBlock(List.of(escape(document.subtitle())));
        document.sections().forEach(section -> addSection(section.heading(), section.items()));
        addTimeline(document.timeline());
        if (!document.pictured().isEmpty()) {
            addBlock(List.of("## Quorum"));
            document.pictured().forEach(this::addQuorum);
        }
        addBlock(List.of("## Left to do"));
        addBlock(
                document.leftToDo().isEmpty()
                        ? List.of(Postmortem.NOTHING_LEFT)
                        : toList("- [ ] ", document.leftToDo()));
    }

    private void addSection(String heading, List<String> items) {
        addBlock(List.of("## " + heading));
        addBlock(toList(items.size() == 1 ? "" : "- ", items));
    }

    private List<String> toList(String bullet, List<String> items) {
        return items.stream().map(item -> bullet + escape(item)).toList();
    }

    /// A list, because the long cells of a table cannot be read as text.
    private void addTimeline(List<TimelineRow> rows) {
        addBlock(List.of("## Timeline"));
        var day = "";
        for (var row : rows) {
            if (!Utc.date(row.at()).equals(day)) {
                day = Utc.date(row.at());
                addBlock(List.of("On " + day + ", in UTC:", ""));
            }
            lines.add("- " + row.time() + "  " + escape(row.text()));
        }
    }

    private void addQuorum(RunRecap run) {
        addBlock(List.of("The members during plan " + run.shortId() + ", as observed after each step:"));
        var table = QuorumTable.of(run.entries()).stream()
                .map(row ->
                        row.stream().map(cell -> escape(cell.replace('|', '/'))).toList())
                .toList();
        var widths = IntStream.range(0, table.getFirst().size())
                .mapToObj(column -> table.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(0))
                .toList();
        var rows = new ArrayList<>(table);
        rows.add(1, widths.stream().map("-"::repeat).toList());
        addBlock(rows.stream().map(row -> toTableRow(row, widths)).toList());
    }

    private static String toTableRow(List<String> cells, List<Integer> widths) {
        return IntStream.range(0, cells.size())
                .mapToObj(at -> cells.get(at)
                        + " ".repeat(widths.get(at) - cells.get(at).length()))
                .collect(Collectors.joining(" | ", "| ", " |"));
    }

    private void addAppendix(Appendix appendix) {
        addBlock(List.of("## Appendix: " + escape(appendix.title())));
        addBlock(appendix.facts().stream()
                .map(fact -> "- **" + fact.label() + ":** " + escape(fact.text()))
                .toList());
        for (var listing : appendix.listings()) {
            addBlock(List.of("<details><summary>" + listing.title() + "</summary>"));
            addBlock(listing.lines().stream()
                    .map(line -> "    " + TextEscaper.escapeLine(mask.apply(line)))
                    .toList());
            addBlock(List.of("</details>"));
        }
    }

    private void addBlock(List<String> block) {
        if (!lines.isEmpty() && !block.isEmpty()) {
            lines.add("");
        }
        lines.addAll(block);
    }

    private String escape(String text) {
        return MarkdownText.escape(mask.apply(text).replace('\n', ' '));
    }
}
