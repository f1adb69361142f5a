package dev.quorate.core.changelog;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.KeyChange;
import java.time.Duration;
import java.util.Optional;

/// Decides when the changes that the log lacks are given up, and how soon a new timeline may follow.
///
/// For each 1,000 revisions that etcd sends to a watch that is behind, it loads all the remaining ones into memory. It
/// applies no write meanwhile. It sends such a batch every 100 ms, so no watch catches up with more than 10,000
/// revisions a second, however fast it reads.
final class BacklogPolicy {
    private static final long MAX_REVISIONS = 20_000;
    private static final long MAX_BYTES = 64L << 20;

    /// etcd does not tell the size of a backlog, so it is estimated from the last writes. A few large ones say little.
    static final long MIN_SAMPLE_REVISIONS = 100;

    private static final long MAX_SAMPLE_REVISIONS = 2000;

    /// A request that fails sooner may have met a restart of the member, so it gets a second try.
    private static final Duration COSTLY_REQUEST_TIME = Duration.ofSeconds(3);

    /// Writes that would fill the backlog within this time are a flood. A timeline that began then would not last.
    private static final Duration FLOOD_FILL_TIME = Duration.ofMillis(2500);

    private static final Duration MIN_RATE_WINDOW = Duration.ofSeconds(2);

    /// Each gap costs a snapshot. So only a few may follow each other quickly, and then one in each `MAX_PAUSE`.
    private static final int QUICK_GAPS = 6;

    private static final Duration MIN_GAP_INTERVAL = Duration.ofMinutes(1);
    static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    private long sampleBytes;
    private long sampleRevisions;
    private boolean hasRequestFailed;
    private boolean isGivenUp;
    private Optional<Flood> flood = Optional.empty();
    private Duration nextGapAt = Duration.ZERO;

    /// From then on, all of the quick gaps are allowed again.
    private Duration restedAt = Duration.ZERO;

    /// The cluster had `revision` when its rate was last measured.
    private record Flood(Duration beganAt, long revision, Duration measuredAt) {}

    void sample(KeyChange change) {
        sampleBytes += change.isDeletion() ? 0 : change.stored().remaining();
        sampleRevisions += change.endsRevision() ? 1 : 0;
        if (sampleRevisions == MAX_SAMPLE_REVISIONS) {
            sampleBytes /= 2;
            sampleRevisions /= 2;
        }
    }

    /// A watch that is running has logged up to `logged`, and the cluster has `reached`.
    void noteLag(long logged, long reached, Duration now) {
        if (reached - logged > maxRevisions()) {
            isGivenUp = true;
            flood = Optional.of(new Flood(now, reached, now));
        }
    }

    /// Like `noteLag`, before a watch begins. The rate is measured now, because a lagging watch slows the writes.
    void noteBacklog(long logged, long reached, Duration now) {
        isGivenUp |= reached - logged > maxRevisions();
        if (flood.orElse(null) instanceof Flood(var beganAt, var revision, var measuredAt)
                && now.minus(measuredAt).compareTo(MIN_RATE_WINDOW) >= 0) {
            var growth = (reached - revision)
                    * FLOOD_FILL_TIME.toMillis()
                    / now.minus(measuredAt).toMillis();
            var lasts = growth > maxRevisions() && now.minus(beganAt).compareTo(MAX_PAUSE) < 0;
            flood = lasts ? Optional.of(new Flood(beganAt, reached, now)) : Optional.empty();
        }
    }

    /// Returns how far behind a watch may begin.
    long maxRevisions() {
        var bytesPerRevision = sampleBytes / Math.max(MIN_SAMPLE_REVISIONS, sampleRevisions);
        return Math.min(MAX_REVISIONS, MAX_BYTES / Math.max(1, bytesPerRevision));
    }

    /// A member was asked for the backlog, and not one revision of it has reached the log.
    void noteFailedRequest(Duration took) {
        isGivenUp |= hasRequestFailed || took.compareTo(COSTLY_REQUEST_TIME) >= 0;
        hasRequestFailed = true;
    }

    void noteProgress() {
        hasRequestFailed = false;
    }

    void giveUp() {
        isGivenUp = true;
    }

    /// If so, no member is asked for changes until a new timeline begins.
    boolean isGivenUp() {
        return isGivenUp;
    }

    boolean delaysGap(Duration now) {
        return isGivenUp && (flood.isPresent() || now.compareTo(nextGapAt) < 0);
    }

    void noteNewTimeline(Duration now) {
        if (isGivenUp) {
            var usedUpAt = now.plus(MAX_PAUSE.multipliedBy(QUICK_GAPS - 1));
            restedAt = Comparators.min(Comparators.max(restedAt, now), usedUpAt).plus(MAX_PAUSE);
            nextGapAt =
                    Comparators.max(now.plus(MIN_GAP_INTERVAL), restedAt.minus(MAX_PAUSE.multipliedBy(QUICK_GAPS - 1)));
        }
        flood = Optional.empty();
        isGivenUp = false;
        hasRequestFailed = false;
    }
}
