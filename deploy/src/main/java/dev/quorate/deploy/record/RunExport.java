package dev.quorate.deploy.record;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.core.notice.CardText;
import dev.quorate.core.notice.Escaped;
import dev.quorate.core.notice.PostMortem;
import dev.quorate.core.picture.Image;
import dev.quorate.core.picture.QuorumPicture;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.journal.SealedEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/// Exports a run's record to be kept or read elsewhere. Every format escapes the text from people and hosts.
public final class RunExport {
    private final RunHistory story;
    private final Progress last;
    private final List<Entry> entries;
    private final List<SealedEvent> sealed;
    private final UnaryOperator<String> veil;

    /// Both lists must hold all events of one run.
    public RunExport(List<Entry> entries, List<SealedEvent> sealed) {
        this(entries, sealed, UnaryOperator.identity());
    }

    /// For Markdown and HTML, `sealed` may be empty, and texts pass through `veil`.
    RunExport(List<Entry> entries, List<SealedEvent> sealed, UnaryOperator<String> veil) {
        this.veil = veil;
        this.story = RunHistory.of(entries);
        this.entries = List.copyOf(entries);
        this.last = Progress.of(entries);
        this.sealed = List.copyOf(sealed);
    }

    /// Returns the input for `quorate record verify FILE`: every event as stored, with position, hashes and text.
    public List<String> json() {
        return json(last.run(), last.digest().hex(), last.state().word(), sealed, story.lines());
    }

    /// Like `json`, for a run that this version cannot read: the stored events, and the reason instead of the text.
    public static List<String> asStored(RunId run, List<SealedEvent> sealed, String why) {
        return json(run, "", RunList.UNREADABLE, sealed, List.of(why));
    }

    private static List<String> json(
            RunId run, String plan, String state, List<SealedEvent> sealed, List<String> text) {
        var end = sealed.getLast();
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("format", RecordFile.FORMAT)
                .put("run", run.value())
                .put("plan", plan)
                .put("state", state);
        json.putObject("checkpoint").put("position", end.position()).put("head", end.head());
        var events = json.putArray("events");
        for (var event : sealed) {
            events.addObject()
                    .put("position", event.position())
                    .put("previous", event.previous())
                    .put("run", event.run())
                    .put("sequence", event.sequence())
                    .put("at", event.at())
                    .put("kind", event.kind())
                    .put("body", event.body())
                    .put("head", event.head());
        }
        text.forEach(json.putArray("text")::add);
        return List.of(json.toPrettyString());
    }

    /// Puts text from others into code spans and blocks, where Markdown syntax has no effect.
    public List<String> markdown() {
        var lines = new ArrayList<>(List.of("# Run " + last.run(), "", code(title()), ""));
        new PostMortem(last).facts().forEach((name, text) -> lines.add("- **" + name + ":** " + code(text)));
        lines.addAll(List.of("", "## Phases (UTC)", ""));
        Phase.of(entries, last.request().plan())
                .forEach(phase -> lines.add("- " + phase.clock() + ", " + phase.seconds() + ": " + code(phase.what())));
        var picture = QuorumPicture.of(entries);
        lines.addAll(List.of(
                "",
                "## Quorum",
                "",
                "![The quorum through the run](" + embedded(picture) + ")",
                "",
                code(picture.altText()),
                "",
                "## The plan",
                ""));
        plan().forEach(line -> lines.add("    " + line));
        lines.addAll(
                List.of("", "## What happened", "", "<details><summary>Every event, and the journal</summary>", ""));
        events().forEach(line -> lines.add("    " + line));
        lines.addAll(List.of("", "</details>", "", "## Record", ""));
        facts().forEach(fact -> lines.add("- " + fact));
        return lines;
    }

    private String code(String text) {
        return "`" + Escaped.line(veil.apply(text)).replace('`', '\'') + "`";
    }

    private String title() {
        return last.request().plan().title() + ": " + last.word();
    }

    private static String embedded(Image picture) {
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(picture.png());
    }

    /// Returns one self-contained page that loads nothing and runs no script.
    public List<String> html() {
        var lines = new ArrayList<>(List.of(
                "<!doctype html>",
                "<html lang=\"en\"><head><meta charset=\"utf-8\"><title>Run " + last.run() + "</title>",
                "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">",
                "<meta http-equiv=\"Content-Security-Policy\""
                        + " content=\"default-src 'none'; img-src data:; style-src 'unsafe-inline'\">",
                "<style>" + style() + "</style></head><body>",
                "<h1>" + escaped(veil.apply(title())) + "</h1>",
                "<p>" + Times.second(story.first().at()) + "</p><dl>"));
        new PostMortem(last)
                .facts()
                .forEach((name, text) ->
                        lines.add("<dt>" + name + "</dt><dd>" + escaped(Escaped.line(veil.apply(text))) + "</dd>"));
        lines.add("</dl><h2>Phases</h2><table><tr><th>UTC</th><th>Took</th><th>What</th></tr>");
        Phase.of(entries, last.request().plan())
                .forEach(phase -> lines.add("<tr><td>" + phase.clock() + "</td><td>" + phase.seconds() + "</td><td>"
                        + escaped(veil.apply(phase.what())) + "</td></tr>"));
        var picture = QuorumPicture.of(entries);
        lines.add("</table><h2>Quorum</h2><figure><img alt=\"" + escaped(picture.altText()) + "\" src=\""
                + embedded(picture) + "\"></figure>");
        lines.add("<details><summary>The plan</summary>");
        lines.addAll(preformatted(plan()));
        lines.add("</details><details><summary>What happened: every event, and the journal</summary>");
        lines.addAll(preformatted(events()));
        lines.add("</details><h2>Run " + last.run() + "</h2><ul>");
        facts().forEach(fact -> lines.add("<li>" + escaped(fact) + "</li>"));
        lines.add("</ul></body></html>");
        return lines;
    }

    private static String style() {
        try (var file = Objects.requireNonNull(RunExport.class.getResourceAsStream("page.css"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> facts() {
        var asked = (RunEvent.Proposed) story.first().event();
        var facts = new ArrayList<>(List.of(
                "State: " + last.word(),
                "Plan: " + last.digest().hex(),
                "Cluster: " + last.request().plan().ask().cluster() + ", id "
                        + last.request().plan().clusterId(),
                "Asked by " + Escaped.label(last.request().asker()) + " in "
                        + Escaped.label(asked.place().room()) + " at "
                        + Times.milli(story.first().at())));
        if (!sealed.isEmpty()) {
            var end = sealed.getLast();
            facts.add("Record: " + sealed.size() + " events at positions "
                    + sealed.getFirst().position() + " to " + end.position() + ", head " + end.head());
        }
        return facts;
    }

    private List<String> plan() {
        var card = CardText.of(last.request().plan());
        return card.lines().map(veil).map(Escaped::line).toList();
    }

    private List<String> events() {
        return story.eventLines().stream().map(veil).toList();
    }

    private static List<String> preformatted(List<String> lines) {
        var block = new ArrayList<String>();
        block.add("<pre>");
        lines.forEach(line -> block.add(escaped(line)));
        block.add("</pre>");
        return block;
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
