package dev.quorate.core.intake;

import com.google.common.collect.Comparators;
import dev.quorate.core.changelog.ChangeEntry;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.changelog.SnapshotComparer;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The answer to `changes`. It must fit one message in every chat: what overflows goes into a file, which is not
/// private.
///
/// - `commandSuffix`: names the cluster where the room has several
/// - `plansByRevision`: the ids of the bot's own plans, by the revisions that their runs have written
public record ChangesReport(
        ChangesQuestion question,
        ClusterName cluster,
        String commandSuffix,
        SnapshotProvider snapshots,
        Map<Long, String> plansByRevision) {
    private static final int MAX_LENGTH = 2300;

    /// The part of it that is kept for the sentence on the entries that have no room.
    private static final int HIDDEN_LENGTH = 150;

    private static final int MAX_PREFIXES = 6;
    private static final int MAX_PREFIX_LENGTH = 40;
    private static final int MAX_ENTRIES = 5;
    private static final int MAX_PATTERN_LENGTH = 200;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// An entry of any source, with its rows. `at` only gives the order, because not every source has times.
    private record Listed(ChangeEntry entry, Instant at, String when, List<Row> rows) {}

    /// A person takes the first command. That must not undo a heartbeat, or a repair that the bot has just made. A
    /// deleted namespace or CRD comes first, because controllers write much when it is installed again.
    private static final Comparator<Listed> ORDER = Comparator.comparing(
                    (Listed one) -> one.entry().isBusy())
            .thenComparing(one -> one.entry().plan().isPresent())
            .thenComparing(one -> !one.entry().bringsBackContainer())
            .thenComparing(Listed::at, Comparator.reverseOrder())
            .thenComparing(Listed::entry, ChangeEntry.NEWEST_FIRST);

    public boolean hasLog() {
        return log().isOn() || !log().spans().isEmpty();
    }

    /// Asks the change log, and for the time that it lacks etcd's history and the snapshots.
    public Report read(Instant now) {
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
        var end = Comparators.min(to, now);
        var query = new ChangeQuery(wanted(), question.kinds(), plansByRevision);
        var readable = ChangeLogState.OFF;
        var logged = ChangeSummary.EMPTY;
        var problem = "";
        try {
            logged = hasLog() ? snapshots.summarizeChanges(cluster, query, from, end) : logged;
            problem = logged.isComplete() ? "" : "A file of my change log is damaged, so some changes are missing. ";
            readable = log();
        } catch (IOException e) {
            problem = "I could not read my change log: " + e.getMessage() + ". ";
        }

        var unlogged = new UnloggedChanges(readable, from, end);
        unlogged.readHistory(snapshots, cluster, query);
        // Without a log, nobody can tell when a mistake happened, so the search goes on until it finds something.
        var looksFurther = !hasLog()
                && times.isEmpty()
                && unlogged.listHistoryEntries().stream()
                        .noneMatch(one -> one.undo().hasCommand() && !one.isBusy());
        unlogged.compareSnapshots(snapshots, cluster, query, looksFurther ? Instant.MIN : from, end);
        return report(new Time(from, end, now), logged, unlogged, problem);
    }

    /// The time that is asked for.
    private record Time(Instant from, Instant to, Instant now) {}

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

    /// `problem` is a sentence on the log with a trailing space, or empty.
    private Report report(Time time, ChangeSummary logged, UnloggedChanges unlogged, String problem) {
        var history = unlogged.history().map(ChangeSummary.OfHistory::summary).orElse(ChangeSummary.EMPTY);
        var listed = listByImportance(logged, unlogged, time.now());
        var count = listed.size()
                + logged.entries().countUnranked()
                + history.entries().countUnranked();
        var counted = hasLog() ? logged : history;
        var rows = new ArrayList<>(List.of(toHeadline(count, counted, time, unlogged, problem.isEmpty())));

        var prefixes = describePrefixes(counted.prefixes());
        var ending = Stream.of(problem + unlogged.describe(hasLog()), count == 0 ? describeNothing() : "")
                .filter(text -> !text.isEmpty())
                .map(text -> Row.text(text.strip()))
                .toList();
        var room = MAX_LENGTH - HIDDEN_LENGTH - measure(prefixes) - measure(ending);
        if (logged.entries().count() > 0) {
            addEntries(listed, count, logged.entries(), entry -> fromLog(entry, time.now()), rows, room);
        } else {
            addEntries(listed, count, history.entries(), entry -> fromHistory(entry, unlogged), rows, room);
        }
        rows.addAll(prefixes);

        var byTime = describeSlices(
                logged.slices(), Duration.between(time.from(), time.to()).toDays() < 1 ? TIME : DAY);
        if (question.keys().isEmpty()
                && !logged.slices().isEmpty()
                && measure(rows) + measure(ending) + measure(byTime) <= MAX_LENGTH) {
            rows.addAll(byTime);
        }
        rows.addAll(ending);
        return finish(rows);
    }

    private static String describeNothing() {
        return "Keys with a lease do not count. If keys are missing, " + BotCommand.DIAGNOSE
                + " checks whether etcd has lost data, and `changes 7d` looks further back, at all keys.";
    }

    /// The sources take turns, so that a busy log pushes out no entry of the others.
    private List<Listed> listByImportance(ChangeSummary logged, UnloggedChanges unlogged, Instant now) {
        var exact = logged.entries().ranked();
        // A log that has no snapshot yet counts as a gap, and still has entries.
        var ofHistory = unlogged.listHistoryEntries().stream()
                .filter(entry -> exact.stream()
                        .noneMatch(
                                other -> other.span().before() == entry.span().before()));
        var sources = List.of(
                exact.stream().map(entry -> fromLog(entry, now)).toList(),
                ofHistory.map(entry -> fromHistory(entry, unlogged)).toList(),
                unlogged.listSnapshotEntries().stream().map(this::fromSnapshots).toList());
        return IntStream.range(0, sources.stream().mapToInt(List::size).sum())
                .boxed()
                .flatMap(rank -> sources.stream()
                        .flatMap(source -> source.stream().skip(rank).limit(1)))
                .sorted(Comparator.comparing(
                        one -> one.entry().isBusy() || !one.entry().undo().hasCommand()))
                .toList();
    }

    private static String describeTime(Instant at, Instant now) {
        return (Utc.date(at).equals(Utc.date(now)) ? Utc.clock(at) : Utc.day(at)) + ", "
                + Amounts.roughly(Duration.between(at, now)) + " ago";
    }

    /// It says "no change" only of a time that was read.
    private Row toHeadline(long count, ChangeSummary counted, Time time, UnloggedChanges unlogged, boolean isLogWhole) {
        var noun = question.kinds().equals(Set.of(ChangeKind.DELETED)) ? "deletion" : "change";
        var writes = counted.prefixes().stream()
                .mapToLong(ChangeSummary.Prefix::written)
                .sum();
        var found = (count == 0 ? "no " + noun : Amounts.count(count, noun))
                + (question.keys().isPresent()
                        ? " of " + wanted().word()
                        : writes == 0 ? "" : " and " + Amounts.count(writes, "write"))
                + " in " + cluster;
        var history = unlogged.history().orElse(null);
        if (count > counted.entries().count()) {
            return Row.headline("I found " + found + ".");
        }
        if (history != null && !hasLog()) {
            return Row.headline(
                    "I found " + found + " between revisions " + history.after() + " and " + history.last() + ".");
        }
        var isOneDay = Utc.date(time.from()).equals(Utc.date(time.to()));
        var when = question.times().isEmpty()
                ? " in the last " + Amounts.inWords(question.length()).replaceFirst("^1 (?=\\S+$)", "")
                : " from " + Utc.day(time.from()) + " to " + (isOneDay ? Utc.clock(time.to()) : Utc.day(time.to()));
        return Row.headline(
                count > 0 || (isLogWhole && unlogged.hasReadAll())
                        ? "I found " + found + when + "."
                        : "I cannot see all that happened" + when + ". Where I could look, I found " + found + ".");
    }

    private List<Row> describePrefixes(List<ChangeSummary.Prefix> all) {
        if (question.keys().isPresent() || all.isEmpty()) {
            return List.of();
        }
        var rows = new ArrayList<>(List.of(Row.text("By prefix; `changes PREFIX` also lists the writes:")));
        all.stream()
                .limit(MAX_PREFIXES)
                .forEach(one -> rows.add(toRow(TextEscaper.truncate(one.name(), MAX_PREFIX_LENGTH), one)));
        all.stream()
                .skip(MAX_PREFIXES)
                .reduce(ChangeSummary.Prefix::plus)
                .ifPresent(rest -> rows.add(
                        toRow(Amounts.count(all.size() - MAX_PREFIXES, "other prefix", "other prefixes"), rest)));
        return rows;
    }

    private static List<Row> describeSlices(List<ChangeSummary.Slice> slices, DateTimeFormatter format) {
        var rows = new ArrayList<>(List.of(Row.text("By time, in UTC:")));
        slices.forEach(slice -> rows.add(Row.columns(
                format.format(slice.from()) + ", revisions " + slice.firstRevision() + "-" + slice.lastRevision() + ": "
                        + slice.written() + " written, " + slice.deleted() + " deleted")));
        return rows;
    }

    /// Adds as many of `count` entries as fit into this length, and always the most important one. `joinable` are those
    /// of the one source whose entries are also offered together.
    private void addEntries(
            List<Listed> listed,
            long count,
            ChangeSummary.Entries joinable,
            Function<ChangeEntry, Listed> toListed,
            List<Row> rows,
            int length) {
        var joined = joinable.joinLargestWithItsNamespace();
        joined.ifPresent(all -> {
            rows.add(
                    Row.text("Several kinds of objects of one namespace were deleted together. This brings them back in"
                            + " one plan:"));
            rows.add(toListed.apply(all).rows().getLast());
        });

        var room = length - measure(rows);
        var shown = new ArrayList<Listed>();
        for (var one : listed) {
            room -= measure(one.rows());
            if (shown.isEmpty() || (room >= 0 && shown.size() < MAX_ENTRIES)) {
                shown.add(one);
            }
        }
        shown.sort(ORDER);
        shown.forEach(one -> rows.addAll(one.rows()));

        if (question.keys().isPresent() && joined.isEmpty() && joinable.burst().isPresent()) {
            var burst = toListed.apply(joinable.burst().get());
            var together = List.of(
                    Row.text(burst.when() + ", all together: " + new ChangeEntryText(burst.entry()).describeCounts()
                            + ". If one script did all that:"),
                    burst.rows().getLast());
            rows.addAll(measure(rows) + measure(together) <= length ? together : List.of());
        }
        var hidden = count - shown.size();
        if (hidden > 0) {
            rows.add(Row.text(
                    "These are the newest and the largest. To see the other " + hidden + ", name a longer prefix"
                            + (hasLog()
                                    ? " or a shorter time, as in `changes PREFIX 03:00 to 03:10`."
                                    : ": `changes PREFIX`.")));
        }
    }

    private Listed fromLog(ChangeEntry entry, Instant now) {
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
        var when = describeTime(span.at(), now) + source;
        return toListed(
                entry, span.at(), when, new ChangeEntryText(entry).describe(true), from.word(), Optional.of(to.word()));
    }

    private Listed fromHistory(ChangeEntry entry, UnloggedChanges unlogged) {
        var span = entry.span();
        return toListed(
                entry,
                unlogged.findGapOf(entry).map(Interval::end).orElse(Instant.MAX),
                "Revision " + (span.before() + 1),
                new ChangeEntryText(entry).describe(false),
                Long.toString(span.before()),
                Optional.of(Long.toString(span.last())));
    }

    private Listed fromSnapshots(SnapshotComparer.Found found) {
        var time = found.interval();
        return toListed(
                found.entry(),
                time.start(),
                "Between " + Utc.day(time.start()) + " and " + (time.until().isEmpty() ? "now" : Utc.day(time.end())),
                new ChangeEntryText(found.entry()).describe(false)
                        + (found.spansRestore() ? " The whole cluster was restored in that time." : ""),
                found.earlier().word().orElseThrow(),
                found.later().word());
    }

    private Listed toListed(
            ChangeEntry entry, Instant at, String when, String words, String from, Optional<String> to) {
        var text = Row.text(when + ": " + words);
        var keys = ChangeEntryText.shorten(entry.keys(), MAX_PATTERN_LENGTH);
        var rows = entry.undo().hasCommand()
                ? List.of(text, toRow(entry.toRequest(keys, from, to).command()))
                : List.of(text);
        return new Listed(entry, at, when, rows);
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
