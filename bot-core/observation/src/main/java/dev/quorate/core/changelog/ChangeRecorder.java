package dev.quorate.core.changelog;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows one cluster's changes, and writes them to the log. One thread calls `runPass` again and again.
///
/// Every revision changes a key, so a watch on all keys has missed nothing as long as the revisions count up by one.
/// After a pause, a member that has the last logged change has the same history. If no member continues the log, or
/// catching up would slow etcd down, a new timeline begins.
public final class ChangeRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration RETRY_STEP = Duration.ofMillis(200);

    /// Each try may cost etcd a login.
    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(5);

    /// A member that has later revisions, and sends none for this long, is given up. A large one takes time.
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    /// With more lag than this, the time of a change says little about when it was made.
    private static final Duration MAX_TIMELY_LAG = Duration.ofSeconds(3);

    private final Surroundings surroundings;
    private final ChangeLogFolder folder;
    private final Clock clock;
    private final BacklogPolicy backlog = new BacklogPolicy();

    /// The members that were seen not to continue the log.
    private final Map<Url, LogTimeline.StartReason> verdicts = new HashMap<>();

    private Optional<Tail> tail = Optional.empty();
    private Optional<Session> session = Optional.empty();
    private LeaseResolver leases = new LeaseResolver();
    private MassDeletionFinder deletions = new MassDeletionFinder();
    private int failures;
    private int nextEndpoint;

    /// When the log last had every change of the cluster.
    private Optional<Completeness> completeness = Optional.empty();

    private volatile Progress progress;

    /// - `isExpected`: whether a timeline may begin for a cluster with this id
    /// - `lacksSnapshotOf`: whether a member lacks the last write of a snapshot that was taken in this timeline
    /// - `spaceGuard`: throws unless there is room for one more file of `fileBytes`
    public record Surroundings(
            Supplier<List<Url>> endpoints,
            WatchOpener etcd,
            Predicate<ClusterId> isExpected,
            BiPredicate<Url, LogTimeline> lacksSnapshotOf,
            long fileBytes,
            Cancellation spaceGuard) {}

    public interface WatchOpener {
        ChangeWatch open(Url endpoint) throws IOException;
    }

    /// - `unsealed`: the end of the log, as a file. Empty until the first pass
    /// - `completeAt`: when the log last had every change, or else when the recorder began, as elapsed time
    /// - `failure`: why it is not recording
    public record Progress(
            Optional<ChangeLogFile> unsealed,
            Duration completeAt,
            Optional<IOException> failure,
            List<ChangeLogState.Deletion> deletions) {}

    private record Completeness(long revision, Instant at, Duration elapsed) {}

    /// The end of the sealed files. `witness` is a change of its last revision: a write if there is one, because
    /// that says more than a deletion.
    private record Tail(ChangeLogFile file, Optional<KeyChange> witness) {}

    public ChangeRecorder(Surroundings surroundings, ChangeLogFolder folder, Clock clock) {
        this.surroundings = surroundings;
        this.folder = folder;
        this.clock = clock;
        progress = new Progress(Optional.empty(), clock.elapsed(), Optional.empty(), List.of());
    }

    /// Never waits.
    public Progress progress() {
        return progress;
    }

    /// Returns how long to pause before the next pass.
    public Duration runPass() {
        try {
            if (session.isEmpty()) {
                connect();
            }
            synchronized (this) {
                session.orElseThrow().receive();
                publishProgress(Optional.empty());
            }
            return POLL_INTERVAL;
        } catch (IOException e) {
            LOG.debug("the change log in {} pauses", folder.path(), e);
            session.ifPresent(failed -> failed.noteFailure(e));
            stop();
            publishProgress(Optional.of(e));
            return Comparators.min(RETRY_STEP.multipliedBy(failures++), MAX_RETRY_DELAY);
        }
    }

    /// Makes all that has arrived readable, also before the first pass after a crash. Any thread may call it.
    public synchronized void seal() {
        try {
            if (session.isPresent()) {
                session.get().writer.seal();
            } else {
                folder.sealLeftovers();
            }
        } catch (IOException e) {
            LOG.warn("the last file of the change log in {} cannot be sealed", folder.path(), e);
            // The next pass must not append as if nothing were lost.
            session.ifPresent(open -> open.writeFailure = Optional.of(e));
        }
    }

    /// For the thread that runs the passes. The next pass goes on from the files.
    public synchronized void stop() {
        if (session.isPresent()) {
            var ending = session.get();
            session = Optional.empty();
            tail = Optional.empty();
            ending.watch.close();
            deletions.forgetPartialRevision();
            try {
                ending.writer.close();
            } catch (IOException e) {
                LOG.warn("the last file of the change log in {} is incomplete", folder.path(), e);
            }
        }
    }

    private void publishProgress(Optional<IOException> failure) {
        var end = session.map(Session::describeUnsealed)
                .or(() -> tail.map(known -> describeEnd(
                        known.file().timeline(),
                        known.file().last(),
                        known.file().to())));
        var found = end.stream()
                .flatMap(file -> deletions.listLargest().stream()
                        .map(one -> new ChangeLogState.Deletion(
                                file.timeline().cluster(), one.before(), one.last(), one.keys(), one.at(), 0)));
        var completeAt = completeness.map(Completeness::elapsed).orElse(progress.completeAt());
        progress = new Progress(end, completeAt, failure, found.toList());
    }

    /// The cluster was still at this revision when the log was last complete, which may be long after the change.
    /// If it is long before, the clock has been set back since, and the newer reading counts.
    private ChangeLogFile describeEnd(LogTimeline timeline, long last, Instant lastChangeAt) {
        var at = completeness
                .filter(known -> known.revision() == last)
                .map(Completeness::at)
                .filter(time -> lastChangeAt.isBefore(time) || Snapshot.isInFuture(lastChangeAt, time));
        return ChangeLogFile.marker(timeline, last, at.orElse(lastChangeAt));
    }

    /// One member that has lost its data proves nothing, so all are tried before a new timeline begins.
    private void connect() throws IOException {
        tail = tail.isPresent() ? tail : readTail();
        surroundings.spaceGuard().throwIfCanceled();
        var endpoints = surroundings.endpoints().get();
        var failure = new IOException("I know no endpoint");
        var withGap = new ArrayList<Url>();
        var others = new ArrayList<Url>();
        for (var tried = 0; tried < endpoints.size(); tried++) {
            var endpoint = endpoints.get(Math.floorMod(nextEndpoint++, endpoints.size()));
            try {
                var reason = resume(endpoint);
                if (reason.isEmpty()) {
                    return;
                }
                if (reason.get() == LogTimeline.StartReason.GAP) {
                    withGap.add(endpoint);
                } else {
                    others.add(endpoint);
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        if (!withGap.isEmpty() && backlog.delaysGap(clock.elapsed())) {
            throw new IOException("I could not keep up with the changes, and pause for up to "
                    + BacklogPolicy.MAX_PAUSE.toMinutes() + " minutes to spare etcd");
        }
        for (var endpoint : withGap.isEmpty() ? others : withGap) {
            try {
                nextEndpoint = endpoints.indexOf(endpoint) + 1;
                startTimeline(endpoint);
                return;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /// Continues the log on this member, or returns why that takes a new timeline.
    private Optional<LogTimeline.StartReason> resume(Url endpoint) throws IOException {
        var watch = surroundings.etcd().open(endpoint);
        try {
            var reason = findReasonToStart(endpoint, watch);
            if (reason.isEmpty()) {
                follow(endpoint, watch);
            }
            return reason;
        } finally {
            if (session.isEmpty()) {
                watch.close();
            }
        }
    }

    private void follow(Url endpoint, ChangeWatch watch) throws IOException {
        var end = tail.orElseThrow().file();
        watch.start(end.last() + 1);
        synchronized (this) {
            session = Optional.of(new Session(endpoint, watch, end));
        }
    }

    private Optional<LogTimeline.StartReason> findReasonToStart(Url endpoint, ChangeWatch watch) throws IOException {
        if (tail.isEmpty()) {
            return Optional.of(LogTimeline.StartReason.FIRST);
        }
        var end = tail.get().file();
        var witness = tail.get().witness();
        if (!watch.cluster().equals(end.timeline().cluster())
                || watch.revision() < end.last()
                || (witness.isEmpty() && surroundings.lacksSnapshotOf().test(endpoint, end.timeline()))
                || (witness.isPresent() && watch.compareWith(witness.get()) == Shared.NO)) {
            return Optional.of(LogTimeline.StartReason.BREAK);
        }
        backlog.noteBacklog(end.last(), watch.revision(), clock.elapsed());
        return backlog.isGivenUp()
                ? Optional.of(LogTimeline.StartReason.GAP)
                : Optional.ofNullable(verdicts.get(endpoint));
    }

    private void startTimeline(Url endpoint) throws IOException {
        var watch = surroundings.etcd().open(endpoint);
        try {
            if (!surroundings.isExpected().test(watch.cluster())) {
                throw new IOException(
                        endpoint + " answers with the cluster id " + watch.cluster() + ", which I do not expect");
            }
            var reason = findReasonToStart(endpoint, watch).orElse(LogTimeline.StartReason.BREAK);
            var now = clock.now().truncatedTo(ChronoUnit.MILLIS);
            var number = now.toEpochMilli();
            if (tail.isPresent()) {
                var end = tail.get().file();
                folder.writeMarker(describeEnd(end.timeline(), end.last(), end.to()));
                number = Math.max(number, end.timeline().number() + 1);
            }
            var start =
                    ChangeLogFile.marker(new LogTimeline(number, now, watch.cluster(), reason), watch.revision(), now);
            folder.writeMarker(start);
            LOG.info("the change log in {} begins after revision {} ({})", folder.path(), start.last(), reason);
            verdicts.clear();
            leases = new LeaseResolver();
            deletions = new MassDeletionFinder();
            backlog.noteNewTimeline(clock.elapsed());
            tail = Optional.of(new Tail(start, Optional.empty()));
            follow(endpoint, watch);
        } catch (IOException | RuntimeException e) {
            watch.close();
            throw e;
        }
    }

    private Optional<Tail> readTail() throws IOException {
        folder.sealLeftovers();
        var known = folder.index().orElse(null);
        var files = (known == null ? folder.list() : known.sizes()).descendingKeySet();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        var end = files.first();
        var withLast = files.stream()
                .takeWhile(file -> file.timeline().equals(end.timeline()) && file.last() == end.last())
                .filter(ChangeLogFile::hasChanges)
                .findFirst();
        Optional<KeyChange> witness = Optional.empty();
        if (withLast.isPresent() && folder.verify(withLast.get())) {
            try (var reader = new ChangeLogReader(List.of(folder.pathOf(withLast.get())), 0, Cancellation.NEVER)) {
                for (var next = reader.nextChange(); next.isPresent(); next = reader.nextChange()) {
                    var change = next.get().change();
                    backlog.sample(change);
                    if (change.revision() == end.last()
                            && witness.map(KeyChange::isDeletion).orElse(true)) {
                        witness = Optional.of(change);
                    }
                }
            }
        }
        return Optional.of(new Tail(end, witness));
    }

    /// One watch on one member.
    private final class Session {
        private final Url endpoint;
        private final ChangeWatch watch;
        private final ChangeLogWriter writer;
        private final ChangeLogFile start;
        private final Duration startedAt = clock.elapsed();
        private Optional<Completeness> awaited;
        private Optional<IOException> writeFailure = Optional.empty();
        private Instant lastChangeAt;
        private Instant revisionAt = clock.now();
        private boolean isRevisionLate;
        private Duration heardAt = clock.elapsed();

        Session(Url endpoint, ChangeWatch watch, ChangeLogFile start) {
            this.endpoint = endpoint;
            this.watch = watch;
            this.start = start;
            lastChangeAt = start.to();
            writer = new ChangeLogWriter(
                    folder, start.timeline(), start.last(), surroundings.fileBytes(), surroundings.spaceGuard(), clock);
            awaited = Optional.of(new Completeness(watch.revision(), clock.now(), clock.elapsed()));
        }

        void receive() throws IOException {
            if (writeFailure.isPresent()) {
                throw writeFailure.get();
            }
            noteCompleteness();
            var now = clock.now().truncatedTo(ChronoUnit.MILLIS);
            var isLate = completeness
                    .filter(known -> clock.elapsed().minus(known.elapsed()).compareTo(MAX_TIMELY_LAG) <= 0)
                    .isEmpty();
            for (var change : poll()) {
                heardAt = clock.elapsed();
                // A large revision takes several passes, and was made at one moment.
                if (!writer.isAmidRevision()) {
                    revisionAt = now;
                    isRevisionLate = isLate;
                }
                append(new ChangeRecord.Received(change, revisionAt, isRevisionLate));
            }
            for (var answer : leases.poll(watch, clock.elapsed())) {
                writer.append(answer);
            }
            writer.flush();
            noteCompleteness();
            var revision = watch.pollRevision();
            if (revision.isPresent() && revision.getAsLong() < start.last()) {
                throw new IOException("the revision of " + endpoint + " went back");
            }
            revision.ifPresent(reached -> backlog.noteLag(writer.last(), reached, clock.elapsed()));
            if (backlog.isGivenUp()) {
                throw new IOException("I am so far behind that catching up would slow etcd down");
            }
            if (awaited.isEmpty() && revision.isPresent()) {
                awaited = Optional.of(new Completeness(revision.getAsLong(), clock.now(), clock.elapsed()));
                heardAt = clock.elapsed();
                failures = 0;
                verdicts.clear();
            }
            if (awaited.isPresent() && clock.elapsed().minus(heardAt).compareTo(MAX_SILENCE) > 0) {
                throw new IOException(endpoint + " has later changes, and does not send them");
            }
        }

        private List<KeyChange> poll() throws IOException {
            try {
                return watch.poll();
            } catch (ChangeWatch.Compacted e) {
                throw giveVerdict(LogTimeline.StartReason.GAP, e);
            }
        }

        void noteFailure(IOException failure) {
            var wasTurnedDown = failure instanceof ChangeWatch.Refused || verdicts.containsKey(endpoint);
            if (failure instanceof ChangeWatch.TooLarge) {
                LOG.warn("the change log in {} gets a gap: {}", folder.path(), failure.getMessage());
                backlog.giveUp();
            } else if (writer.last() > start.last()) {
                backlog.noteProgress();
            } else if (watch.revision() > start.last() && !wasTurnedDown) {
                backlog.noteFailedRequest(clock.elapsed().minus(startedAt));
            }
        }

        private void append(ChangeRecord.Received received) throws IOException {
            var change = received.change();
            if (change.revision() <= writer.last()) {
                throw giveVerdict(
                        LogTimeline.StartReason.BREAK,
                        new IOException(endpoint + " has sent revision " + change.revision() + " again"));
            }
            if (change.revision() != writer.last() + 1) {
                throw giveVerdict(
                        LogTimeline.StartReason.GAP,
                        new IOException(endpoint + " has left out revision " + (writer.last() + 1)));
            }
            verdicts.clear();
            writer.append(received);
            backlog.sample(change);
            lastChangeAt = change.endsRevision() ? received.at() : lastChangeAt;
            var fields = KeyValueFields.of(change.stored());
            leases.note(fields.lease());
            deletions.add(change, fields, received.at());
        }

        private IOException giveVerdict(LogTimeline.StartReason reason, IOException why) {
            verdicts.put(endpoint, reason);
            failures = 0;
            return why;
        }

        private void noteCompleteness() {
            if (awaited.filter(known -> known.revision() <= writer.last()).isPresent()) {
                completeness = awaited;
                awaited = Optional.empty();
            }
        }

        ChangeLogFile describeUnsealed() {
            var end = describeEnd(start.timeline(), writer.last(), lastChangeAt);
            return new ChangeLogFile(end.timeline(), writer.firstUnsealed(), end.last(), end.from(), end.to());
        }
    }
}
