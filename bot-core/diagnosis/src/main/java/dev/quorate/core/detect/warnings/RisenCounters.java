package dev.quorate.core.detect.warnings;

import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// What a member's metrics tell in place of its log. They are compared with the watch's sample of an hour ago, and
/// otherwise count from the member's start.
final class RisenCounters {
    private static final Duration STALL = Duration.ofSeconds(1);

    /// `minPerHour` lies above what a restart or an election adds.
    private record Counter(String words, long minPerHour, ToLongFunction<Metrics> value) {}

    private static final List<Counter> COUNTERS = List.of(
            new Counter(
                    "fsyncs that took over 1 s",
                    1,
                    sample -> sample.timesOf(Metric.WAL_FSYNC).slowerThan(STALL)),
            new Counter(
                    "database commits that took over 1 s",
                    1,
                    sample -> sample.timesOf(Metric.BACKEND_COMMIT).slowerThan(STALL)),
            toCounter("failed writes", Metric.FAILED_PROPOSALS),
            toCounter("slow requests", Metric.SLOW_APPLIES),
            toCounter("reads that waited too long for the leader", Metric.SLOW_READS),
            toCounter("late heartbeats", Metric.LATE_HEARTBEATS));

    private RisenCounters() {}

    static List<Clue> find(ObservedMember member) {
        var now = member.vitals().latest().orElse(null);
        if (now == null || now.started().isEmpty()) {
            return List.of();
        }
        var earlier = Optional.ofNullable(member.seen().exam().past().members().get(member.host()))
                .flatMap(Past.Course::counters)
                .filter(sample -> sample.started().equals(now.started()));
        Instant since = earlier.map(Metrics::at).orElse(now.started().orElseThrow());
        var hours = Math.max(1, Duration.between(since, now.at()).dividedBy(WarningLog.WINDOW));
        var risen = new ArrayList<Clue>();
        for (var counter : COUNTERS) {
            var gain = counter.value().applyAsLong(now)
                    - earlier.map(counter.value()::applyAsLong).orElse(0L);
            if (gain >= counter.minPerHour() * hours) {
                risen.add(member.sampleEvidence(member.host() + ", " + counter.words() + ": "
                        + Amounts.groupThousands(gain) + " since " + Utc.day(since)));
            }
        }
        return risen;
    }

    private static Counter toCounter(String words, Metric metric) {
        return new Counter(
                words,
                RecentWarnings.MIN_MINOR_COUNT,
                sample -> sample.of(metric).orElse(0L));
    }
}
