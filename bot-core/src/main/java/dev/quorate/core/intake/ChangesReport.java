package dev.quorate.core.intake;

import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ChangeLogState;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.RestorePoint;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.snapshot.SnapshotProvider;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/// The answer to `changes`. It must fit one message in every chat: what overflows goes into a file, which is not
/// private.
public final class ChangesReport {
    private static final int MAX_PREFIXES = 6;
    private static final int MAX_PREFIX_LENGTH = 40;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private ChangesReport() {}

    public static Report of(ChangesQuestion question, ClusterName cluster, SnapshotProvider snapshots, Instant now) {
        var log = snapshots.scheduleState(cluster).changeLog();
        if (!log.isOn() && log.spans().isEmpty()) {
            return reportNothing("I cannot show the changes of " + cluster + ".", log);
        }
        var times = question.times();
        var from = times.isEmpty() ? now.minus(question.length()) : toInstant(times.getFirst(), now);
        var to = times.size() < 2 ? now : toInstant(times.getLast(), now);
        if (from.isAfter(now)) {
            return reportNothing(
                    Utc.day(from) + " is in the future. I read times in UTC, and it is " + Utc.clock(now) + " now.",
                    log);
        }
        if (to.isBefore(from)) {
            return reportNothing("The end, " + Utc.day(to) + ", is before the start, " + Utc.day(from) + ".", log);
        }
        var end = to.isAfter(now) ? now : to;
        try {
            return report(cluster, from, end, snapshots.summarizeChanges(cluster, from, end), log);
        } catch (IOException e) {
            return reportNothing("I could not read the change log of " + cluster + ": " + e.getMessage() + ".", log);
        }
    }

    private static Instant toInstant(String word, Instant now) {
        return ((RestorePoint.AtTime) RestorePoint.parse(word, now).orElseThrow()).time();
    }

    private static Report reportNothing(String headline, ChangeLogState log) {
        return Report.of(List.of(Row.headline(headline), Row.text(String.join(" ", log.describeSpans()))));
    }

    private static Report report(
            ClusterName cluster, Instant from, Instant to, ChangeSummary summary, ChangeLogState log) {
        var isOneDay = Utc.date(from).equals(Utc.date(to));
        var when = " from " + Utc.day(from) + " to " + (isOneDay ? Utc.clock(to) : Utc.day(to));
        var isCovered = summary.isComplete()
                && log.spans().stream()
                        .anyMatch(span -> !span.first().at().isAfter(from)
                                && (span.isGrowing() || !span.last().at().isBefore(to)));
        if (summary.slices().isEmpty()) {
            return reportNothing(
                    isCovered
                            ? "No key of " + cluster + " changed" + when + "."
                            : "I have no changes of " + cluster + when
                                    + ", but my log does not cover all of that time.",
                    log);
        }
        var rows = new ArrayList<Row>();
        rows.add(Row.headline(cluster + " had "
                + Amounts.count(sum(summary.slices(), ChangeSummary.Slice::written), "write") + " and "
                + Amounts.count(sum(summary.slices(), ChangeSummary.Slice::deleted), "deleted key") + when + "."));
        if (!isCovered) {
            rows.add(Row.text(
                    summary.isComplete()
                            ? "My log does not cover all of that time. "
                                    + log.describeSpans().getFirst()
                            : "A file of the log is damaged, so some changes are missing."));
        }
        var format = Duration.between(from, to).toDays() < 1 ? TIME : DAY;
        addPrefixes(summary.prefixes(), rows);
        rows.add(Row.text("By time, in UTC:"));
        summary.slices()
                .forEach(slice -> rows.add(formatRow(
                        slice.written(),
                        slice.deleted(),
                        format.format(slice.from()) + ", revisions " + slice.firstRevision() + "-"
                                + slice.lastRevision())));
        if (!summary.deletions().isEmpty()) {
            rows.add(Row.text("The largest deletions:"));
            summary.deletions()
                    .forEach(one -> rows.add(Row.columns(format.format(one.at()) + ", after revision " + one.before()
                            + ": " + Amounts.count(one.keys(), "key") + ", many under " + shorten(one.prefix()))));
        }
        return addNextStep(summary, log, rows);
    }

    private static void addPrefixes(List<ChangeSummary.Prefix> all, List<Row> rows) {
        rows.add(Row.text("By prefix:"));
        all.stream()
                .limit(MAX_PREFIXES)
                .forEach(one -> rows.add(formatRow(one.written(), one.deleted(), shorten(one.name()))));
        var rest = all.stream().skip(MAX_PREFIXES).toList();
        if (!rest.isEmpty()) {
            rows.add(formatRow(
                    sum(rest, ChangeSummary.Prefix::written),
                    sum(rest, ChangeSummary.Prefix::deleted),
                    Amounts.count(rest.size(), "other prefix", "other prefixes")));
        }
    }

    private static Report addNextStep(ChangeSummary summary, ChangeLogState log, List<Row> rows) {
        var largest = summary.deletions().stream().max(Comparator.comparingLong(ChangeSummary.Deletion::keys));
        var point = new RestorePoint.AtRevision(largest.map(ChangeSummary.Deletion::before)
                .orElseGet(() -> summary.slices().getFirst().firstRevision() - 1));
        var canRestore = !log.findSpansWith(point).isEmpty();
        var what = largest.isPresent() ? "the largest deletion" : "these changes";
        var command = canRestore ? "preview " + BotCommand.restore(point).typed() : "snapshots";
        rows.add(Row.text(
                canRestore
                        ? "To see what it would take to go back before " + what + ":"
                        : "My log cannot go back before " + what + ". To see what I can restore:"));
        rows.add(Row.command(command));
        return Report.of(rows).offering(List.of(command));
    }

    private static <T> long sum(List<T> items, ToLongFunction<T> count) {
        return items.stream().mapToLong(count).sum();
    }

    private static String shorten(String prefix) {
        return TextEscaper.truncate(prefix, MAX_PREFIX_LENGTH);
    }

    /// Chats show these rows as a list, and not aligned, so each names its numbers.
    private static Row formatRow(long written, long deleted, String what) {
        return Row.columns(what + ": " + written + " written, " + deleted + " deleted");
    }
}
