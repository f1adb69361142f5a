package dev.quorate.deploy.record;

import dev.quorate.core.notice.TextEscaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/// The parts that the exports of runs and of incidents share. Texts from people and hosts are redacted and
/// escaped.
record ExportMarkup(UnaryOperator<String> redactor) {

    /// A code span, where Markdown syntax has no effect.
    String codeSpan(String text) {
        return "`" + TextEscaper.escapeLine(redactor.apply(text)).replace('`', '\'') + "`";
    }

    String htmlText(String text) {
        return escapeHtml(TextEscaper.escapeLine(redactor.apply(text)));
    }

    List<String> factsAsMarkdown(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> "- **" + fact.getKey() + ":** " + codeSpan(fact.getValue()))
                .toList();
    }

    List<String> factsAsHtml(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> "<dt>" + fact.getKey() + "</dt><dd>" + htmlText(fact.getValue()) + "</dd>")
                .toList();
    }

    /// Returns one self-contained page that loads nothing and runs no script.
    static List<String> htmlPage(String title, List<String> body) {
        var lines = new ArrayList<>(List.of(
                "<!doctype html>",
                "<html lang=\"en\"><head><meta charset=\"utf-8\"><title>" + escapeHtml(title) + "</title>",
                "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">",
                "<meta http-equiv=\"Content-Security-Policy\""
                        + " content=\"default-src 'none'; img-src data:; style-src 'unsafe-inline'\">",
                "<style>" + readStylesheet() + "</style></head><body>"));
        lines.addAll(body);
        lines.add(lines.removeLast() + "</body></html>");
        return lines;
    }

    private static String readStylesheet() {
        try (var file = Objects.requireNonNull(ExportMarkup.class.getResourceAsStream("page.css"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String htmlHeading(int level, String text) {
        return "<h" + level + ">" + escapeHtml(text) + "</h" + level + ">";
    }

    static List<String> preformatted(List<String> lines) {
        var block = new ArrayList<String>();
        block.add("<pre>");
        lines.forEach(line -> block.add(escapeHtml(line)));
        block.add("</pre>");
        return block;
    }

    static String escapeHtml(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
