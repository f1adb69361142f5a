package dev.quorate.core.intake;

import dev.quorate.core.changelog.ChangeEntry;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ChangeLogState;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.RestorePoint;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.database.ChangeKind;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.IoErrorText;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The answer to `changes`. It must fit one message in every chat: what overflows goes into a file, which is not
/// private.
///
/// - `commandSuffix`: names the cluster where the room has several
public record ChangesReport(
        ChangesQuestion question, ClusterName cluster, String commandSuffix, SnapshotProvider snapshots) {
    private static final int MAX_LENGTH = 2300;
    /// The part of it that is kept for the sentences after the entries.
    private static final int ENDING_LENGTH = 350;

    /// The part that is kept for the counts, where no key is named.
    private static final int PREFIXES_LENGTH = 750;

    private static final int MAX_PREFIXES = 6;
    private static final int MAX_PREFIX_LENGTH = 40;
    private static final int MAX_ENTRIES = 5;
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
            return reportNothing(Utc.day(from) + " is in the future. A time without a zone is in UTC, where it is now "
                    + Utc.clock(now) + ".");
        }
        if (to.isBefore(from)) {
            return reportNothing("The end, " + Utc.day(to) + ", is before the start, " + Utc.day(from) + ".");
        }
        var end = to.isAfter(now) ? now : to;
        try {
            return report(from, end, now, snapshots.summarizeChanges(cluster, wanted(), question.kinds(), from, end));
        } catch (IOException e) {
            return reportNothing("I could not read the change log of " + cluster + ": " + e.getMessage() + ".");
        }
    }

    /// For a cluster without a change log. The snapshots are compared if etcd's history has nothing to undo, or if
    /// the question names a time.
    public Report readHistory() {
        var rows = new ArrayList<Row>();
        var source = "I keep no change log, and ";
        var hasAnswer = false;
        try {
            var history = snapshots.summarizeHistory(cluster, wanted(), question.kinds());
            var entries = history.summary().entries();
            hasAnswer = entries.ranked().stream().anyMatch(one -> one.undo().hasCommand() && !one.isBusy());
            rows.add(describe(history.summary(), " between revisions " + history.after() + " and " + history.last()));
            addEntries(entries, entry -> "Revision " + (entry.span().before() + 1), rows);
            addPrefixes(history.summary().prefixes(), rows);
            source += "etcd's own history has no times."
                    + (entries.count() > 0
                            ? " The next compaction removes the earlier values, so act soon, or ask "
                                    + BotCommand.SAVE_SNAPSHOT + " now."
                            : "");
        } catch (IOException e) {
            rows.add(Row.headline("I cannot see the last changes of " + cluster + "."));
            source += "could not read etcd's own history: " + e.getMessage() + ".";
        }

        if (!hasAnswer || (question.keys().isPresent() && !question.period().isEmpty())) {
            source += addSnapshots(rows, hasAnswer);
        } else if (question.keys().isPresent()) {
            source += " Add `7d` to have my snapshots compared too.";
        }
        rows.add(Row.text(source));
        return finish(rows);
    }

    /// Returns a sentence with a leading space on what was compared.
    private String addSnapshots(List<Row> rows, boolean hasAnswer) {
        try {
            var result = snapshots.compareSnapshots(cluster, wanted(), question.kinds());
            var found = new ArrayList<Row>();
            for (var one : result.found().stream()
                    .filter(one -> one.entry().undo().hasCommand())
                    .toList()) {
                var when = "Between " + Utc.day(one.earlier().at()) + " and "
                        + one.later().map(later -> Utc.day(later.at())).orElse("now");
                var next = toRows(
                        when, one.entry(), one.earlier().fileName(), one.later().map(Snapshot::fileName));
                if (measure(hasAnswer ? rows : List.of()) + measure(found) + measure(next)
                        <= MAX_LENGTH - ENDING_LENGTH) {
                    found.addAll(next);
                }
            }
            if (!found.isEmpty() && !hasAnswer) {
                rows.clear();
                rows.add(Row.headline("My snapshots of " + cluster + " show changes of " + wanted().word() + "."));
            }
            rows.addAll(found);
            return result.oldest()
                    .map(oldest -> " I compared my snapshots back to " + Utc.day(oldest.at())
                            + (found.isEmpty()
                                    ? ", and found nothing to undo."
                                    : ". They cannot tell a mistake from the other changes of its time."))
                    .orElse(" I have no snapshot to compare.");
        } catch (IOException e) {
            return " I cannot compare my snapshots: " + IoErrorText.describe(e) + ".";
        }
    }

    private ChangeLogState log() {
        return snapshots.scheduleState(cluster).changeLog();
    }

    private KeyPattern wanted() {
        return ChangeEntryText.shorten(question.keys().orElse(KeyPattern.ALL), MAX_PATTERN_LENGTH);
    }

    private static Instant toInstant(String word, Instant now) {
        return ((RestorePoint.AtTime) RestorePoint.parse(word, now).orElseThrow()).time();
    }

    private Report reportNothing(String headline) {
        return Report.of(List.of(Row.headline(headline), Row.text(String.join(" ", log().describeSpans()))));
    }

    private Report report(Instant from, Instant to, Instant now, ChangeSummary summary) {
        var isOneDay = Utc.date(from).equals(Utc.date(to));
        var rows = new ArrayList<Row>();
        var when = question.times().isEmpty()
                ? " in the last " + Amounts.inWords(question.length()).replaceFirst("^1 (?=\\S+$)", "")
                : " from " + Utc.day(from) + " to " + (isOneDay ? Utc.clock(to) : Utc.day(to));
        rows.add(describe(summary, when));
        addEntries(summary.entries(), entry -> describeTime(entry.span().at(), now), rows);
        addPrefixes(summary.prefixes(), rows);

        var ending = new ArrayList<Row>();
        var isCovered = log().spans().stream()
                .anyMatch(span -> !span.first().at().isAfter(from)
                        && (span.isGrowing() || !span.last().at().isBefore(to)));
        if (!summary.isComplete()) {
            ending.add(Row.text("A file of the log is damaged, so some changes are missing."));
        } else if (!isCovered) {
            ending.add(Row.text("My log does not cover all of that time. "
                    + log().describeSpans().getFirst()));
        }
        if (summary.entries().count() == 0) {
            ending.add(Row.text("Keys with a lease do not count. If keys are missing, " + BotCommand.DIAGNOSE
                    + " checks whether etcd has lost data, and `changes 7d` looks further back, at all keys."));
        }

        var byTime = describeSlices(summary.slices(), Duration.between(from, to).toDays() < 1 ? TIME : DAY);
        if (question.keys().isEmpty()
                && !summary.slices().isEmpty()
                && measure(rows) + measure(ending) + measure(byTime) <= MAX_LENGTH) {
            rows.addAll(byTime);
        }
        rows.addAll(ending);
        return finish(rows);
    }

    private static String describeTime(Instant at, Instant now) {
        return (Utc.date(at).equals(Utc.date(now)) ? Utc.clock(at) : Utc.day(at)) + ", "
                + Amounts.roughly(Duration.between(at, now)) + " ago";
    }

    /// It says what was found, and not what happened: the source may lack a part of that time.
    private Row describe(ChangeSummary summary, String when) {
        var noun = question.kinds().equals(Set.of(ChangeKind.DELETED)) ? "deletion" : "change";
        var count = summary.entries().count();
        var entries = count == 0 ? "no " + noun : Amounts.count(count, noun);
        var writes = summary.prefixes().stream()
                .mapToLong(ChangeSummary.Prefix::written)
                .sum();
        var found = question.keys().isPresent()
                ? entries + " of " + wanted().word()
                : entries + " and " + Amounts.count(writes, "write");
        return Row.headline("I found " + found + " in " + cluster + when + ".");
    }

    private void addPrefixes(List<ChangeSummary.Prefix> all, List<Row> rows) {
        if (question.keys().isPresent() || all.isEmpty()) {
            return;
        }
        rows.add(Row.text("By prefix; `changes PREFIX` also lists the writes:"));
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
    private void addEntries(ChangeSummary.Entries entries, Function<ChangeEntry, String> when, List<Row> rows) {
        var joined = entries.joinLargestWithItsNamespace();
        joined.ifPresent(all -> {
            rows.add(
                    Row.text("Several kinds of objects of one namespace were deleted together. This brings them back in"
                            + " one plan:"));
            rows.add(toRows("", all).getLast());
        });

        var room = MAX_LENGTH - ENDING_LENGTH - (question.keys().isPresent() ? 0 : PREFIXES_LENGTH) - measure(rows);
        var shown = new ArrayList<ChangeEntry>();
        for (var entry : entries.ranked()) {
            room -= measure(toRows(when.apply(entry), entry));
            if (shown.isEmpty() || (room >= 0 && shown.size() < MAX_ENTRIES)) {
                shown.add(entry);
            }
        }
        shown.sort(Comparator.comparing(ChangeEntry::isBusy).thenComparing(ChangeEntry.NEWEST_FIRST));
        shown.forEach(entry -> rows.addAll(toRows(when.apply(entry), entry)));

        if (question.keys().isPresent() && joined.isEmpty() && entries.burst().isPresent()) {
            var burst = entries.burst().get();
            var together = List.of(
                    Row.text(when.apply(burst) + ", all together: " + new ChangeEntryText(burst).describeCounts()
                            + ". If one script did all that:"),
                    toRows("", burst).getLast());
            rows.addAll(measure(rows) + measure(together) <= MAX_LENGTH - ENDING_LENGTH ? together : List.of());
        }
        var hidden = entries.count() - shown.size();
        if (hidden > 0) {
            rows.add(Row.text(
                    "These are the newest and the largest. To see the other " + hidden + ", name a longer prefix"
                            + (hasLog()
                                    ? " or a shorter time, as in `changes PREFIX 03:00 to 03:10`."
                                    : ": `changes PREFIX`.")));
        }
    }

    private List<Row> toRows(String when, ChangeEntry entry) {
        var span = entry.span();
        RestorePoint from = new RestorePoint.AtRevision(span.before());
        RestorePoint to = new RestorePoint.AtRevision(span.last());
        var spans = log().findSpansWith(from).size();

        // After a rollback, only the time tells the two histories apart.
        if (spans > 1 || log().findSpansWith(to).size() > 1) {
            from = new RestorePoint.AtTime(span.at().minusMillis(1));
            to = new RestorePoint.AtTime(span.end());
        }
        // What is known of the spans lags a moment behind the log.
        var isTooOld = spans == 0
                && log().spans().stream()
                        .anyMatch(one -> span.before() < one.first().revision());
        var source = isTooOld ? ", before my oldest snapshot, so only etcd's history may have it" : "";
        return toRows(when + source, entry, from.word(), Optional.of(to.word()));
    }

    private List<Row> toRows(String when, ChangeEntry entry, String from, Optional<String> to) {
        var text = Row.text(when + ": " + new ChangeEntryText(entry).describe());
        var keys = ChangeEntryText.shorten(entry.keys(), MAX_PATTERN_LENGTH);
        return entry.undo().hasCommand()
                ? List.of(text, toRow(entry.toRequest(keys, from, to).command()))
                : List.of(text);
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
