package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// `logs MEMBER`: the line with which etcd last ended, the last errors and the last lines.
/// All that was read is in the file.
record LogsQuestion() implements Question {
    /// Both parts together must fit one message in every chat: what overflows goes into a file, which is not private.
    private static final int MAX_ERROR_CHARS = 1_100;

    private static final int MAX_TAIL_CHARS = 700;
    private static final int LINE_MARKUP_CHARS = "| ``\n".length();

    @Override
    public Phrase phrase() {
        return Phrase.of("logs X:MEMBER");
    }

    @Override
    public String summary() {
        return "the end of a member's log";
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.VITALS);
    }

    @Override
    public boolean isConfidential() {
        return true;
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var target = member.orElseThrow();
        return HostFinder.find(seen, target)
                .map(host -> seen.exam().log(host).isEmpty()
                        ? reportNoLogLines(host, seen)
                        : reportLogLines(host, seen.exam().log(host)))
                .orElseGet(() -> Report.of(List.of(UnknownHostText.of(seen, target))));
    }

    private static Report reportNoLogLines(Address host, ClusterState seen) {
        var why = seen.host(host).orElse(null) instanceof HostView.Unreached unreached
                ? "I cannot reach the host: " + unreached.why() + "."
                : seen.exam().of(host).isPresent()
                        ? "I found no log lines from etcd there."
                        : "I could not inspect the host.";
        return Report.of(List.of(
                        Row.headline("I have no log of " + host + "."),
                        Row.text(why),
                        Row.text("To see what else I know about it, ask me:"),
                        Row.command("diagnose " + host)))
                .offering(List.of("diagnose " + host));
    }

    private static Report reportLogLines(Address host, List<LogLine> log) {
        var errors = log.stream().filter(LogLine::isTrouble).toList();
        var rows = new ArrayList<Row>();
        rows.add(Row.headline("Log of " + host + ": " + (errors.isEmpty() ? "none" : errors.size()) + " of the last "
                + log.size() + " lines "
                + Amounts.plural(errors.size(), "is an error or a warning.", "are errors or warnings.")));
        var fatal = FatalLine.in(log);
        var left = MAX_ERROR_CHARS;
        if (fatal.isPresent()) {
            var ending = List.of(
                    Row.text("The last fatal line, logged at "
                            + Utc.day(fatal.get().at()) + ":"),
                    Row.quote(formatLine(fatal.get())),
                    Row.text("The last errors and warnings:"));
            var others = errors.stream()
                    .filter(line -> !line.gist().equals(fatal.get().gist()))
                    .toList();
            rows.addAll(others.isEmpty() ? ending.subList(0, 2) : ending);
            left -= ending.stream()
                    .mapToInt(row -> row.text().length() + LINE_MARKUP_CHARS)
                    .sum();
            errors = others;
        }
        rows.addAll(quoteNewest(errors, left));
        rows.add(Row.text("The log ends on " + Utc.day(log.getLast().at()) + " with:"));
        rows.addAll(quoteNewest(log, MAX_TAIL_CHARS));
        var whole = log.stream()
                .map(line -> (line.isTrouble() ? "! " : "  ") + Utc.day(line.at()) + "  " + sourcePrefix(line)
                        + line.text() + "\n")
                .collect(Collectors.joining());
        return Report.of(rows)
                .offering(List.of("diagnose " + host))
                .attaching(new Report.Attachment(
                        "log-" + host.value().replace(':', '-') + ".txt", "Log of " + host, whole));
    }

    /// The newest lines that fit, oldest first. A crash loop repeats itself, so each message is shown once.
    private static List<Row> quoteNewest(List<LogLine> lines, int characters) {
        var rows = new ArrayList<Row>();
        var shown = new HashSet<String>();
        var left = characters;
        for (var line : lines.reversed()) {
            if (shown.add(line.gist())) {
                var text = formatLine(line);
                left -= text.length() + LINE_MARKUP_CHARS;
                if (left < 0) {
                    break;
                }
                rows.addFirst(Row.quote(text));
            }
        }
        return rows;
    }

    private static String formatLine(LogLine line) {
        return Utc.clock(line.at()) + "  " + sourcePrefix(line) + line.gist();
    }

    private static String sourcePrefix(LogLine line) {
        return line.source() == LogLine.Source.ETCD ? "" : line.source().name().toLowerCase(Locale.ROOT) + ": ";
    }
}
