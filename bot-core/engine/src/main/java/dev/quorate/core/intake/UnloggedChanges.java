package dev.quorate.core.intake;

import dev.quorate.core.changelog.ChangeEntry;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.changelog.SnapshotComparer;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Looks for the changes in the time that the change log lacks: in etcd's history as far back as that goes, and before
/// that in the differences between snapshots. It also tells what no source has.
final class UnloggedChanges {

    private static final int MAX_TIMES_NAMED = 2;

    /// The newest comes first.
    private final List<Interval> gaps;

    /// The revisions after which the cluster has lost its history. The same numbers name other changes now.
    private final List<Long> breaks;

    private final Instant from;
    private final List<String> sentences = new ArrayList<>();
    private Optional<ChangeSummary.OfHistory> history = Optional.empty();
    private SnapshotComparer.Result compared = SnapshotComparer.Result.NONE;

    /// `log` has no spans if it cannot be read.
    UnloggedChanges(ChangeLogState log, Instant from, Instant to) {
        gaps = Interval.listGaps(log).stream()
                .filter(gap -> gap.overlaps(from, to))
                .toList();
        breaks = log.interruptions().stream()
                .filter(one -> one.cause() == ChangeLogState.Cause.BREAK)
                .map(one -> one.before().revision())
                .toList();
        this.from = from;
    }

    void readHistory(SnapshotProvider snapshots, ClusterName cluster, ChangeQuery query) {
        if (gaps.isEmpty()) {
            return;
        }
        try {
            var all = new Interval(gaps.getLast().after(), gaps.getFirst().until());
            history = Optional.of(snapshots.summarizeHistory(cluster, query, all));
            sentences.add("I read etcd's own history, which has no times.");
            if (listHistoryEntries().stream().anyMatch(entry -> entry.undo().hasCommand())) {
                sentences.add("The next compaction removes the earlier values from there, so act soon, or ask "
                        + BotCommand.SAVE_SNAPSHOT + " now.");
            }
        } catch (IOException e) {
            sentences.add("I could not use etcd's own history: " + e.getMessage() + ".");
        }
    }

    void compareSnapshots(
            SnapshotProvider snapshots, ClusterName cluster, ChangeQuery query, Instant since, Instant to) {
        if (gaps.stream().allMatch(this::isInHistory)) {
            return;
        }
        try {
            compared = snapshots.compareSnapshots(
                    cluster,
                    query,
                    pair -> pair.overlaps(since, to) && gaps.stream().anyMatch(pair::overlaps) && !isInHistory(pair));
            if (!compared.intervals().isEmpty()) {
                sentences.add("I compared my snapshots back to "
                        + Utc.day(compared.intervals().getLast().start())
                        + (listSnapshotEntries().isEmpty()
                                ? ". They show only changes that have lasted."
                                : ". They cannot tell a mistake from the other changes of its time."));
            }
        } catch (IOException e) {
            sentences.add("I cannot compare my snapshots: " + IoErrorText.describe(e) + ".");
        }
    }

    private boolean isInHistory(Interval part) {
        return history.isPresent()
                && !breaks.contains(part.afterRevision())
                && part.afterRevision() <= part.lastRevision()
                && history.get().after() <= part.afterRevision()
                && part.afterRevision() <= history.get().last();
    }

    Optional<ChangeSummary.OfHistory> history() {
        return history;
    }

    /// Leaves out those between two gaps, which the log has too.
    List<ChangeEntry> listHistoryEntries() {
        return history.stream()
                .flatMap(read -> read.summary().entries().ranked().stream())
                .filter(entry -> findGapOf(entry).isPresent())
                .toList();
    }

    Optional<Interval> findGapOf(ChangeEntry entry) {
        return gaps.stream()
                .filter(gap -> gap.afterRevision() < entry.span().last()
                        && entry.span().before() < gap.lastRevision())
                .findFirst();
    }

    /// Leaves out those that only repeat an entry of the history.
    List<SnapshotComparer.Found> listSnapshotEntries() {
        var exact = listHistoryEntries();
        return compared.found().stream()
                .filter(found -> found.entry().undo() != ChangeEntry.Undo.DONE)
                .filter(found -> exact.stream()
                        .noneMatch(entry ->
                                entry.span().before() < found.interval().lastRevision()
                                        && entry.keys().equals(found.entry().keys())
                                        && entry.counts().equals(found.entry().counts())))
                .toList();
    }

    boolean hasReadAll() {
        return listUnread().isEmpty();
    }

    /// Returns sentences on the sources, and on the time that none of them has.
    String describe(boolean hasLog) {
        var log = hasLog
                ? "My change log lacks the time "
                        + listTimes(gaps.stream().map(UnloggedChanges::describe).toList()) + "."
                : "I keep no change log.";
        var unread = hasReadAll() ? "" : " I cannot see what changed " + listTimes(listUnread()) + ".";
        return gaps.isEmpty() ? "" : log + " " + String.join(" ", sentences) + unread;
    }

    private List<String> listUnread() {
        return gaps.stream()
                .filter(gap -> !isInHistory(gap))
                .flatMap(this::listUnread)
                .toList();
    }

    /// Each source is read from the newest change backwards, so it lacks the beginning of a gap. Only without a
    /// quorum does it lack the end.
    private Stream<String> listUnread(Interval gap) {
        var pairs = compared.intervals().stream().filter(gap::overlaps).toList();
        var oldestRevision = history.map(ChangeSummary.OfHistory::after)
                .filter(after -> after < gap.lastRevision() && !breaks.contains(gap.afterRevision()));
        if (pairs.isEmpty()) {
            return Stream.of(oldestRevision
                    .map(revision ->
                            describe(gap.after().map(at -> Utc.day(at.at())), Optional.of("revision " + revision)))
                    .orElseGet(() -> describe(gap)));
        }
        var end = pairs.getFirst().until().filter(_ -> oldestRevision.isEmpty());
        return Stream.concat(
                        end.stream().map(_ -> new Interval(end, gap.until())),
                        Stream.of(new Interval(gap.after(), pairs.getLast().after())))
                .filter(rest -> rest.start().isBefore(rest.end()) && rest.end().isAfter(from))
                .map(UnloggedChanges::describe);
    }

    private static String describe(Interval time) {
        return describe(
                time.after().map(start -> Utc.day(start.at())), time.until().map(end -> Utc.day(end.at())));
    }

    private static String describe(Optional<String> start, Optional<String> end) {
        if (start.isPresent()) {
            return end.isPresent() ? "from " + start.get() + " to " + end.get() : "after " + start.get();
        }
        return end.map("before "::concat).orElse("up to now");
    }

    private static String listTimes(List<String> times) {
        var others = times.size() - MAX_TIMES_NAMED;
        return Amounts.list(Stream.concat(
                        times.stream().limit(MAX_TIMES_NAMED),
                        others > 0 ? Stream.of("in " + Amounts.count(others, "earlier gap")) : Stream.empty())
                .toList());
    }
}
