package dev.quorate.core.changelog;

import dev.quorate.core.port.KeyChange;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Decides when the changes that the log lacks are given up, and how soon a new timeline may follow.
///
/// For each 1,000 revisions that etcd sends to a watch that is behind, it loads all the remaining ones into memory. It
/// applies no write meanwhile.
final class BacklogPolicy {
    private static final long MAX_REVISIONS = 20_000;
    private static final long MAX_BYTES = 64L << 20;

    /// etcd does not tell the size of a backlog, so it is estimated from the last writes. A few large ones say little.
    static final long MIN_SAMPLE_REVISIONS = 100;

    private static final long MAX_SAMPLE_REVISIONS = 2000;

    /// A request that fails sooner may have met a restart of the member, so it gets a second try.
    private static final Duration COSTLY_REQUEST_TIME = Duration.ofSeconds(3);

    /// Each gap costs a snapshot, so the time between two doubles for as long as they keep coming.
    private static final Duration MIN_GAP_INTERVAL = Duration.ofMinutes(1);

    private static final Duration MAX_GAP_INTERVAL = Duration.ofHours(1);
    private static final Duration CALM_TIME = Duration.ofHours(2);

    private long sampleBytes;
    private long sampleRevisions;
    private boolean hasRequestFailed;
    private boolean isGivenUp;
    private Duration lastGapAt = Duration.ZERO;
    private Duration gapInterval = Duration.ZERO;

    void sample(KeyChange change) {
        sampleBytes += change.isDeletion() ? 0 : change.stored().remaining();
        sampleRevisions += change.endsRevision() ? 1 : 0;
        if (sampleRevisions == MAX_SAMPLE_REVISIONS) {
            sampleBytes /= 2;
            sampleRevisions /= 2;
        }
    }

    void noteBacklog(long revisions) {
        isGivenUp |= revisions > maxRevisions();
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
        return isGivenUp && gapInterval.isPositive() && now.minus(lastGapAt).compareTo(gapInterval) < 0;
    }

    void noteNewTimeline(Duration now) {
        if (isGivenUp) {
            var wasCalm = gapInterval.isZero() || now.minus(lastGapAt).compareTo(CALM_TIME) > 0;
            gapInterval = wasCalm
                    ? MIN_GAP_INTERVAL
                    : Collections.min(List.of(gapInterval.multipliedBy(2), MAX_GAP_INTERVAL));
            lastGapAt = now;
        }
        isGivenUp = false;
        hasRequestFailed = false;
    }
}
