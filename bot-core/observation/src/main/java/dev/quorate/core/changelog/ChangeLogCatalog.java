package dev.quorate.core.changelog;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/// What the files of a log and the snapshots can restore together, and which files are needed for that. Pure.
public final class ChangeLogCatalog {

    /// The log holds values that were deleted since, so it does not keep them for long.
    public static final Duration MAX_AGE = Duration.ofDays(7);

    /// Hashing and logging in come between the choice of a snapshot's time and its revision.
    private static final Duration SNAPSHOT_DELAY = Duration.ofMinutes(1);

    /// So long retention waits for the test of a new snapshot, which may show that it is damaged or has lost keys.
    private static final Duration MAX_TEST_WAIT = Duration.ofMinutes(10);

    private final NavigableMap<ChangeLogFile, Long> sizes;
    private final List<Snapshot> snapshots;
    private final List<Stretch> stretches = new ArrayList<>();

    /// A replay of the changes after `from`, up to the revision `to`, did not give the data that the cluster had.
    public record Mismatch(long timeline, ChangeLogState.Position from, long to, Instant noticed) {}

    /// Revisions that follow each other without a gap.
    ///
    /// - `start`: where the log stood before its first change
    /// - `cause`: why it does not continue the stretch before it
    /// - `bases`: the snapshots that it can be replayed onto, the newest first. A replay must still compare the two
    public record Stretch(
            LogTimeline timeline,
            List<ChangeLogFile> files,
            ChangeLogState.Position start,
            ChangeLogState.Position end,
            ChangeLogState.Cause cause,
            List<Snapshot> bases) {

        /// Returns the files that have a revision from `first` to `last`, and those between them.
        public List<ChangeLogFile> listFiles(long first, long last) {
            return files.stream()
                    .filter(file -> file.last() >= first && file.first() <= last)
                    .toList();
        }

        /// Returns the files from the one that is dated closest before this time to the one closest after it. A file
        /// with a date from a wrong clock is far from it, wherever it lies in the log.
        public List<ChangeLogFile> listFilesAround(Instant time) {
            var changed = files.stream().filter(ChangeLogFile::hasChanges).toList();
            var first = 0;
            var closest = toSpan(false).map(span -> span.first().at()).orElse(Instant.MIN);
            for (var at = 0; at < changed.size(); at++) {
                for (var date : List.of(changed.get(at).from(), changed.get(at).to())) {
                    if (!date.isAfter(time) && !date.isBefore(closest)) {
                        first = at;
                        closest = date;
                    }
                }
            }
            var later = changed.subList(first, changed.size());
            return later.stream()
                    .filter(file -> file.to().isAfter(time))
                    .min(Comparator.comparing(ChangeLogFile::to))
                    .map(last -> later.subList(0, later.indexOf(last) + 1))
                    .orElse(later);
        }

        /// Returns the files that lead up to the loss for which this base is held.
        private List<ChangeLogFile> listFilesUpToLoss(Snapshot held) {
            return held.provenance()
                    .keysLost()
                    .map(lost -> listFiles(held.revision(), lost.revision()))
                    .orElseGet(() -> listFiles(bases.getFirst().revision(), end.revision()));
        }

        public Optional<ChangeLogState.Span> toSpan(boolean isGrowing) {
            return bases.reversed().stream().findFirst().map(oldest -> {
                var first = new ChangeLogState.Position(oldest.revision(), oldest.at());
                var last = new ChangeLogState.Position(
                        end.revision(),
                        Comparators.max(end.at(), bases.getFirst().at()));
                return new ChangeLogState.Span(timeline.cluster(), first, last, bases, isGrowing);
            });
        }
    }

    /// `sizes` has the oldest file first, and `snapshots` the newest.
    public ChangeLogCatalog(
            NavigableMap<ChangeLogFile, Long> sizes, List<Snapshot> snapshots, List<Mismatch> mismatches) {
        this.sizes = sizes;
        this.snapshots = snapshots.stream().filter(ChangeLogCatalog::canBeBase).toList();
        var files = new ArrayList<ChangeLogFile>();
        var last = 0L;
        for (var file : sizes.keySet()) {
            if (!files.isEmpty() && (!file.timeline().equals(files.getFirst().timeline()) || file.first() > last + 1)) {
                addStretches(List.copyOf(files), mismatches);
                files.clear();
            }
            last = files.isEmpty() ? file.last() : Math.max(last, file.last());
            files.add(file);
        }
        if (!files.isEmpty()) {
            addStretches(List.copyOf(files), mismatches);
        }
    }

    /// etcd does not compact under a CORRUPT alarm, and such data may be wrong anyway.
    private static boolean canBeBase(Snapshot one) {
        return !one.is(Proof.Kind.DAMAGED)
                && !one.isReplayed()
                && one.alarms().stream().noneMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT);
    }

    private void addStretches(List<ChangeLogFile> files, List<Mismatch> mismatches) {
        var timeline = files.getFirst().timeline();
        var last = Collections.max(
                files, Comparator.comparingLong(ChangeLogFile::last).thenComparing(ChangeLogFile::to));
        var end = new ChangeLogState.Position(last.last(), last.to());
        var start = new ChangeLogState.Position(
                files.getFirst().first() - 1, files.getFirst().from());
        var cause = !stretches.isEmpty() && stretches.getLast().timeline().equals(timeline)
                ? ChangeLogState.Cause.DAMAGE
                : timeline.reason() == LogTimeline.StartReason.BREAK
                        ? ChangeLogState.Cause.BREAK
                        : ChangeLogState.Cause.GAP;
        for (var wrong : mismatches.stream()
                .sorted(Comparator.comparingLong(Mismatch::to))
                .toList()) {
            if (wrong.timeline() == timeline.number()
                    && wrong.to() > start.revision()
                    && wrong.from().revision() < end.revision()) {
                if (wrong.from().revision() >= start.revision()) {
                    addStretch(files, start, wrong.from(), cause);
                }
                start = new ChangeLogState.Position(wrong.to(), wrong.noticed());
                cause = ChangeLogState.Cause.MISMATCH;
            }
        }
        if (start.revision() <= end.revision()) {
            addStretch(files, start, end, cause);
        }
    }

    /// After a rollback the revisions repeat, so a snapshot must also be from the time of the timeline.
    private void addStretch(
            List<ChangeLogFile> files,
            ChangeLogState.Position start,
            ChangeLogState.Position end,
            ChangeLogState.Cause cause) {
        var timeline = files.getFirst().timeline();
        var begin = findBegin(files, end.at());
        var bases = snapshots.stream()
                .filter(one -> isWithin(one, timeline, start, end)
                        && !one.at().isBefore(begin)
                        && !one.at().isAfter(end.at().plus(SNAPSHOT_DELAY)))
                .toList();
        if (timeline.reason() == LogTimeline.StartReason.BREAK) {
            stretches.replaceAll(earlier ->
                    earlier.timeline().equals(timeline) ? earlier : withoutBasesOf(timeline, bases, earlier));
        }
        var stretch = new Stretch(timeline, files, start, end, cause, bases);
        if (stretches.stream().noneMatch(earlier -> isCaughtUpBy(stretch, earlier))) {
            stretches.add(stretch);
        }
    }

    private static boolean isWithin(
            Snapshot one, LogTimeline timeline, ChangeLogState.Position start, ChangeLogState.Position end) {
        return one.provenance().cluster().equals(Optional.of(timeline.cluster()))
                && start.revision() <= one.revision()
                && one.revision() <= end.revision();
    }

    /// Returns when the timeline of these files began. The clock may have been wrong then, so the timeline before
    /// corrects a date that is later than these files, or earlier than its own.
    private Instant findBegin(List<ChangeLogFile> files, Instant end) {
        var timeline = files.getFirst().timeline();
        var isAhead = files.stream().anyMatch(file -> Snapshot.isInFuture(timeline.startedAt(), file.to()));
        var before = stretches.reversed().stream()
                .filter(one -> !one.timeline().equals(timeline))
                .findFirst()
                .map(one -> isAhead ? one.end().at() : one.start().at())
                .filter(time -> !time.isAfter(end))
                .orElse(Instant.MIN);
        return isAhead ? before : Comparators.max(before, timeline.startedAt());
    }

    /// A bot that leads again continues its own timeline, which then has all that another bot logged meanwhile.
    private static boolean isCaughtUpBy(Stretch stretch, Stretch earlier) {
        return stretch.timeline().reason() != LogTimeline.StartReason.BREAK
                && earlier.timeline().cluster().equals(stretch.timeline().cluster())
                && earlier.start().revision() <= stretch.start().revision()
                && earlier.end().revision() >= stretch.end().revision()
                && earlier.end().at().isAfter(stretch.end().at());
    }

    /// A snapshot from after a break stays foreign when retention has deleted the files that it was a base for.
    private static Stretch withoutBasesOf(LogTimeline later, List<Snapshot> foreign, Stretch stretch) {
        var brokenAt = Comparators.max(later.startedAt(), stretch.end().at());
        var own = stretch.bases().stream()
                .filter(one -> !foreign.contains(one) && !one.at().isAfter(brokenAt))
                .toList();
        return new Stretch(stretch.timeline(), stretch.files(), stretch.start(), stretch.end(), stretch.cause(), own);
    }

    /// The oldest first.
    public List<Stretch> stretches() {
        return Collections.unmodifiableList(stretches);
    }

    public long sizeOf(Collection<ChangeLogFile> files) {
        return files.stream().mapToLong(file -> sizes.getOrDefault(file, 0L)).sum();
    }

    /// `isOwnRestore` tells whether the bot has replaced the first cluster by the second.
    public List<ChangeLogState.Interruption> listInterruptions(BiPredicate<ClusterId, ClusterId> isOwnRestore) {
        var found = new ArrayList<ChangeLogState.Interruption>();
        for (var at = 1; at < stretches.size(); at++) {
            var before = stretches.get(at - 1);
            var after = stretches.get(at);
            // Another bot may have begun its log before this one ended.
            var overlaps = after.cause() == ChangeLogState.Cause.GAP
                    && after.start().revision() <= before.end().revision();
            var hasExpired = after.cause() == ChangeLogState.Cause.DAMAGE && endsWithLossOfKeys(before);
            if (!overlaps
                    && !hasExpired
                    && !isOwnRestore.test(
                            before.timeline().cluster(), after.timeline().cluster())) {
                var isOver = stretches.stream()
                        .skip(at)
                        .anyMatch(later -> !later.bases().isEmpty());
                found.add(new ChangeLogState.Interruption(
                        after.cause(), before.end(), after.start().at(), isOver));
            }
        }
        return found;
    }

    /// Retention keeps the files up to such a loss longer than those that follow, which leaves a hole.
    private boolean endsWithLossOfKeys(Stretch stretch) {
        return snapshots.stream()
                .flatMap(one -> one.provenance().keysLost().stream())
                .anyMatch(lost -> stretch.files().getLast().first() <= lost.revision()
                        && lost.revision() <= stretch.end().revision());
    }

    /// Returns the files that `latest` needs: those since the newest snapshot, unless a later one has all of them.
    public List<ChangeLogFile> listFilesSinceSnapshot() {
        return stretches.reversed().stream()
                .filter(stretch -> !stretch.bases().isEmpty())
                .findFirst()
                .filter(stretch -> snapshots.stream().noneMatch(one -> isPastEnd(one, stretch)))
                .map(stretch -> stretch.listFiles(stretch.bases().getFirst().revision(), Long.MAX_VALUE))
                .orElse(List.of());
    }

    private static boolean isPastEnd(Snapshot one, Stretch stretch) {
        return one.revision() > stretch.end().revision()
                && one.at().isAfter(stretch.bases().getFirst().at())
                && one.provenance()
                        .cluster()
                        .equals(Optional.of(stretch.timeline().cluster()));
    }

    /// Returns the other files that a restore of lost data needs, as far as they fit into `maxBytes`. The last loss
    /// comes first.
    public Set<ChangeLogFile> findHeldFiles(long maxBytes, Clock clock) {
        return findHeldFiles(maxBytes, findTooOld(clock));
    }

    private Set<ChangeLogFile> findHeldFiles(long maxBytes, Set<ChangeLogFile> tooOld) {
        var sinceSnapshot = Set.copyOf(listFilesSinceSnapshot());
        var wanted = stretches.reversed().stream()
                .flatMap(stretch -> stretch.bases().stream()
                        .filter(base -> base.provenance().held().isPresent())
                        .flatMap(base -> stretch.listFilesUpToLoss(base).stream()))
                .filter(file -> !sinceSnapshot.contains(file) && !tooOld.contains(file))
                .distinct()
                .toList();
        var held = new HashSet<ChangeLogFile>();
        var bytes = 0L;
        for (var file : wanted) {
            bytes += sizeOf(List.of(file));
            if (bytes <= maxBytes) {
                held.add(file);
            }
        }
        return held;
    }

    /// Files expire in their order, so one that is dated too early leaves no hole. One that is dated in the future
    /// goes with the next.
    private Set<ChangeLogFile> findTooOld(Clock clock) {
        var now = clock.now();
        var oldest = clock.retentionTime().minus(MAX_AGE);
        var tooOld = new HashSet<ChangeLogFile>();
        var undated = new ArrayList<ChangeLogFile>();
        var latest = Instant.MIN;
        for (var file : sizes.keySet()) {
            undated.add(file);
            if (!Snapshot.isInFuture(file.to(), now)) {
                latest = Comparators.max(latest, file.to());
                if (!latest.isBefore(oldest)) {
                    break;
                }
                if (!precedesRestore(file.timeline(), latest, oldest)) {
                    tooOld.addAll(undated);
                }
                undated.clear();
            }
        }
        return tooOld;
    }

    /// A restore stops the clock of the earlier files for a week, so that people can still go back further.
    private boolean precedesRestore(LogTimeline timeline, Instant date, Instant oldest) {
        return stretches.stream()
                .map(Stretch::timeline)
                .anyMatch(later -> later.number() > timeline.number()
                        && !later.cluster().equals(timeline.cluster())
                        && later.startedAt().isAfter(oldest)
                        && !date.isBefore(later.startedAt().minus(MAX_AGE)));
    }

    /// Returns the files since the snapshot before the newest, until it is known whether that one must be held.
    private List<ChangeLogFile> listFilesAwaitingTest(Clock clock) {
        var isUntested = snapshots.stream()
                .limit(1)
                .anyMatch(newest -> newest.proof().isEmpty()
                        && newest.at().isAfter(clock.retentionTime().minus(MAX_TEST_WAIT))
                        && newest.at().isBefore(clock.now().plus(MAX_TEST_WAIT)));
        if (!isUntested || snapshots.size() < 2) {
            return List.of();
        }
        var previous = snapshots.get(1);
        return stretches.stream()
                .filter(stretch -> stretch.bases().contains(previous))
                .flatMap(stretch -> stretch.listFiles(previous.revision(), Long.MAX_VALUE).stream())
                .toList();
    }

    /// Returns the files that are older than every snapshot, too old, or too many for `maxBytes`. The recorder needs
    /// the last changes to continue, so they stay.
    public List<ChangeLogFile> findExpired(long maxBytes, Clock clock) {
        var tooOld = findTooOld(clock);
        var needed = new HashSet<>(listFilesSinceSnapshot());
        needed.addAll(findHeldFiles(maxBytes, tooOld));
        needed.addAll(listFilesAwaitingTest(clock));
        stretches.reversed().stream()
                .findFirst()
                .ifPresent(newest -> needed.addAll(newest.listFiles(newest.end().revision(), Long.MAX_VALUE)));
        var useless = findUseless(clock.retentionTime());
        var expired = new ArrayList<ChangeLogFile>();
        var bytes = sizeOf(sizes.keySet());
        for (var file : sizes.keySet()) {
            if (!needed.contains(file) && (useless.contains(file) || bytes > maxBytes || tooOld.contains(file))) {
                expired.add(file);
                bytes -= sizeOf(List.of(file));
            }
        }
        return expired;
    }

    /// Returns the files that are older than every snapshot. A snapshot with a revision of the log counts whatever
    /// its date is, because that date or the log's may be wrong.
    private Set<ChangeLogFile> findUseless(Instant retentionTime) {
        var oldestBases = new HashMap<LogTimeline, Long>();
        for (var stretch : stretches) {
            snapshots.stream()
                    .filter(one -> isWithin(one, stretch.timeline(), stretch.start(), stretch.end()))
                    .forEach(base -> oldestBases.merge(stretch.timeline(), base.revision(), Math::min));
        }
        var oldestTime = snapshots.stream()
                .map(one -> Comparators.min(one.at(), retentionTime))
                .min(Instant::compareTo)
                .orElse(Instant.MIN);
        var useless = new HashSet<ChangeLogFile>();
        var latest = Instant.MIN;
        for (var file : sizes.keySet()) {
            latest = Comparators.max(latest, file.to());
            var base = oldestBases.get(file.timeline());
            if (base == null ? latest.isBefore(oldestTime) : file.last() < base) {
                useless.add(file);
            }
        }
        return useless;
    }
}
