package dev.quorate.core.run;

import java.time.Instant;

/// What a recovered or restored cluster lacks, compared with the data that the bot had seen before the run.
public sealed interface MeasuredLoss {
    /// The cluster has all of that data, which reached `revision` and was seen `at` that time.
    record NothingSeen(long revision, Instant at) implements MeasuredLoss {}

    /// Unless it `isExact`, a member's write-ahead log may have brought back the first of these.
    record Revisions(long first, long last, boolean isExact) implements MeasuredLoss {}

    /// The cluster has the data of this time, and nothing is proven about later writes.
    record MaybeAfter(Instant at) implements MeasuredLoss {}
}
