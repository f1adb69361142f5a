package dev.quorate.deploy.check;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.chat.console.FindingsJson;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.notice.PodNameShortener;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.upgrade.ReleaseReport;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One line of `quorate check`. `instead` says what to do, and is empty if nothing needs doing. `block` holds
/// further lines of that advice, such as commands to paste.
public record CheckLine(Level level, String what, String instead, List<Finding> causes, List<String> block) {
    /// A FAIL makes the whole check fail.
    public enum Level {
        OK,
        WARN,
        FAIL;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public CheckLine {
        what = TextEscaper.escapeLine(what);
        instead = TextEscaper.escapeLine(instead);
        block = block.stream().map(TextEscaper::escapeLine).toList();
    }

    public static CheckLine of(Level level, String what, String instead) {
        return new CheckLine(level, what, instead, List.of(), List.of());
    }

    /// A finding of `diagnose`. It only warns: what keeps the bot from working has a check of its own.
    static CheckLine of(ClusterName cluster, Finding cause) {
        return of("cluster " + cluster, cause);
    }

    static CheckLine of(String about, Finding cause) {
        return new CheckLine(
                Level.WARN,
                about + ": " + cause.summary(),
                cause.cures().isEmpty() ? "" : FindingText.firstCure(cause),
                List.of(cause),
                List.of());
    }

    /// An old, vulnerable or unknown release only warns, because the bot works with it.
    public static List<CheckLine> ofReleases(ClusterName cluster, List<ReleaseReport> reports) {
        return reports.stream()
                .map(report -> CheckLine.of(
                        report.isWarning() ? Level.WARN : Level.OK,
                        "cluster " + cluster + ": " + report.text() + " " + ReleaseReport.KNOWLEDGE,
                        report.advice()))
                .toList();
    }

    public static CheckLine ok(String what) {
        return CheckLine.of(Level.OK, what, "");
    }

    public static CheckLine warn(String what, String instead) {
        return CheckLine.of(Level.WARN, what, instead);
    }

    public static CheckLine fail(String what, String instead) {
        return CheckLine.of(Level.FAIL, what, instead);
    }

    public CheckLine withPodNames(PodNames names) {
        return new CheckLine(
                level, names.shorten(what), names.shorten(instead), new PodNameShortener(names).shorten(causes), block);
    }

    public boolean isFailure() {
        return level == Level.FAIL;
    }

    public String format() {
        return String.format(Locale.ROOT, "%-4s  %s%s", level.word(), what, instead.isEmpty() ? "" : "  - " + instead)
                + block.stream().map("\n      "::concat).collect(Collectors.joining());
    }

    public ObjectNode toJson(Instant at) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("at", at.toString())
                .put("kind", "finding")
                .put("state", level.word())
                .put("text", what)
                .put(
                        "instead",
                        Stream.concat(Stream.of(instead), block.stream()).collect(Collectors.joining("\n")));
        return FindingsJson.add(json, causes);
    }
}
