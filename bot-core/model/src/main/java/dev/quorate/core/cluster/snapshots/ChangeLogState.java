package dev.quorate.core.cluster.snapshots;

import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What the running bot knows of a cluster's change log, on its disk and off-site. Each list has the oldest first.
///
/// - `spans`: what can be restored
/// - `interruptions`: what lies between the spans, or after the last one. A restore by the bot is none
/// - `faults`: what is wrong now, each with its cause as a clause
/// - `deletions`: the largest ones that a restore can still undo
/// - `lastProven`: when a replay last gave the same hash as a member
public record ChangeLogState(
        boolean isOn,
        List<Span> spans,
        List<Interruption> interruptions,
        Map<Fault, String> faults,
        List<Deletion> deletions,
        Optional<Instant> lastProven) {

    public static final ChangeLogState OFF =
            new ChangeLogState(false, List.of(), List.of(), Map.of(), List.of(), Optional.empty());

    private static final int MAX_DESCRIBED = 3;

    public ChangeLogState {
        spans = List.copyOf(spans);
        interruptions = List.copyOf(interruptions);
        faults = Map.copyOf(faults);
        deletions = List.copyOf(deletions);
    }

    /// A revision, and a time at which the cluster had it.
    public record Position(long revision, Instant at) {}

    /// Every revision from `first` to `last` can be restored.
    ///
    /// - `snapshots`: those that a replay can start from, the newest first. There is at least one
    /// - `isGrowing`: the bot is adding to it, so `last` is no more than a few seconds old
    public record Span(ClusterId cluster, Position first, Position last, List<Snapshot> snapshots, boolean isGrowing) {

        public Span {
            snapshots = List.copyOf(snapshots);
        }

        public boolean contains(RestorePoint point) {
            return switch (point) {
                case RestorePoint.AtRevision(var revision) ->
                    first.revision() <= revision && revision <= last.revision();
                case RestorePoint.AtTime(var time) -> !time.isBefore(first.at()) && !time.isAfter(last.at());
            };
        }

        /// People type this time, so it is rounded into the span.
        private String describeStart() {
            var second = first.at().plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS);
            return isGrowing || !second.isAfter(last.at())
                    ? Utc.day(second)
                    : first.at().toString();
        }

        public boolean contains(Deletion deletion) {
            return cluster.equals(deletion.cluster())
                    && contains(new RestorePoint.AtRevision(deletion.before()))
                    && contains(new RestorePoint.AtTime(deletion.at()));
        }

        public boolean has(Snapshot snapshot) {
            return snapshot.isReplayed()
                    ? snapshot.provenance().cluster().equals(Optional.of(cluster))
                            && contains(new RestorePoint.AtRevision(snapshot.revision()))
                            && !snapshot.at().isBefore(first.at())
                            && (isGrowing || !snapshot.at().isAfter(last.at().plusSeconds(1)))
                    : snapshots.stream().anyMatch(one -> one.fileName().equals(snapshot.fileName()));
        }

        /// Returns the newest snapshot that is not known to be later than this point.
        public Snapshot findBase(RestorePoint point) {
            return snapshots.stream()
                    .filter(one -> switch (point) {
                        case RestorePoint.AtRevision(var revision) -> one.revision() <= revision;
                        case RestorePoint.AtTime(var time) -> !one.at().isAfter(time);
                    })
                    .findFirst()
                    .orElseGet(snapshots::getLast);
        }
    }

    /// No replay goes across it.
    ///
    /// - `before`: where the log ended
    /// - `noticed`: when the bot found that out
    /// - `isOver`: a later span has begun
    public record Interruption(Cause cause, Position before, Instant noticed, boolean isOver) {
        private static final Duration RECORD_DELAY = Duration.ofSeconds(30);

        /// A new break may be the bot's own restore: the log meets that cluster before the run records it.
        public boolean isCertain(Instant now) {
            return cause != Cause.BREAK || now.isAfter(noticed.plus(RECORD_DELAY));
        }
    }

    public enum Cause {
        /// Changes were compacted, or were too many to fetch. The bot takes a snapshot at once.
        GAP,
        /// The cluster no longer has the logged history. Whether that is a loss, [SnapshotCatalog] decides.
        BREAK,
        /// A file of the log is damaged or missing.
        DAMAGE,
        /// A replay gave other data than the next snapshot has.
        MISMATCH
    }

    public enum Fault {
        /// Changes do not reach the bot's disk, or reach it late.
        BEHIND,
        /// Changes do not reach the off-site storage. The clause begins with its name and a colon.
        COPY,
        /// The last replay test did not finish, or this machine has no etcd for it.
        REPLAY_TEST
    }

    /// Many keys were deleted in a short time.
    ///
    /// - `before`: the last revision that has them all
    /// - `last`: the revision that ended the deletion
    /// - `keys`: by how many the number of keys fell
    /// - `at`: when it began
    /// - `undoneUntil`: the last revision at which the deleted keys were back; 0 if they never were, and
    ///   [#STILL_UNDONE] if they still are
    public record Deletion(ClusterId cluster, long before, long last, long keys, Instant at, long undoneUntil) {
        public static final long STILL_UNDONE = Long.MAX_VALUE;

        public boolean isInBulk() {
            return KeyCount.of(before, keys).fellInBulkTo(KeyCount.of(last, 0));
        }
    }

    /// Returns the span that a replay from this snapshot belongs to.
    public Optional<Span> findSpanOf(Snapshot snapshot) {
        return spans.reversed().stream().filter(span -> span.has(snapshot)).findFirst();
    }

    /// Returns the spans that have this point, the newest first. After a rollback, several have the same revision.
    public List<Span> findSpansWith(RestorePoint point) {
        return spans.reversed().stream().filter(span -> span.contains(point)).toList();
    }

    /// Like `findSpansWith`. But advice names the end of a span or the revision before a deletion, and that keeps its
    /// meaning when a later history reaches the same number. If two histories end there, it means the older one.
    public List<Span> findSpansMeantBy(RestorePoint point) {
        var all = findSpansWith(point);
        var advised = all.stream()
                .filter(span -> point instanceof RestorePoint.AtRevision(var revision)
                        && ((span.last().revision() == revision && !span.equals(spans.getLast()))
                                || deletionsIn(span).anyMatch(one -> one.before() == revision)))
                .toList();
        return advised.isEmpty() ? all : List.of(advised.getLast());
    }

    public Stream<Deletion> deletionsIn(Span span) {
        return deletions.stream().filter(span::contains);
    }

    /// Returns how far the history of the first snapshot went, if the cluster had left it by the time of the second.
    /// A date in the future does not show that the second was taken after the log's end.
    public Optional<Position> findBreakBetween(Snapshot before, Snapshot after, Instant now) {
        var fell = spans.stream()
                .filter(span -> span.snapshots().getFirst().fileName().equals(before.fileName()))
                .map(Span::last)
                .filter(end -> after.revision() < end.revision() && after.at().isAfter(end.at()))
                .filter(_ -> !after.isDatedAfter(now));
        var noticed = interruptions.stream()
                .filter(one -> one.cause() == Cause.BREAK
                        && one.noticed().isAfter(before.at())
                        && !one.noticed().isAfter(after.at()))
                .map(Interruption::before);
        return Stream.concat(fell, noticed).findFirst();
    }

    /// Returns a sentence if the cluster went on after this span, with changes that no replay reaches.
    public Optional<String> describeLostEnd(Span span) {
        return interruptions.stream()
                .filter(one -> one.cause() != Cause.BREAK
                        && one.before().revision() == span.last().revision()
                        && !one.noticed().isBefore(span.first().at()))
                .findFirst()
                .map(one -> "My change log is interrupted after revision "
                        + one.before().revision() + ". The cluster had later changes, and this restore loses them.");
    }

    /// Returns a sentence on the last replay test.
    public String describeProof(Instant now) {
        return lastProven
                .map(at -> "A replay last matched the cluster's data " + Snapshot.since(at, now) + " ago.")
                .orElse("No replay has been compared with the cluster's data yet.");
    }

    /// Returns a sentence for each of the newest spans, the newest first, or one that says why there is none.
    public List<String> describeSpans() {
        if (spans.isEmpty()) {
            return List.of(
                    isOn
                            ? "The change log has no snapshot to start from yet."
                            : "I keep no change log of this cluster. To keep one, set `change-log: true` under"
                                    + " `snapshots`.");
        }
        var sentences = new ArrayList<String>();
        for (var span : spans.reversed().subList(0, Math.min(MAX_DESCRIBED, spans.size()))) {
            sentences.add((sentences.isEmpty() ? "The change log can restore any moment from " : "Also from ")
                    + span.describeStart() + " to "
                    + (span.isGrowing() ? "now" : Utc.day(span.last().at()))
                    + " (revisions " + span.first().revision() + " to "
                    + span.last().revision() + ").");
        }
        if (spans.size() > MAX_DESCRIBED) {
            sentences.add("It has " + Amounts.count(spans.size() - MAX_DESCRIBED, "older span") + ", back to "
                    + spans.getFirst().describeStart() + ".");
        }
        return sentences;
    }
}
