package dev.quorate.core.intake;

import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ChangeLogState;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.RestorePoint;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.detect.survey.Survey;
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
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The answer to `changes`. It must fit one message in every chat: what overflows goes into a file, which is not
/// private.
///
/// - `commandSuffix`: names the cluster where the room has several
public record ChangesReport(
        ChangesQuestion question, ClusterName cluster, String commandSuffix, SnapshotProvider snapshots) {
    private static final int MAX_LENGTH = 2300;
    /// The part of it that is kept for the sentences after the deletions.
    private static final int ENDING_LENGTH = 350;

    private static final int MAX_PREFIXES = 6;
    private static final int MAX_PREFIX_LENGTH = 40;
    private static final int MAX_NAME_LENGTH = 70;
    private static final int MAX_PATTERN_LENGTH = 200;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    public boolean hasLog() {
        return log().isOn() || !log().spans().isEmpty();
    }

    public Report readLog(Instant now) {
        var times = question.times();
        var from = times.isEmpty() ? now.minus(question.length()) : toInstant(times.getFirst(), now);
        var to = times.size() < 2 ? now : toInstant(times.getLast(), now);
        if (from.isAfter(now)) {
            return reportNothing(
                    Utc.day(from) + " is in the future. I read times in UTC, and it is " + Utc.clock(now) + " now.");
        }
        if (to.isBefore(from)) {
            return reportNothing("The end, " + Utc.day(to) + ", is before the start, " + Utc.day(from) + ".");
        }
        var end = to.isAfter(now) ? now : to;
        try {
            return report(from, end, snapshots.summarizeChanges(cluster, wanted(), from, end));
        } catch (IOException e) {
            return reportNothing("I could not read the change log of " + cluster + ": " + e.getMessage() + ".");
        }
    }

    /// For a cluster without a change log. `seen` has its snapshots.
    public Report readHistory(ClusterState seen) {
        var rows = new ArrayList<Row>();
        try {
            var history = snapshots.summarizeHistory(cluster, wanted());
            var summary = history.summary();
            rows.add(describe(summary, " between revisions " + history.after() + " and " + history.last()));
            rows.add(Row.text("I keep no change log, so this is from etcd's own history, which has no times."
                    + (history.after() > 1
                            ? " I cannot see what was deleted up to revision " + history.after() + "."
                            : "")));
            addPrefixes(summary.prefixes(), rows);
            if (!summary.deletions().isEmpty()) {
                rows.add(Row.text("Ask soon, because the next compaction removes the deleted keys from that history."));
                addDeletions(summary, rows);
                return finish(rows);
            }
        } catch (IOException e) {
            rows.add(Row.headline("I cannot see which keys of " + cluster + " were deleted."));
            rows.add(Row.text("I keep no change log, and could not read etcd's own history: " + e.getMessage() + "."));
        }
        Survey.chooseRestore(seen)
                .map(choice -> choice.best().snapshot())
                .ifPresentOrElse(
                        snapshot -> {
                            rows.add(Row.text("If the keys were there at " + Utc.day(snapshot.at())
                                    + ", my snapshot of that time has them; `snapshots` lists older"
                                    + " ones. This brings back the missing ones, also any that were"
                                    + " deleted on purpose, and overwrites nothing:"));
                            rows.add(toRow(BotCommand.restoreKeys(wanted(), snapshot.fileName())));
                        },
                        () -> rows.add(Row.text("I have no snapshot to bring keys back from.")));
        return finish(rows);
    }

    private ChangeLogState log() {
        return snapshots.scheduleState(cluster).changeLog();
    }

    private KeyPattern wanted() {
        return shorten(question.keys().orElse(KeyPattern.ALL), MAX_PATTERN_LENGTH);
    }

    private static Instant toInstant(String word, Instant now) {
        return ((RestorePoint.AtTime) RestorePoint.parse(word, now).orElseThrow()).time();
    }

    private Report reportNothing(String headline) {
        return Report.of(List.of(Row.headline(headline), Row.text(String.join(" ", log().describeSpans()))));
    }

    private Report report(Instant from, Instant to, ChangeSummary summary) {
        var isOneDay = Utc.date(from).equals(Utc.date(to));
        var rows = new ArrayList<Row>();
        rows.add(describe(summary, " from " + Utc.day(from) + " to " + (isOneDay ? Utc.clock(to) : Utc.day(to))));
        var isCovered = log().spans().stream()
                .anyMatch(span -> !span.first().at().isAfter(from)
                        && (span.isGrowing() || !span.last().at().isBefore(to)));
        if (!summary.isComplete()) {
            rows.add(Row.text("A file of the log is damaged, so some changes are missing."));
        } else if (!isCovered) {
            rows.add(Row.text("My log does not cover all of that time. "
                    + log().describeSpans().getFirst()));
        }
        addPrefixes(summary.prefixes(), rows);
        var end = rows.size();
        if (summary.deletions().isEmpty()) {
            rows.add(Row.text("If keys are missing, " + BotCommand.DIAGNOSE + " checks whether etcd has lost data,"
                    + " and `changes 7d` looks further back, at all keys."));
        } else {
            addDeletions(summary, rows);
        }
        var byTime = describeSlices(summary.slices(), Duration.between(from, to).toDays() < 1 ? TIME : DAY);
        if (question.keys().isEmpty() && !summary.slices().isEmpty() && measure(rows) + measure(byTime) <= MAX_LENGTH) {
            rows.addAll(end, byTime);
        }
        return finish(rows);
    }

    /// It says what was found, and not what happened: the source may lack a part of that time.
    private Row describe(ChangeSummary summary, String when) {
        var deletions =
                summary.deletionCount() == 0 ? "no deletion" : Amounts.count(summary.deletionCount(), "deletion");
        var writes = summary.prefixes().stream()
                .mapToLong(ChangeSummary.Prefix::written)
                .sum();
        var found = question.keys().isPresent()
                ? deletions + " of these keys"
                : Amounts.count(writes, "write") + " and " + deletions;
        return Row.headline("I found " + found + " in " + cluster + when + ".");
    }

    private void addPrefixes(List<ChangeSummary.Prefix> all, List<Row> rows) {
        if (question.keys().isPresent()) {
            rows.add(Row.text("I looked at " + wanted() + ", without the keys that had a lease."));
            return;
        }
        all.stream()
                .limit(MAX_PREFIXES)
                .forEach(one -> rows.add(toRow(TextEscaper.truncate(one.name(), MAX_PREFIX_LENGTH), one)));
        all.stream()
                .skip(MAX_PREFIXES)
                .reduce(ChangeSummary.Prefix::plus)
                .ifPresent(rest -> rows.add(
                        toRow(Amounts.count(all.size() - MAX_PREFIXES, "other prefix", "other prefixes"), rest)));
    }

    private static List<Row> describeSlices(List<ChangeSummary.Slice> slices, DateTimeFormatter format) {
        var rows = new ArrayList<>(List.of(Row.text("By time, in UTC:")));
        slices.forEach(slice -> rows.add(Row.columns(
                format.format(slice.from()) + ", revisions " + slice.firstRevision() + "-" + slice.lastRevision() + ": "
                        + slice.written() + " written, " + slice.deleted() + " deleted")));
        return rows;
    }

    /// Adds as many as fit, and always the most important one.
    private void addDeletions(ChangeSummary summary, List<Row> rows) {
        summary.joinLargestWithItsNamespace().ifPresent(all -> {
            rows.add(
                    Row.text("Several kinds of objects of one namespace were deleted together. This brings them back in"
                            + " one plan:"));
            rows.add(toRows(all).getLast());
        });
        var room = MAX_LENGTH - ENDING_LENGTH - measure(rows);
        var shown = new ArrayList<ChangeSummary.Deletion>();
        for (var deletion : summary.deletions()) {
            room -= measure(toRows(deletion));
            if (room >= 0 || shown.isEmpty()) {
                shown.add(deletion);
            }
        }
        shown.sort(ChangeSummary.Deletion.NEWEST_FIRST);
        shown.forEach(deletion -> rows.addAll(toRows(deletion)));
        var hidden = summary.deletionCount() - shown.size();
        if (hidden > 0) {
            rows.add(Row.text(
                    "These are the newest and the largest. To see the other " + hidden + ", name a longer prefix"
                            + (hasLog()
                                    ? " or a shorter time, as in `changes PREFIX 03:00 to 03:10`."
                                    : ": `changes PREFIX`.")));
        }
        rows.add(Row.text("`restore keys` asks for a plan. It overwrites nothing, and no member stops."));
    }

    private List<Row> toRows(ChangeSummary.Deletion deletion) {
        var names = deletion.names().stream()
                .map(name -> shorten(name, MAX_NAME_LENGTH).toString())
                .collect(Collectors.joining(", "));
        var when = hasLog() ? Utc.day(deletion.at()) : "After revision " + deletion.before();
        RestorePoint point = new RestorePoint.AtRevision(deletion.before());
        var spans = log().findSpansWith(point).size();
        // After a rollback, only the time tells the two histories apart.
        if (spans > 1) {
            point = new RestorePoint.AtTime(deletion.at().minusMillis(1));
        }
        return List.of(
                Row.text(when + ": " + Amounts.count(deletion.count(), "key")
                        + (deletion.count() > deletion.names().size() ? ", such as " : ", ") + names + "."
                        + (hasLog() && spans == 0 ? " My log cannot go back that far, but etcd's history may." : "")),
                toRow(BotCommand.restoreKeys(shorten(deletion.keys(), MAX_PATTERN_LENGTH), point.word())));
    }

    /// Returns the pattern, or the longest prefix of it whose word is short enough.
    private static KeyPattern shorten(KeyPattern keys, int maxLength) {
        var shorter = keys;
        while (shorter.word().length() > maxLength) {
            var length = Math.min(shorter.key().length(), maxLength) - 1;
            shorter = new KeyPattern(shorter.key().substring(0, length), true);
        }
        return shorter;
    }

    private static int measure(List<Row> rows) {
        return Report.of(rows).text().length() + 1;
    }

    private Row toRow(BotCommand command) {
        return Row.command(command.typed() + commandSuffix);
    }

    /// Chats show these rows as a list, and not aligned, so each names its numbers.
    private static Row toRow(String name, ChangeSummary.Prefix counts) {
        return Row.columns(name + ": " + counts.written() + " written, " + counts.deleted() + " deleted"
                + (counts.expired() == 0 ? "" : ", " + counts.expired() + " expired"));
    }

    /// The sender of a report adds the cluster to its buttons.
    private Report finish(List<Row> rows) {
        return Report.of(rows)
                .offering(rows.stream()
                        .filter(row -> row.style() == Report.Style.COMMAND)
                        .map(row -> row.text().substring(0, row.text().length() - commandSuffix.length()))
                        .toList());
    }
}
