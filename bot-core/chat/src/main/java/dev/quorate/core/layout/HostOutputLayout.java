package dev.quorate.core.layout;

import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.ParsedLine;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.TextEscaper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Lays out lines of a host's journal. They get a gutter prefix and separate messages, so that none can be mistaken
/// for the bot's own text. No message names the file with all lines, because its upload may fail.
///
/// `about` names the run, the step, the host and the unit; the lines in `about` are ignored.
public final class HostOutputLayout {
    private static final int MAX_LINE_CHARS = 240;
    private static final int MAX_LIVE_LINES = 15;
    private static final LogPattern ERROR_PATTERN =
            LogPattern.of("^").atLeast(ParsedLine.Level.ERROR).or(LogPattern.of("Failed (?:to|with) ", "status=[1-9]"));
    /// What a healthy etcd logs whenever it starts, stops or joins, in the words of 3.4 and of later versions.
    private static final LogPattern EXPECTED_PATTERN = LogPattern.of(
            "failed to find (member \\p{XDigit}+|remote peer) in cluster",
            "this is strongly discouraged!",
            "simple token is not cryptographically signed",
            "Running http and grpc server on single port",
            "failed to detect default host",
            "Deprecated '--logger=capnslog' flag",
            "lost (the )?TCP streaming connection with",
            "became inactive \\(message send to peer failed\\)",
            "failed to read \\p{XDigit}+ on stream [\\w ]+ \\(context canceled\\)");

    /// The milestones with which a start or a stop has succeeded.
    private static final LogPattern GOAL_PATTERN = LogPattern.of("ready to serve client requests", "^Stopped ");

    /// What systemd says when it starts or stops a unit, and what etcd says as it joins, serves and ends.
    private static final LogPattern MILESTONE_PATTERN = LogPattern.of(
                    "^(Starting|Started|Stopping|Stopped) ",
                    "Main process exited",
                    "elected leader \\p{XDigit}+ at term",
                    "became leader at term",
                    "ready to serve client requests",
                    "received (terminated )?signal")
            .orFrom("etcd v3.4.23 etcdserver/server.go", "finished applying incoming snapshot", "applied snapshot");

    static final int MAX_LIVE_CHARS = 2_600;

    private HostOutputLayout() {}

    /// Returns the one message that is edited while the step runs. `last` holds the latest lines, at least as many as
    /// the message shows; `total` counts all lines received.
    public static MessageLayout liveMessage(
            Notice.HostLines about, List<String> last, long total, MessageSizeLimits limits) {
        var shown = takeLast(
                last.stream().map(HostOutputLayout::withGutter).toList(),
                MAX_LIVE_LINES,
                Math.min(MAX_LIVE_CHARS, limits.output()));
        var heading = heading(about) + ": the last " + shown.size() + " of " + total + " lines.";
        return MessageLayout.ofHostOutput(heading(heading), shown, Optional.empty());
    }

    /// Returns the final message of a step: its [LogExcerpt], and a file with every line.
    public static MessageLayout excerpt(Notice.HostLines about, List<String> all, MessageSizeLimits limits) {
        var layout = excerpt(about, all, all.size(), limits);
        return layout.withFile(Optional.of(outputFile(about, all)));
    }

    /// Returns the excerpt for a file that is sent separately. `some` holds the first and the last of `total` lines,
    /// and errors and milestones in between.
    public static MessageLayout excerpt(
            Notice.HostLines about, List<String> some, long total, MessageSizeLimits limits) {
        var excerpt = LogExcerpt.of(some, limits.output());
        var heading = heading(about) + ": " + Amounts.count(total, "line") + "."
                + (some.stream().anyMatch(HostOutputLayout::isExpected) ? " Routine warnings are left out." : "")
                + LogExcerpt.describe(List.of(excerpt));
        return MessageLayout.ofHostOutput(heading(heading), excerpt.lines(), Optional.empty());
    }

    /// Decides by the levels of etcd's log, and systemd's words for a failure.
    public static boolean isError(String line) {
        return ERROR_PATTERN.matches(parse(line)) && !isExpected(line);
    }

    /// Whether the line tells how far a start or a stop of etcd has come.
    public static boolean isMilestone(String line) {
        return MILESTONE_PATTERN.matches(parse(line));
    }

    static boolean isGoal(String line) {
        return GOAL_PATTERN.matches(parse(line));
    }

    /// Whether the line only sounds like a fault.
    static boolean isExpected(String line) {
        var parsed = parse(line);
        return EXPECTED_PATTERN.matches(parsed) && !FatalLine.LOGGED_AS_FATAL.matches(parsed);
    }

    /// Only what is shown of a line counts.
    private static LogLine parse(String line) {
        return LogLine.ofEtcd(Instant.EPOCH, line.substring(0, Math.min(MAX_LINE_CHARS, line.length())));
    }

    /// Returns a key that is equal for lines that differ only in their numbers.
    public static String similarityKey(String line) {
        return TextEscaper.truncate(line, MAX_LINE_CHARS).replaceAll("\\d+", "");
    }

    /// Returns a file with every line, followed by the checksum of all lines.
    public static TextAttachment outputFile(Notice.HostLines about, List<String> all) {
        var text = new StringBuilder();
        all.forEach(line -> text.append(TextEscaper.escapeForChat(line)).append('\n'));
        var end = outputFileFooter(about, all.size(), Sha256.of(text.toString()));
        return new TextAttachment(end.fileName(), end.title(), text + end.text());
    }

    /// Returns the log file without the lines: its text is only the footer.
    public static TextAttachment outputFileFooter(Notice.HostLines about, long lines, String sha256) {
        var text = "# " + lines + " lines of " + TextEscaper.escapeForChat(about.unit()) + " on " + about.host()
                + "; SHA-256 of the lines above: " + sha256 + "\n";
        return new TextAttachment(fileName(about), TextEscaper.escapeLabel(heading(about)), text);
    }

    static Line heading(String text) {
        return Line.of(text).truncate(600);
    }

    private static List<Line> takeFitting(List<Line> lines, int remaining) {
        var shown = new ArrayList<Line>();
        var left = remaining;
        for (var line : lines) {
            left -= line.length() + 1;
            if (left < 0) {
                break;
            }
            shown.add(line);
        }
        return shown;
    }

    private static List<Line> takeLast(List<Line> lines, int most, int remaining) {
        return takeFitting(lines.reversed().stream().limit(most).toList(), remaining)
                .reversed();
    }

    static Line withGutter(String line) {
        return Line.of("| " + TextEscaper.truncate(TextEscaper.escapeForChat(line), MAX_LINE_CHARS)
                + (isExpected(line) ? " (routine)" : ""));
    }

    private static String heading(Notice.HostLines about) {
        return "Journal of " + about.unit() + " on " + about.host() + ", " + about.mark() + " of plan " + about.plan();
    }

    private static String fileName(Notice.HostLines about) {
        var host = new StringBuilder();
        about.host().value().chars().forEach(c -> host.append(c == ':' ? '-' : (char) c));
        var way = about.mark().isUndo() ? "-undo" : "";
        return "plan-" + about.plan() + "-step-" + about.mark().step() + way + "-" + host + ".log";
    }
}
